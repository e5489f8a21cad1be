// Converts fences to steps and attaches the expectations that follow them. One instance per page.

import type { Expectation } from '../../model/expectation.ts';
import type { SectionRole, Step } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import { readAttributes, type StepAttributes } from './attributes.ts';
import type { Table } from './blocks.ts';
import { reportCaptures } from './captures.ts';
import type { Report } from './diagnostics.ts';
import { classifyFence, readExpectation } from './expectation.ts';
import { type Fence, fenceLine } from './fence.ts';
import type { JqProblem } from './jq-problem.ts';
import { reportLanguage } from './language.ts';
import { reportUnreadWord } from './near-misses.ts';
import type { PlacedCapture, PlacedStep } from './placed-step.ts';
import { attachDecision, reportPlaces, settleQuestions } from './places.ts';
import { withShellFacts } from './shell-facts.ts';
import { spanInLine } from './source-text.ts';
import { markSqlSizes } from './sql-sizes.ts';
import { type Block, isMarkedFence, isUndoFence, kindOf, withoutMark } from './step-block.ts';
import {
  isSameKind,
  mayRepeat,
  ownExpectations,
  reportUncompared,
  whereItBelongs,
} from './step-expectations.ts';
import { readTranscript } from './transcript.ts';
import { attachUndo, settleUndoRows } from './undo.ts';

/** Position of a fence. */
export interface FencePlace {
  /** The last fence before it in the same container, if at most paragraphs are between them. */
  readonly above: Fence | undefined;
  readonly isBelowText: boolean;
  /** Text of the nearest heading. */
  readonly title: string;
  readonly role: SectionRole;
}

interface StepOptions {
  readonly jqProblem?: JqProblem | undefined;
  /** Only blocks with the word `run` are steps. */
  readonly isMarked: boolean;
  readonly isRunbook: boolean;
}

/** A step while the page is being parsed. */
interface GrowingStep extends PlacedStep {
  readonly captures: PlacedCapture[];
}

export class StepReader {
  readonly #report: Report;
  readonly #options: StepOptions;
  readonly #names = new Map<string, number>();
  readonly #placed: GrowingStep[] = [];
  /** Number of steps so far, with and without a name. */
  #count = 0;
  /** The step that the next expectations belong to, and the fence that they must follow. */
  #open: { readonly placed: GrowingStep; below: Fence } | undefined;
  /** The last fence of the last step in this section. `placed`: that step, if a table or an undo can still belong to it. */
  #near: { readonly placed?: PlacedStep | undefined; readonly line: number } | undefined;

  constructor(report: Report, options: StepOptions) {
    this.#report = report;
    this.#options = options;
  }

  /** Returns the steps of the fence. Later fences add to their `expectations` and `captures`. */
  read(fence: Fence, place: FencePlace): readonly Step[] {
    if (!fence.closed) {
      this.#report(
        'parse/unclosed-fence',
        spanInLine(fence.line, fence.span.column, fence.languageSpan.endColumn - fence.span.column),
        'Unexpected end of the block, expected a closing fence',
        'close the block with a fence of the same character, at least as long and not indented further',
      );
    }
    const above = this.#near?.placed;
    const block = this.#options.isMarked && !isMarkedFence(fence) ? 'unmarked' : kindOf(fence);
    const { line } = fence;
    this.#near &&= { line };
    if (block === undefined || block === 'unmarked') {
      reportUnreadWord(fence, this.#report);
      if (block === undefined && this.#readOther(fence, place))
        this.#near = { placed: above, line };
      return [];
    }
    const marked =
      this.#options.isMarked && block.language === 'shell' ? withoutMark(fence) : fence;
    this.#near = { line };
    if (block.kind === 'console') return this.#readTranscript(marked, place);
    if (isUndoFence(fence)) {
      const placed = attachUndo(marked, block, above, this.#report);
      if (placed !== undefined) this.#noteName(placed.step.id, fence.languageSpan);
      this.#open = placed && { placed: { ...placed, captures: [] }, below: fence };
      this.#near = { placed: above, line };
      return [];
    }
    const step = this.#readStep(marked, place, block);
    this.#near = { placed: this.#placed.at(-1), line };
    return [step];
  }

  readTable(table: Table): void {
    const near = this.#near;
    const distance = near?.line === table.above?.line ? 'adjacent' : 'near';
    attachDecision(table, near?.placed, near ? distance : 'far', this.#report);
  }

  /** At a heading of any level. */
  endSection(): void {
    this.#near = undefined;
  }

  /** Checks that need the whole page. */
  finish(parameters: ReadonlySet<string>): void {
    settleQuestions(this.#placed);
    reportPlaces(this.#placed, this.#options.isRunbook, this.#report);
    settleUndoRows(this.#placed, this.#options.isRunbook, this.#report);
    reportCaptures(this.#placed, parameters, this.#report);
    for (const { step } of this.#placed) markSqlSizes(step);
  }

  /** Returns whether the fence is an expectation. */
  #readOther(fence: Fence, { above, isBelowText }: FencePlace): boolean {
    reportLanguage(fence, this.#report);
    const kind = classifyFence(fence, this.#report);
    const open = this.#open;
    if (kind === 'expectation') this.#attach(fence, above);
    else if (kind === 'other' && !isBelowText && open && above?.line === open.below.line)
      reportUncompared(fence, open.placed.step, this.#report);
    return kind === 'expectation';
  }

  #readStep(fence: Fence, place: FencePlace, { kind, language }: Block): Step {
    const attributes = readAttributes(fence, kind, this.#report);
    if (fence.content.join('').trim() === '') {
      this.#report(
        'parse/empty-step',
        fence.languageSpan,
        'Unexpected empty step, expected a command',
      );
    }
    const step = this.#place(attributes, place, fence.languageSpan, attributes.name, (id) => ({
      id,
      language,
      code: fence.content.join('\n'),
      codeLine: fence.line + 1,
      span: fence.span,
      expectations: ownExpectations(attributes, fenceLine(fence)),
    }));
    const placed = this.#placed.at(-1);
    if (placed !== undefined) this.#open = { placed, below: fence };
    return step;
  }

  #readTranscript(fence: Fence, place: FencePlace): readonly Step[] {
    this.#open = undefined;
    const attributes = readAttributes(fence, 'console', this.#report);
    const captures: PlacedCapture[][] = [];
    const note = (capture: PlacedCapture): number => captures.at(-1)?.push(capture) ?? 0;
    const commands = readTranscript(fence, this.#report, note, () => captures.push([]));
    const exit = attributes.spans.get('exit');
    if (exit !== undefined && commands.length > 1) {
      this.#report(
        'parse/attribute-conflict',
        exit,
        `Unexpected \`exit\` on a transcript of ${commands.length} commands, expected it on one command`,
        'put the command that fails in a separate block',
      );
    }
    const { name } = attributes;
    return commands.map((command, index) => {
      const own = name === undefined || commands.length === 1 ? name : `${name}-${index + 1}`;
      const step = this.#place(attributes, place, command.span, own, (id) => ({
        id,
        language: 'shell',
        code: command.code,
        codeLine: command.span.line,
        span: command.span,
        mergesStderr: true,
        expectations: [
          ...ownExpectations(attributes, attributes.spans.get('exit') ?? command.codeSpan),
          command.output,
        ],
      }));
      this.#keep(captures[index] ?? []);
      return step;
    });
  }

  /** Adds the properties that all kinds of steps have in common. */
  #place(
    attributes: StepAttributes,
    { title, role }: FencePlace,
    fallback: SourceSpan,
    name: string | undefined,
    own: (
      id: string,
    ) => Pick<
      Step,
      'id' | 'language' | 'code' | 'codeLine' | 'span' | 'expectations' | 'mergesStderr'
    >,
  ): Step {
    this.#count++;
    const id = name ?? `step-${this.#count}`;
    this.#noteName(id, (name && attributes.spans.get('name')) || fallback);
    const { risk, timeoutMs, eventually, stays, background, skipReason } = attributes;
    const step = withShellFacts({
      title,
      risk,
      timeoutMs,
      ...(attributes.client && { client: attributes.client }),
      ...(attributes.transaction && { transaction: attributes.transaction }),
      ...(eventually && { eventually }),
      ...(stays && { stays }),
      ...(background && { background }),
      ...(skipReason !== undefined && { skipReason }),
      ...(attributes.isByHand && { isByHand: true }),
      ...(attributes.isForLater && { isForLater: true }),
      ...(attributes.needsSecondPerson && { needsSecondPerson: true }),
      ...(attributes.loop && { each: [{ ...attributes.loop, scope: id }] }),
      ...readNotes(attributes),
      captures: [],
      ...own(id),
    });
    this.#placed.push({ step, role, spans: attributes.spans, captures: [] });
    return step;
  }

  #attach(fence: Fence, above: Fence | undefined): void {
    const open = this.#open;
    const captures: PlacedCapture[] = [];
    const expectation = readExpectation(fence, {
      report: this.#report,
      noteCapture: (capture) => captures.push(capture),
      jqProblem: this.#options.jqProblem,
    });
    if (open === undefined || above === undefined || above.line !== open.below.line) {
      this.#report(
        'parse/expectation-without-step',
        fenceLine(fence),
        'Unexpected expectation, expected it below a step, with at most some sentences between them',
        whereItBelongs(above, open?.placed.step),
      );
      return;
    }
    open.below = fence;
    const { step } = open.placed;
    const first = mayRepeat.has(expectation.kind)
      ? undefined
      : step.expectations.find((known) => isSameKind(known, expectation));
    if (first !== undefined) {
      this.#report(
        'parse/duplicate-expectation',
        fenceLine(fence),
        `Unexpected second ${expectation.kind} expectation of a step, expected one`,
        `the first one is on line ${first.span.line}`,
      );
      return;
    }
    if (!this.#placed.includes(open.placed, -1))
      for (const { span } of captures)
        this.#report('parse/undo', span, 'An undo cannot capture a value');
    (step.expectations as Expectation[]).push(expectation);
    this.#keep(captures, open.placed);
  }

  #keep(captures: readonly PlacedCapture[], placed = this.#placed.at(-1)): void {
    if (placed === undefined) return;
    placed.captures.push(...captures);
    (placed.step.captures as string[]).push(...captures.map(({ name }) => name));
  }

  #noteName(id: string, span: SourceSpan): void {
    const first = this.#names.get(id);
    if (first === undefined) {
      this.#names.set(id, span.line);
      return;
    }
    this.#report(
      'parse/duplicate-step',
      span,
      `Unexpected second step \`${id}\`, expected a unique name`,
      `the first one is on line ${first}`,
    );
  }
}

/** The attributes that say something about a step, and do not change how it is executed. */
function readNotes({ changes, uncheckedCode, reuse, noUndo }: StepAttributes): Partial<Step> {
  return {
    ...(changes && { changes }),
    ...(uncheckedCode && { uncheckedCode }),
    ...(reuse && { reuse }),
    ...(noUndo && { noUndo }),
  };
}
