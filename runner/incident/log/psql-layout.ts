// Recognizes what the settings of a reader's psql add to its output, or change in it.
import { usesPsql } from '../../judge/notices.ts';
import type { Step } from '../../model/runbook.ts';

/** Matches what `\timing` prints, such as `Time: 1200.412 ms (00:01.200)`. */
const timingLine = /^(?:Time: [\d.,]+ ms(?: \(.*\))?|Timing is on\.) *(?:\n|$)/gm;

/** Each layout is known by a line that the default one lacks, and has the commands that turn it off. */
const layouts = [
  [/^[-+─┌]*\[ RECORD \d+ \]|^\* Record \d/m, String.raw`\x off`],
  [/^\+-[-+]+\+$|^[┌╔]/m, String.raw`\pset border 1 \pset linestyle ascii`],
  [/^[─═][─═┼╪╬╫]+$/m, String.raw`\pset linestyle ascii`],
  [/^-+(?: -+)+$/m, String.raw`\pset border 1`],
  [/^(?![\s\S]*^-[-+]+$)\S*\|\S[\s\S]*^\(\d+ rows?\)$/m, String.raw`\pset format aligned`],
] as const;

export function omitTiming(
  steps: readonly Pick<Step, 'code' | 'language'>[],
  text: string,
): string {
  const isOwn = steps.some(({ code }) => code.includes(String.raw`\timing`));
  return steps.some(usesPsql) && !isOwn ? text.replaceAll(timingLine, '') : text;
}

/** Returns the commands that bring back psql's default layout, if the output has another one than the step's own. */
export function findLayoutReset(step: Step, output: string): string | undefined {
  // A backslash or an option may be the page's own choice of a layout.
  if (step.sql === undefined || step.code.includes('\\')) return undefined;
  if (/psql.* (?:-[A-Za-z]*[AxP]|--(?:no-align|expanded|pset))/.test(step.command ?? ''))
    return undefined;
  return layouts.find(([line]) => line.test(output))?.[1];
}
