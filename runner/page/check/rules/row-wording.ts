// A run follows the link of a row whatever words stand around it, so only words that mean the same are allowed.
import { allSteps } from '../../../model/outline.ts';
import type { Runbook } from '../../../model/runbook.ts';
import type { Violation } from '../rule.ts';

/** For example `[Free disk space](#free-disk-space)` or `[Free disk space][free]`. */
const link = /\[(?:[^[\]]|\[[^[\]]*\])*\](?:\((?:[^()]|\([^()]*\))*\)|\[[^[\]]*\])?/;
const undo = '(?:undo(?: it| that| the changes?)?,? (?:and then|and|then) )?';
const lead =
  '(?:(?:see|run|use|do|follow|go to|continue (?:with|at|in)|return to|escalate(?: to)?) )?';
/** The words before the link, and only punctuation after it. */
const allowed = new RegExp(`^${undo}${lead}(?:the )?§[.!]?$`);
/** After `Stop:` the words are a reason for the person who takes over. */
const stopWithReason = new RegExp(`^${undo}(?:stop|escalate)\\b`);

export function* findUnclearRows(runbook: Runbook): Iterable<Violation> {
  const rows = allSteps(runbook).flatMap(({ decision }) => decision?.rows ?? []);
  for (const { cells, span, title } of rows.filter((row) => row.link !== undefined)) {
    const words = (cells.at(-1) ?? '')
      .replace(link, '§')
      .replaceAll(/[*_]/g, '')
      .trim()
      .toLowerCase();
    if (allowed.test(words) || stopWithReason.test(words)) continue;
    yield {
      code: 'check/row-wording',
      span,
      message: `Unexpected words around the link in \`${title}\`: a run follows the link, whatever they say`,
      hint: 'write only the link, or `See`, `Run`, `Use`, `Follow`, `Go to` or `Continue with` before it; explain in a column before `Then`',
    };
  }
}
