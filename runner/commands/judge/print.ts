// The result of `runbook judge` for people. Pure.
import pc from 'picocolors';
import { formatFrame } from '../../report/code-frame.ts';
import { diffText, shortenDiff } from '../../report/format-diff.ts';
import { count } from '../../report/format-time.ts';
import { safeLine } from '../../report/safe-lines.ts';
import type { Contradiction, JudgeDocument } from './document.ts';

interface Look {
  /** The text of each page, by its path. */
  readonly sources: ReadonlyMap<string, string>;
  readonly color: boolean;
  /** The caller's arguments, for the command that comes next. */
  readonly paths: readonly string[];
}

const runsShown = 10;
const reasonsShown = 3;

export function formatJudgment(document: JudgeDocument, look: Look): string {
  const paragraphs = [
    ...document.contradictions.map((each) => formatContradiction(each, look)),
    ...formatMustRun(document),
    ...formatUnjudgedRows(document),
    formatConclusion(document, look),
  ];
  return paragraphs.join('\n\n');
}

function formatContradiction(contradiction: Contradiction, { sources, color }: Look): string {
  const paint = pc.createColors(color);
  const { file, span, message, diff, runs } = contradiction;
  const others = runs.length > 1 ? ` and ${count(runs.length - 1, 'other')}` : '';
  return [
    `${paint.bold(`${safeLine(file)}:${span.line}`)} ${paint.red('error')} ${safeLine(message)}`,
    ...formatFrame({ span }, sources.get(file) ?? '', { tone: paint.red, dim: paint.dim }),
    ...shortenDiff(diff).map((line) => `    ${diffText(line)}`),
    `  in the recorded run of ${safeLine(runs[0] ?? '')}${others}`,
  ].join('\n');
}

function formatMustRun({ mustRun }: JudgeDocument): readonly string[] {
  if (mustRun.length === 0) return [];
  const lines = mustRun
    .slice(0, runsShown)
    .flatMap(({ run, reasons }) => [
      `  ${safeLine(run)}`,
      ...reasons
        .slice(0, reasonsShown)
        .map(({ file, line, message }) => `    ${safeLine(`${file}:${line}  ${message}`)}`),
      ...describeRest(reasons.length - reasonsShown, '    '),
    ]);
  const rest = describeRest(mustRun.length - runsShown, '  ');
  return [['Only a new run can tell. These must run again:', ...lines, ...rest].join('\n')];
}

function formatUnjudgedRows({ unjudgedRows }: JudgeDocument): readonly string[] {
  if (unjudgedRows.length === 0) return [];
  const lines = [...Map.groupBy(unjudgedRows, ({ file }) => file)].map(
    ([file, rows]) => `  ${safeLine(file)}:${rows.map(({ line }) => line).join(',')}`,
  );
  const head =
    'No recorded output matches these rows of the edited tables, so they were not judged:';
  return [[head, ...lines].join('\n')];
}

function describeRest(rest: number, indent: string): readonly string[] {
  return rest > 0 ? [`${indent}… ${rest} more`] : [];
}

function formatConclusion(document: JudgeDocument, { color, paths }: Look): string {
  const { red, yellow, green } = pc.createColors(color);
  const { unchanged, upheld, outdated, contradictions, mustRun, unjudgedRows } = document;
  const counts = `Nothing was executed. Recorded runs: ${unchanged} unchanged, ${upheld} judged again and upheld, ${outdated} outdated.`;
  const command = `\`runbook run ${safeLine(paths.join(' '))} --changed HEAD\``;
  if (contradictions.length > 0)
    return `${red('✗')} The recorded output contradicts ${count(contradictions.length, 'line')}. ${counts}\nnext: correct the page. If the system has changed instead, run ${command}, and record that run`;
  if (mustRun.length > 0)
    return `${yellow('!')} ${count(mustRun.length, 'run')} must be repeated. ${counts}\nnext: run ${command}, and record that run`;
  if (unjudgedRows.length > 0)
    return `${yellow('!')} Nothing in the record contradicts the pages, but ${count(unjudgedRows.length, 'row')} could not be judged. ${counts}\nnext: if you have edited one of those rows, compare it with real output, or write a scenario that takes it`;
  return `${green('✓')} The record holds for the pages as they are. ${counts}`;
}
