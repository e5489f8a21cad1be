// Parses the attributes after the language of a step.

import { closestWord } from '../../model/closest-word.ts';
import type { Loop } from '../../model/decision.ts';
import type { Condition, Expectation } from '../../model/expectation.ts';
import { oneOf } from '../../model/one-of.ts';
import type { Step, StepRisk } from '../../model/runbook.ts';
import type { SourceSpan } from '../../model/source.ts';
import { reportConflicts } from './attribute-conflicts.ts';
import {
  type Attribute,
  type AttributeName,
  type AttributeWords,
  attributeNames,
  attributes,
  type BlockKind,
  type FlagName,
  readDurationLimit,
  readNoUndo,
} from './attribute-table.ts';
import type { Report } from './diagnostics.ts';
import { parseWait } from './duration.ts';
import type { Fence } from './fence.ts';
import { type InfoWord, readInfoWords } from './info-string.ts';
import { readLoop } from './loop.ts';

/** Default time limit for one attempt, in milliseconds. */
const defaultTimeoutMs = 60_000;
/** Default pause between attempts of a repeated step, in milliseconds. */
const defaultEveryMs = 500;
/** Default time for a background step to become ready, in milliseconds. */
const defaultReadyMs = 30_000;

export interface StepAttributes {
  readonly name?: string;
  readonly client: Step['client'];
  readonly transaction?: 'none';
  readonly risk: StepRisk;
  readonly timeoutMs: number;
  readonly eventually?: NonNullable<Step['eventually']>;
  readonly stays?: NonNullable<Step['stays']>;
  readonly background?: NonNullable<Step['background']>;
  readonly exitCode: Extract<Expectation, { kind: 'exit-code' }>['code'];
  readonly uncheckedCode: Step['uncheckedCode'];
  readonly duration?: Condition;
  readonly skipReason?: string;
  readonly loop?: Omit<Loop, 'scope'>;
  readonly isByHand: boolean;
  readonly isForLater: boolean;
  readonly needsSecondPerson: boolean;
  readonly changes: Step['changes'];
  readonly reuse: Step['reuse'];
  readonly noUndo: Step['noUndo'];
  /** Positions of the values; for attributes without a value, of the word. */
  readonly spans: ReadonlyMap<AttributeName | FlagName, SourceSpan>;
}

/** Invalid attributes are reported and ignored, so that all problems are found at once. */
export function readAttributes(fence: Fence, kind: BlockKind, report: Report): StepAttributes {
  const { words, given } = readWords(fence, kind, report);
  const text = (name: AttributeName): string | undefined => words.get(name)?.value;
  const ms = (name: AttributeName, otherwise: number): number =>
    parseWait(text(name) ?? '') ?? otherwise;
  const risk = (text('risk') ?? (words.has('by') ? 'mutating' : 'unclassed')) as StepRisk;
  const loop = readLoop(text('each') ?? '');
  reportConflicts({ kind, language: fence.language, risk, words, given }, report);
  const isBackground = words.has('background');
  const everyMs = ms('every', defaultEveryMs);
  const duration = readDurationLimit(text('duration') ?? '');
  const [name, skip, exit] = (['name', 'skip', 'exit'] as const).map(text);
  return {
    ...(name !== undefined && { name }),
    client: text('client'),
    ...(words.has('transaction') && { transaction: 'none' }),
    risk,
    timeoutMs: ms('timeout', defaultTimeoutMs),
    ...(words.has('within') &&
      !isBackground && { eventually: { withinMs: ms('within', 0), everyMs } }),
    ...(words.has('stays') && { stays: { forMs: ms('stays', 0), everyMs } }),
    ...(isBackground && { background: { readyWithinMs: ms('within', defaultReadyMs) } }),
    exitCode: readExit(exit),
    uncheckedCode: words.has('unchecked') ? Number(text('unchecked')) : undefined,
    ...(duration && { duration }),
    ...(skip !== undefined && { skipReason: skip.trim() }),
    ...(loop && { loop }),
    changes: text('changes')?.trim().split(/\s+/),
    reuse: text('reuse')?.trim(),
    noUndo: readNoUndo(text('undo') ?? ''),
    isByHand: words.has('by'),
    isForLater: words.has('by') && words.has('later'),
    needsSecondPerson: words.has('second-person'),
    spans: new Map(
      [...words].map(([known, word]) => [
        known,
        word.value === undefined ? word.nameSpan : word.valueSpan,
      ]),
    ),
  };
}

function readWords(
  fence: Fence,
  kind: BlockKind,
  report: Report,
): {
  readonly words: AttributeWords;
  /** Names of all attributes that are present, including invalid ones. */
  readonly given: ReadonlySet<string>;
} {
  const words = new Map<AttributeName | FlagName, InfoWord>();
  const given = new Set<string>();
  for (const word of readInfoWords(fence, report)) {
    if (given.has(word.name)) {
      report(
        'parse/duplicate-attribute',
        word.nameSpan,
        `Unexpected second \`${word.name}\`, expected each attribute once`,
      );
      continue;
    }
    given.add(word.name);
    const flag = flags(kind).find((known) => known === word.name);
    const name = attributeNames.find((known) => known === word.name);
    if (flag !== undefined) {
      if (word.value === undefined) words.set(flag, word);
      else reportFlagValue(word, report);
    } else if (name === undefined) reportUnknown(word, kind, report);
    else if (word.value === undefined || !attributes[name].accepts(word.value))
      reportValue(name, word, report);
    else words.set(name, word);
  }
  return { words, given };
}

function flags(kind: BlockKind): readonly FlagName[] {
  return kind === 'code'
    ? ['run', 'background', 'second-person']
    : ['background', 'later', 'second-person'];
}

function reportFlagValue(word: InfoWord, report: Report): void {
  report(
    'parse/attribute-value',
    word.valueSpan,
    `Unexpected value \`${word.value}\` of \`${word.name}\`, expected the word alone`,
  );
}

function reportUnknown(word: InfoWord, kind: BlockKind, report: Report): void {
  const names = [...attributeNames, ...flags(kind)];
  const near = closestWord(word.name, names);
  report(
    'parse/unknown-attribute',
    word.nameSpan,
    `Unexpected attribute \`${word.name}\`, expected ${oneOf(near === undefined ? names : [near])}`,
    near === undefined ? unknownHint(word.name) : `did you mean \`${near}\`?`,
  );
}

function unknownHint(name: string): string | undefined {
  if (name === 'run') return 'blocks in this language always run';
  if (name === 'expect') return 'write the expectation as a separate block, such as `text expect`';
  return undefined;
}

function reportValue(name: AttributeName, word: InfoWord, report: Report): void {
  const { expected, choices = [] }: Attribute = attributes[name];
  if (word.value === undefined || word.value.trim() === '') {
    report(
      'parse/attribute-value',
      word.nameSpan,
      `Unexpected \`${name}\` without a value, expected ${expected}`,
    );
    return;
  }
  const near = closestWord(word.value, choices);
  report(
    'parse/attribute-value',
    word.valueSpan,
    `Unexpected value \`${word.value}\` of \`${name}\`, expected ${expected}`,
    near === undefined ? undefined : `did you mean \`${near}\`?`,
  );
}

function readExit(value = '0'): StepAttributes['exitCode'] {
  if (value === 'failure') return value;
  return value.includes(',') ? value.split(',').map(Number) : Number(value);
}
