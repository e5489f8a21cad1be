// `conformance`: how much of the contract a server has, and which commands, alerts and pages therefore work on it.

import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { connect } from '../../connect/connect.ts';
import { askServer, firstServer } from './ask.ts';
import { tryStartErrors } from './start-errors.ts';
import { summarize } from './summary.ts';
import { summaryText } from './text.ts';

const exitCodes = { conforms: 0, differs: 1, unknown: 3 };

export async function conformance(
  options: ConnectOptions & { readonly allow?: 'mutating'; readonly program?: string },
): Promise<number> {
  const connection = await connect(options);
  const targets = await connection.targets('named');
  const { url } = await firstServer(targets);
  const errors = options.program === undefined ? undefined : await tryStartErrors(options.program);
  const summary = summarize(url, await askServer(url, options.allow === 'mutating'), errors);
  if (options.json) printJson(summary);
  else print(summaryText(summary));
  return exitCodes[summary.verdict];
}
