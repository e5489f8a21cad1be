// Turns the commands that an operator has typed during an incident into the draft of a page. Pure.
import { stringify } from 'yaml';
import {
  listTypedCommands,
  type TypedCommand,
} from '../../incident/live/journal/typed-commands.ts';
import type { Journal } from '../../incident/log/journal.ts';
import { quoteCode } from '../../incident/log/timeline.ts';
import { hasMask } from '../../mask/secrets.ts';
import { escapeControls } from '../../model/escape-controls.ts';
import { readShellFacts } from '../../page/bash/facts.ts';
import { type ImportedPage, type ImportNote, longerFence, unknownRisk } from './page.ts';
import { RunValues } from './run-values.ts';

const realOutput =
  'The samples are output of a real system. Read them for names, addresses and secrets before you commit or publish this page';

/** Returns undefined if nobody has typed a command. */
export function fromJournal(journal: Journal): ImportedPage | undefined {
  const commands = listTypedCommands(journal);
  if (commands.length === 0) return undefined;
  const { title, target, at } = journal.start;
  const values = new RunValues();
  const places = Map.groupBy(commands, ({ file, step }) => JSON.stringify([file, step]));
  const body = [...places.values()].flatMap((own) => [
    ...own.slice(0, 1).flatMap((first) => describePlace(first, journal)),
    ...own.flatMap((command) => writeCommand(command, values)),
  ]);
  const parameters = Object.fromEntries(
    [...values.used].map(([name, example]) => [
      name,
      { description: `The ${name} of the incident.`, example },
    ]),
  );
  const frontMatter = {
    title: `${title} (draft)`,
    draft: true,
    runbook: values.used.size > 0 ? { parameters } : true,
  };
  const lines = [
    `---\n${stringify(frontMatter)}---`,
    '',
    `This draft has the commands that were typed on ${quoteCode(target)} in the run of ${at.slice(0, 10)}. **${realOutput}.**`,
    '',
    ...body,
  ];
  const notes: ImportNote[] = [
    { line: 1, message: realOutput },
    {
      line: 1,
      message: `each step has \`${unknownRisk}\`: state its risk, and give each change an undo`,
    },
    ...commands.flatMap((command) => noteLiterals(command, values)),
  ];
  return { text: lines.join('\n'), steps: commands.length, notes };
}

function noteLiterals({ name, command, values = {} }: TypedCommand, run: RunValues): ImportNote[] {
  const code = run.nameInCommand(escapeControls(command), values);
  return run.listLiterals(code, values).map(([variable, value]) => ({
    line: 1,
    message: `\`${name}\` still has ${quoteCode(value)}, the value of \`${variable}\`: if it means that, write \`$${variable}\``,
  }));
}

/** Says where the operator has left the page, and what its last step had printed. */
function describePlace({ file, step, at }: TypedCommand, { entries }: Journal): readonly string[] {
  const before = entries.filter((entry) => entry.at <= at);
  const last = before.filter((entry) => entry.kind === 'result').findLast(({ details }) => details);
  const lines = [
    `## At step ${quoteCode(step)}`,
    '',
    `The operator left ${quoteCode(file)} at its step ${quoteCode(step)}.`,
    '',
  ];
  if (last?.details === undefined) return lines;
  const result = last.outcome === 'pass' ? 'passed' : 'not passed';
  const row =
    last.row === undefined ? '' : `, with the row ${quoteCode(last.row.replaceAll('`', ''))}`;
  const output = splitLines(last.output ?? '');
  const fence = longerFence(output);
  return [
    ...lines,
    `Before that, ${quoteCode(last.step)} (line ${last.details.line}) had ${result}${row}.${output.length > 0 ? ' It had printed:' : ''}`,
    '',
    ...(output.length > 0 ? [`${fence}text`, ...output, fence, ''] : []),
  ];
}

function writeCommand(typed: TypedCommand, run: RunValues): readonly string[] {
  const { name, command, values = {}, result } = typed;
  const code = run.nameInCommand(escapeControls(command), values);
  for (const read of readShellFacts(code).reads ?? []) run.use(read.name, values);
  const skip = findReasonToSkip(typed);
  const sample = skip
    ? []
    : splitLines(result?.output ?? '').map((line) => run.writeSample(line, values));
  const fence = longerFence([code, ...sample]);
  const words = ['bash', `name=${name}`, unknownRisk, ...(skip ? [`skip="${skip}"`] : [])];
  return [
    `${fence}${words.join(' ')}`,
    code,
    fence,
    '',
    ...(sample.length > 0 ? [`${fence}text expect`, ...sample, fence, ''] : []),
  ];
}

function findReasonToSkip({ command, result }: TypedCommand): string | undefined {
  if (result?.outcome !== 'pass') return 'It did not succeed in the incident';
  return hasMask(command) ? 'Put a secret parameter in the place of the mask' : undefined;
}

function splitLines(text: string): readonly string[] {
  return text.trim() === '' ? [] : text.trimEnd().split(/\r?\n/).map(escapeControls);
}
