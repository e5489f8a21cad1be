// What a green result does not cover, one line each, for summaries.
import type { RunReport } from '../model/report.ts';
import { count } from './format-time.ts';
import { safeLine } from './safe-lines.ts';
import { shortenLine } from './shorten.ts';

/** Each once, although the branches of a page repeat its steps. */
export function warningLines({ runbooks }: RunReport): readonly string[] {
  const lines = runbooks
    .flatMap(({ steps }) => steps)
    .flatMap(({ file, id, warnings = [] }) => warnings.map((text) => `${file} ${id}: ${text}`));
  return [...new Set(lines)].map((line) => shortenLine(safeLine(line)));
}

export function leftOutLines({ runbooks }: RunReport): readonly string[] {
  const lines = runbooks.flatMap(({ file, unmarkedBlocks }) =>
    unmarkedBlocks === undefined
      ? []
      : [`${count(unmarkedBlocks, 'block')} without \`run\` in ${safeLine(file)}`],
  );
  return [...new Set(lines)];
}
