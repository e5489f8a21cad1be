// Parses a JSON report and validates it against its schema.

import { isUserError, UserError } from '../../errors.ts';
import type { RunReport } from '../../model/report.ts';
import { readInput } from '../../system/read-input.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';

/** For a report that the caller has named. */
export function readReportFile(file: string, cwd: string): Promise<RunReport> {
  return readReport(readText(file, cwd), file);
}

function readText(file: string, cwd: string): string {
  try {
    return decodeUtf8(readInput(file, cwd), file);
  } catch (error) {
    if (isUserError(error)) throw error;
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(`The report \`${file}\` could not be read (${code})`, undefined, {
      cause: error,
    });
  }
}

/** `path` is only used in messages. */
export async function readReport(text: string, path: string): Promise<RunReport> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new UserError(
      `Unexpected content of \`${path}\`, expected a JSON report: ${(error as Error).message}`,
    );
  }
  const { storedReportSchema } = await import('../report/stored-report.ts');
  const read = storedReportSchema.safeParse(value);
  if (read.success) return read.data;
  const [issue] = read.error.issues;
  const at =
    issue === undefined || issue.path.length === 0 ? '' : ` at \`${issue.path.join('.')}\``;
  throw new UserError(
    `Unexpected content of \`${path}\`, expected a report of \`runbook run\`${at}: ${issue?.message ?? ''}`,
  );
}
