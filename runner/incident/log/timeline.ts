// Writes the entries of an incident as the timeline of a post-mortem, whether a browser or a journal has them. Whatever
// a link or a paste has brought stands in code.
import { maskForms } from '../../mask/secrets.ts';
import { escapeControls } from '../../model/escape-controls.ts';
import type { Approval, Entry, EntryOf, Witness } from './entries.ts';

export type StepEntry = EntryOf<'copy' | 'jump' | 'result'>;

/** What the pages or the journal add to an entry. All but the command is Markdown. */
export interface StepFacts {
  readonly name: string;
  /** For an entry that has none of its own. */
  readonly command?: string | undefined;
  /** What the row has matched, and where it leads. */
  readonly row?: string | undefined;
  readonly isOutOfOrder?: boolean | undefined;
  /** The checks that a person has gone on against, as a sentence that follows the entry's own. */
  readonly override?: string;
}

/** Returns one item of a list for each entry. `outcomeAt` says how a run has ended that has no step left at this entry. */
export function writeTimeline(
  entries: readonly Entry[],
  factsOf: (entry: StepEntry) => StepFacts,
  outcomeAt?: (index: number) => string,
): readonly string[] {
  return entries.map((entry, index) => {
    const isOfStep = entry.kind === 'copy' || entry.kind === 'jump' || entry.kind === 'result';
    const text = isOfStep
      ? describeStep(entry, factsOf(entry), entries[index - 1])
      : describeEvent(entry, isCompletion(entry) ? outcomeAt?.(index) : undefined);
    return writeItem(entry.at, text);
  });
}

function isCompletion(entry: Entry): boolean {
  return entry.kind === 'close' && entry.how === 'completed';
}

/** Returns an item that begins with a time such as `2026-12-21 03:12:09 UTC`. */
export function writeItem(at: string, text: string): string {
  return `- ${new Date(at).toISOString().slice(0, 19).replace('T', ' ')} UTC ${text}`;
}

export function nameWitness({ who, host }: Witness): string {
  return `${quoteCode(who)} on ${quoteCode(host)}`;
}

/** A condition has backticks of its own, but one from a link cannot be trusted to stand in them. */
export function nameRow(condition: string): string {
  return `Row ${quoteCode(condition.replaceAll('`', ''))}`;
}

function describeEvent(entry: Exclude<Entry, StepEntry>, outcome: string | undefined): string {
  switch (entry.kind) {
    case 'value': {
      const source = entry.source === 'parameter' ? ', as a parameter' : '';
      return `Set ${listValues({ [entry.name]: entry.value })}${source}`;
    }
    case 'resume':
      return describeResume(entry);
    case 'close': {
      if (entry.closedBy)
        return `${quoteCode(entry.closedBy)} has closed the run, and has left its changes as they are`;
      if (!entry.how) return 'Closed the incident';
      return `The run in a terminal has ended: ${outcome ?? describeClose(entry)}`;
    }
    case 'note':
      return `Note${entry.step ? ` at ${quoteCode(entry.step)}` : ''}: ${quoteCode(maskForms(entry.text))}`;
    case 'name':
      return `The reader is ${quoteCode(entry.who)}`;
    case 'approval':
    case 'consent':
      return describeGrant(entry);
    case 'refusal':
      return `${quoteCode(entry.who)} has refused ${quoteCode(entry.step)}: ${quoteCode(maskForms(entry.reason))}`;
    case 'command':
      return `Typed ${quoteCode(entry.name)} at ${quoteCode(entry.step)}, which is not on the page${describeWhere(entry)}${describeApproval(entry.approval)}${quoteBlock('bash', entry.command)}`;
    case 'output':
      return describeOutput(entry);
    case 'back':
      return 'Withdrew the last result';
    case 'import':
      return entry.isFetched
        ? 'Fetched the entries above from the target'
        : 'Continued from a link or a file. The entries above came with it';
  }
}

function describeResume({ mode, witness, despite }: EntryOf<'resume'>): string {
  const what = mode === 'undo' ? 'Began to undo the changes' : 'Returned to the incident';
  const times = despite?.map(quoteCode).join(', ');
  const lack = times ? `. Went on without what others have done at ${times}` : '';
  return `${witness ? `${what}: ${nameWitness(witness)}` : what}${lack}`;
}

function describeOutput({ name, outcome, reason, output, stderr }: EntryOf<'output'>): string {
  const verdict = outcome === 'pass' ? 'done' : `failed. ${quoteCode(reason ?? '')}`;
  const errors = quoteBlock('text', stderr);
  return `${quoteCode(name)}: ${verdict}${quoteBlock('text', output)}${errors && `\n  Standard error:${errors}`}`;
}

function describeGrant(entry: EntryOf<'approval' | 'consent'>): string {
  const seen = listValues(entry.values ?? {});
  const step = quoteCode(entry.step) + (seen && ` with ${seen}`);
  if (entry.kind === 'consent') return `Confirmed the destructive step ${step}`;
  if (entry.who !== undefined)
    return `${step} was approved by ${quoteCode(entry.who)}, says the reader`;
  return `${step} goes on without a second person: ${quoteCode(maskForms(entry.alone ?? ''))}`;
}

/** Names the steps that are left, as in “`sign` is postponed”. */
export function describeUnfinished(
  unfinished: NonNullable<EntryOf<'close'>['unfinished']>,
): string {
  const words = {
    failed: 'has not succeeded',
    stopped: 'says to stop',
    open: 'has output that nobody has confirmed',
    outdated: 'is outdated',
    undone: 'was undone',
    postponed: 'is postponed',
    skipped: 'was skipped',
  };
  return unfinished.map(({ step, state }) => `${quoteCode(step)} ${words[state]}`).join(', ');
}

function describeClose({ how, step, early }: EntryOf<'close'>): string {
  if (how === 'completed' && early)
    return `${early.kind === 'fail' ? 'gave up' : 'handed over'} at ${quoteCode(early.step)}`;
  return `${how}${step ? ` at ${quoteCode(step)}` : ''}`;
}

/** Says what has happened at a step, with its command and its output if it has them. */
function describeStep(entry: StepEntry, facts: StepFacts, previous: Entry | undefined): string {
  const { name, override = '' } = facts;
  if (entry.kind === 'jump') return `Went to ${name}${describeAgainst(entry) ?? override}`;
  const command = quoteBlock(findLanguage(entry), entry.command ?? facts.command);
  if (entry.kind === 'copy')
    return `${entry.source ? 'Started' : 'Copied'} ${name}${describeWhere(entry)}${describeApproval(entry.approval)}${command}`;

  const sentences = [
    describeResult(entry, previous) + (facts.isOutOfOrder ? ', not the next step' : ''),
    facts.row ?? (entry.row && nameRow(entry.row)),
    entry.reason && quoteCode(entry.reason),
    listValues(entry.captured ?? {}),
  ];
  const isShown = entry.source === 'reuse' || hasSameCommand(entry, previous);
  const errors = quoteBlock('text', entry.details?.stderr);
  return [
    `${name}: ${sentences.filter(Boolean).join('. ')}${override}`,
    isShown ? '' : command,
    quoteBlock('text', entry.output),
    errors && `\n  Standard error:${errors}`,
  ].join('');
}

function describeWhere({ place = {} }: EntryOf<'copy' | 'command'>): string {
  return Object.keys(place).length > 0 ? ` with ${listValues(place)}` : '';
}

function describeApproval({ by, alone, despite = [], lifts }: Approval = { by: [] }): string {
  return [
    by.length > 0 ? `. Approved by ${by.map(quoteCode).join(' and ')}` : '',
    lifts ? ', who saw the refusal' : '',
    alone === undefined ? '' : `. Without a second person: ${quoteCode(alone)}`,
    ...despite.map((text) => `. Went on despite this: ${quoteCode(text)}`),
  ].join('');
}

/** Says how the steps stood that were holding this one, if a person has gone on against them. */
function describeAgainst({ against, who }: EntryOf<'jump'>): string | undefined {
  const clauses = against?.map(({ step, reason }) => {
    const id = quoteCode(step);
    return {
      failed: `the output of ${id} had failed`,
      open: `the output of ${id} was not confirmed`,
      missing: `${id} was not done`,
      'other-values': `${id} was done with other values`,
      'other-row': `the answer of ${id} led elsewhere`,
    }[reason];
  });
  const person = who === undefined ? 'Went' : `${quoteCode(who)} went`;
  return clauses && `. ${person} on although ${clauses.join(', and ')}`;
}

function findLanguage(entry: EntryOf<'copy' | 'result'>): string {
  const details = entry.kind === 'result' ? entry.details : undefined;
  if (details?.byHand ?? entry.byHand) return 'text';
  return details?.language?.replaceAll(/[^\w+-]/g, '') ?? 'bash';
}

/** A command that the entry above has shown is not repeated. */
function hasSameCommand(entry: EntryOf<'result'>, previous: Entry | undefined): boolean {
  if (previous?.kind !== 'copy' && previous?.kind !== 'result') return false;
  return previous.step === entry.step && previous.command === entry.command;
}

/** Says how a step has ended and who has judged that, as in “as expected, output pasted”. */
function describeResult(entry: EntryOf<'result'>, previous: Entry | undefined): string {
  const { source, outcome, row, doubt, details, who } = entry;
  const lead = who === undefined ? '' : `, in the run of ${quoteCode(who)}`;
  if (source === 'runner' && outcome === 'skip') {
    const wasTried = previous?.kind === 'result' && previous.step === entry.step;
    return `${wasTried ? 'went on after it' : 'skipped'}${lead}`;
  }
  const isByHand = details?.byHand ?? entry.byHand;
  const duration = details ? ` in ${Math.round(details.durationMs)} ms` : '';
  const how = {
    paste: 'output pasted',
    click: 'marked by the operator',
    reuse: 'same output as above',
    runner: isByHand ? 'by hand' : `run automatically${duration}`,
  }[source];
  const verdict = {
    pass: row || isByHand || source === 'click' ? 'done' : 'as expected',
    fail: 'not as expected',
    skip: 'skipped',
    unjudged: doubt ? 'questioned' : 'not checked',
  }[outcome];
  return `${verdict}, ${entry.isRolledBack ? 'rolled back, ' : ''}${how}${lead}`;
}

export function listValues(values: Readonly<Record<string, string>>): string {
  return Object.entries(values)
    .map(([name, value]) => quoteCode(maskForms(`${name}=${value}`)))
    .join(', ');
}

/** Returns more backticks than the text has in a row, so that it cannot end its own code. */
function findFence(text: string, least: number): string {
  let length = least;
  for (const [run] of text.matchAll(/`+/g)) length = Math.max(length, run.length + 1);
  return '`'.repeat(length);
}

/** Returns text as inline code on one line. */
export function quoteCode(text: string): string {
  const fence = findFence(text, 1);
  const space = fence.length > 1 || text === '' ? ' ' : '';
  return `${fence}${space}${escapeControls(text.replaceAll(/[\t\r\n]/g, ' '))}${space}${fence}`;
}

/** Returns text as a code block inside a list item, masked, and with its control characters made visible. */
function quoteBlock(language: string, text: string | undefined): string {
  if (!text) return '';
  const shown = escapeControls(maskForms(text).replaceAll('\r\n', '\n')).trimEnd();
  const fence = findFence(shown, 3);
  return ['', fence + language, ...shown.split('\n'), fence].join('\n  ');
}
