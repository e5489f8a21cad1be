// Reports attributes that contradict each other, or have no effect on this kind of block.

import type { StepRisk } from '../../model/runbook.ts';
import { statesChange } from '../../model/step-class.ts';
import type { AttributeName, AttributeWords, BlockKind, FlagName } from './attribute-table.ts';
import type { Report } from './diagnostics.ts';
import { builtInLanguages } from './step-block.ts';

interface Words {
  readonly kind: BlockKind;
  /** As its fence names it. */
  readonly language: string;
  readonly risk: StepRisk;
  readonly words: AttributeWords;
  readonly given: ReadonlySet<string>;
}

export function reportConflicts(step: Words, report: Report): void {
  reportRepeatedChange(step, report);
  const every = step.words.get('every');
  if (every !== undefined && !step.given.has('within') && !step.given.has('stays')) {
    report(
      'parse/every-without-within',
      every.nameSpan,
      'Unexpected `every` without `within` or `stays`, expected one of them',
      'specify how long to repeat, such as `within=30s`',
    );
  }
  const undo = step.words.get('undo');
  if (undo?.value?.startsWith('impossible') && step.risk !== 'destructive')
    report('parse/undo', undo.nameSpan, 'A change that cannot be undone needs `risk=destructive`');
  if (step.words.has('background')) reportBackground(step, report);
  if (step.words.has('by')) reportByHand(step, report);
  const client = step.words.get('client');
  if (client !== undefined && step.kind !== 'code')
    report(
      'parse/attribute-conflict',
      client.nameSpan,
      'Unexpected `client` on a step for the shell, expected it on one such as `sql`',
    );
  reportTransaction(step, report);
  const second = step.words.get('second-person');
  if (second !== undefined && (step.words.has('by') || step.risk === 'read-only'))
    report(
      'parse/attribute-conflict',
      second.nameSpan,
      'Unexpected `second-person`, expected it on a command that may change something',
    );
  const later = step.words.get('later');
  if (later !== undefined && !step.given.has('by'))
    report('parse/attribute-conflict', later.nameSpan, 'Unexpected `later` without `by=hand`');
}

function reportTransaction({ language, risk, words }: Words, report: Report): void {
  const word = words.get('transaction');
  if (word === undefined || (builtInLanguages.get(language) === 'sql' && risk !== 'read-only'))
    return;
  report(
    'parse/attribute-conflict',
    word.nameSpan,
    'Unexpected `transaction`, expected it on an `sql` step that is not read-only',
  );
}

const notByHand = ['timeout', 'within', 'stays', 'exit', 'duration', 'background'] as const;

function reportByHand({ words }: Words, report: Report): void {
  for (const name of notByHand) {
    const word = words.get(name);
    if (word === undefined) continue;
    report(
      'parse/attribute-conflict',
      word.nameSpan,
      `Unexpected \`${name}\` on a step by hand, expected it on a step that is executed`,
      'check the result in a read-only step below this one',
    );
  }
}

/** A repeated step must not change anything. */
function reportRepeatedChange({ risk, words }: Words, report: Report): void {
  if (!statesChange({ risk })) return;
  for (const name of ['within', 'stays'] as const) {
    const word = words.get(name);
    // A background step is not repeated; `within` is its time limit to become ready.
    if (word === undefined || (name === 'within' && words.has('background'))) continue;
    report(
      'parse/within-on-change',
      word.nameSpan,
      `Unexpected \`${name}\` on a ${risk} step, expected it on a read-only step`,
      'wait in a separate read-only step below this one',
    );
  }
}

const notInBackground = ['timeout', 'stays', 'every', 'duration'] as const;

function reportBackground({ kind, words }: Words, report: Report): void {
  const conflict = (name: AttributeName | FlagName, message: string, hint: string): void => {
    const word = words.get(name);
    if (word !== undefined) report('parse/attribute-conflict', word.nameSpan, message, hint);
  };
  if (kind === 'console') {
    conflict(
      'background',
      'Unexpected `background` on a transcript, expected it on a `bash` block',
      'a transcript shows commands that end',
    );
    return;
  }
  for (const name of notInBackground) {
    conflict(
      name,
      `Unexpected \`${name}\` on a background step, expected only \`within\` and \`exit\``,
      '`within` is the time limit for the step to become ready',
    );
  }
}
