// `--reporter NAME` and `--reporter NAME:FILE`: selects a reporter and its output.
import { resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import { type ReporterName, reporters } from '../report/reporters.ts';

export interface ReporterChoice {
  readonly name: ReporterName;
  /** The path as the caller gave it. Absent: standard output. */
  readonly file?: string;
}

export const reporterNames = Object.keys(reporters) as readonly ReporterName[];

export function parseReporter(value: string): ReporterChoice {
  const [name = '', ...rest] = value.split(':');
  const known = reporterNames.find((candidate) => candidate === name);
  if (known === undefined) {
    throw new UserError(
      `Unexpected reporter \`${name}\`, expected ${reporterNames.map((candidate) => `\`${candidate}\``).join(', ')}`,
      'specify a file after a colon, such as `--reporter junit:report.xml`',
    );
  }
  const file = rest.join(':');
  if (rest.length > 0 && file === '') {
    throw new UserError(`\`--reporter ${value}\` has no file after the colon`);
  }
  return rest.length === 0 ? { name: known } : { name: known, file };
}

/** Adds the default reporter unless another one writes to standard output. */
export function chooseReporters(
  chosen: readonly ReporterChoice[],
  cwd: string,
): readonly ReporterChoice[] {
  const printed = chosen.filter(({ file }) => file === undefined);
  if (printed.length > 1) {
    const names = printed.map(({ name }) => `\`${name}\``).join(' and ');
    throw new UserError(
      `Unexpected reporters ${names} on standard output, expected one`,
      'specify a file for the others, such as `--reporter junit:report.xml`',
    );
  }
  const files = new Set<string>();
  for (const { file } of chosen) {
    if (file === undefined) continue;
    const path = resolve(cwd, file);
    if (files.has(path)) {
      throw new UserError(`Two reports would be written to \`${file}\`: give each its own file`);
    }
    files.add(path);
  }
  return printed.length > 0 ? chosen : [{ name: 'pretty' }, ...chosen];
}
