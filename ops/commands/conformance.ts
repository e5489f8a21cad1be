// `conformance`: how much of the contract a server has, and which commands, alerts and pages therefore work on it.
import { askServer, firstServer } from '../conformance/ask.ts';
import { summarize } from '../conformance/summary.ts';
import { summaryText } from '../conformance/text.ts';
import { print, printJson } from '../output.ts';
import { type Addressed, type Target, withTargets } from '../targets.ts';

const exitCodes = { conforms: 0, differs: 1, unknown: 3 };

export async function conformance(
  options: Addressed & { readonly allow?: 'mutating' },
): Promise<number> {
  const work = async (targets: readonly Target[]): Promise<number> => {
    const { url } = await firstServer(targets);
    const summary = summarize(url, await askServer(url, options.allow === 'mutating'));
    if (options.json) printJson(summary);
    else print(summaryText(summary));
    return exitCodes[summary.verdict];
  };
  return await withTargets(options, work, 'named');
}
