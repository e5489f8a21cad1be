// Shell blocks that were written for people, not for a tool: they have placeholders, often leave out the output, and
// may hold something other than commands.
import { parse } from 'unbash';
import { listNodes, nameCommand } from '../../page/bash/tree.ts';
import { certainlyOnlyReads } from '../../page/check/changes/certain-reads.ts';
import { commonProgram } from '../../page/check/loose-ends.ts';
import { readCommands } from '../../page/check/shell/commands.ts';
import { entersShell, leavesShell, worksFromAnyHost } from './hosts.ts';
import { indentOf } from './lines.ts';
import {
  type Block,
  type Converted,
  type ImportNote,
  readOnlyRisk,
  statedRisk,
  unknownRisk,
} from './page.ts';
import { Placeholders } from './placeholders.ts';
import {
  isComplete,
  isTranscript,
  removeIndent,
  type Shown,
  splitAtPrompts,
  withPlainSpaces,
} from './prompts.ts';
import { type Restraint, restrainRemote, restrainTemplate } from './restraint.ts';
import { findTemplate } from './untyped.ts';
import { writeCompared, writeUncompared } from './write-step.ts';

export interface ProseContext {
  readonly placeholders: Placeholders;
  readonly notes: ImportNote[];
  /** The page is for an alert, so the receiver runs its read-only steps on a host of its own. */
  readonly isForAlert: boolean;
  /** A later block may change something, so a run must not pass over this one. */
  readonly isAboveChange: boolean;
  /** The number of shells that the commands so far have entered and not left. */
  readonly shells: { open: number };
  /** The code spans of the paragraph above the block. */
  readonly captions: readonly string[];
  /** What keeps the whole block from running. */
  readonly restraint: Restraint | undefined;
  /** The block below, if it shows the output of this one. */
  readonly sample: Block | undefined;
}

/** Matches a setting of a Hugo site, such as `{{< param version >}}`. */
const siteSetting = /\{\{[<%] *param +"?([\w.]+)"? *[>%]\}\}/g;

/** Returns undefined if the block holds no commands. */
export function fromProse(block: Block, context: ProseContext): Converted | undefined {
  const own = readShown(block);
  if (own === undefined) return undefined;
  const sample = own.some(({ output }) => output.length > 0) ? undefined : context.sample;
  const shown = sample ? addOutput(own, sample, context.isForAlert) : own;
  const steps = shown.map((each) => writeCommand(each, block, { ...context, sample }));
  return {
    lines: steps.flatMap(({ lines }) => ['', ...lines]).slice(1),
    steps: steps.length,
    hasTakenSample: sample !== undefined,
    lacksSample: steps.at(-1)?.lacksSample === true,
  };
}

/** Whether a block for a shell has a command that is not known to only read. */
export function mayChange(block: Block): boolean {
  return (readShown(block) ?? []).some(
    ({ code }) => !certainlyOnlyReads(new Placeholders('').replace(code).lines.join('\n')),
  );
}

function readShown({ content, line }: Block): readonly Shown[] | undefined {
  const lines = content.map((text) => withPlainSpaces(text).replaceAll(siteSetting, '<$1>'));
  if (isTranscript(lines)) {
    const shown = splitAtPrompts(lines, line + 1);
    return shown.every(({ code }) => isComplete(code)) ? shown : undefined;
  }
  const code = removeIndent(lines, indentOf(lines[0] ?? ''));
  if (!isComplete(code) || !namesPrograms(code)) return undefined;
  return [{ comments: [], code, output: [], line, isRemote: false }];
}

/** A block of output shows what all commands above it print, so they become one step if it is compared. */
function addOutput(shown: readonly Shown[], sample: Block, isExample: boolean): readonly Shown[] {
  const start = isExample ? shown.length - 1 : 0;
  const [first, ...others] = shown.slice(start) as [Shown, ...Shown[]];
  const joined = {
    ...first,
    code: [...first.code, ...others.flatMap(({ comments, code }) => [...comments, ...code])],
    output: sample.content,
    isRemote: [first, ...others].some(({ isRemote }) => isRemote),
  };
  return [...shown.slice(0, start), joined];
}

function writeCommand(shown: Shown, { info }: Block, context: ProseContext): Converted {
  const { placeholders, notes, isForAlert, shells, sample } = context;
  const { lines: code, left } = placeholders.replace(shown.code);
  const script = code.join('\n');
  const template = left[0] ?? findTemplate(script);
  const isElsewhere = isForAlert || shown.isRemote || shells.open > 0;
  const risk = statedRisk(info) ?? chooseRisk(script, isElsewhere);
  const restraint =
    context.restraint ??
    (template === undefined
      ? undefined
      : restrainTemplate(script, template, context.isAboveChange && risk !== readOnlyRisk)) ??
    restrainRemote(script, risk === readOnlyRisk, isElsewhere);
  if (restraint !== undefined)
    notes.push({ line: shown.line, message: restraint.note, isSuggestion: true, unrun: 'step' });
  if (entersShell(script)) shells.open++;
  if (leavesShell(script) && shells.open > 0) shells.open--;

  // The output on an alert's page is that of another incident, and could never match.
  const isCompared = restraint === undefined && !isForAlert;
  const lines =
    isCompared && shown.output.length > 0
      ? writeCompared({ ...shown, code }, risk, sample)
      : writeUncompared({ ...shown, code }, [risk, restraint?.word ?? []].flat());
  return { lines, steps: 1, lacksSample: isCompared && shown.output.length === 0 };
}

/**
 * A command that reads the local host is only marked read-only where it is skipped. Any page can be linked to an alert,
 * whose diagnosis would then show the receiver's own host.
 */
function chooseRisk(script: string, isElsewhere: boolean): string {
  const isSafe = certainlyOnlyReads(script) && (isElsewhere || worksFromAnyHost(script));
  return isSafe ? readOnlyRisk : unknownRisk;
}

/** Whether a block without a language has only calls of programs that operators commonly use, and filters behind them. */
export function callsKnownPrograms(content: readonly string[]): boolean {
  const commands = readCommands(new Placeholders('').replace(content).lines.join('\n'));
  const calls = commands.filter(
    ({ words: [first], isPipedFrom }) => first && first.text !== 'export' && !isPipedFrom,
  );
  // Output has columns, and a list of names has no arguments.
  return (
    isComplete(content) &&
    calls.length > 0 &&
    calls.every(({ words }) => words.length > 1 && commonProgram.test(words[0]?.text ?? '')) &&
    !content.some((text) => /^\s*[\w-]+ {2,}\S/.test(text))
  );
}

/** Matches what can be the name of a program. */
const programName = /^(?:[a-z_][\w.+-]*|[\w.~-]*\/[\w./+-]+|\$[\w{(].*|[.:[]|\[\[)$/s;

/** Whether a line of a block that the shell refuses calls a common program, or gives any program an option or a file. */
export function isCommandLine(text: string): boolean {
  // The parser keeps the commands that it has read before an error.
  const [line = ''] = new Placeholders('').replace([text]).lines;
  return listNodes(parse(line)).some((node) => {
    if (node.type !== 'Command' || node.args.length === 0) return false;
    const hasOption = node.args.some((argument) => /^--?[a-z]/i.test(argument.text));
    const writes = node.redirects.some(({ operator }) => operator === '>' || operator === '>>');
    const name = nameCommand(node);
    return commonProgram.test(name) || (programName.test(name) && (hasOption || writes));
  });
}

/** Tables, logs, YAML, queries and the prompts of other shells are often valid shell syntax, but name no program. */
function namesPrograms(code: readonly string[]): boolean {
  const commands = readCommands(new Placeholders('').replace(code).lines.join('\n'));
  return commands.every(
    ({ words: [first, second] }) =>
      first === undefined || (programName.test(first.text) && second?.text !== '='),
  );
}
