// Sums up the stored results of a full run, whichever call has made them.
import { type Count, countFailure, type Outcome } from '../count.ts';
import { loadResult, type PartRun, wholePart } from './run-part.ts';
import { judgeAttempts } from './verdict.ts';

export function summarizeParts(runs: readonly PartRun[]): Outcome {
  const entries = runs.flatMap((run) =>
    [...run.ids, wholePart].map((id) => summarizeResult(run, id)),
  );
  const flaky = entries.flatMap((entry) => entry.flaky ?? []);
  const older = entries.filter(({ isOlder }) => isOlder).length;
  const counts = entries.flatMap(({ count }) => count ?? []);
  const notes = [
    flaky.length > 0 &&
      `${flaky.length} flaky (failed, then passed unchanged; each is a bug to find):\n${flaky.join('\n')}`,
    older > 0 && `${older} of the results are from before the last change to this checkout.`,
    counts.some(({ failed }) => failed > 0) &&
      'After a fix, add `--resume`: it runs only what has not passed.',
    runs.length === 0 && 'No file or scenario matches.',
  ];
  return { counts, notes: notes.filter((note) => note !== false), hasReused: false };
}

function summarizeResult(
  run: PartRun,
  id: string,
): { count?: Count; flaky?: string; isOlder?: boolean } {
  const { seed, attempts } = loadResult(run, id);
  const last = attempts.at(-1);
  if (last === undefined)
    return id === wholePart ? {} : { count: countFailure(`${id} did not run`) };
  const { kind, evidence } = judgeAttempts(attempts);
  const shown =
    kind === 'lost write' ? evidence : evidence.filter(({ log }) => log === evidence.at(-1)?.log);
  const text = [
    ...new Set(shown.flatMap(({ failures }) => failures)),
    ...(kind === 'lost write'
      ? ['  A write may have been lost, so one failure counts, whatever a repeat does.']
      : []),
    `  logs: ${[...new Set(evidence.map(({ log }) => log))].join(' ')}`,
    `  repeat: npm run test:full -- --part ${run.part.name} --seed ${seed}${id === wholePart ? '' : ` '${id}'`}`,
  ].join('\n');
  if (kind === 'failed' || kind === 'lost write')
    return { count: { ...last, failed: Math.max(last.failed, 1), failures: [text] } };
  return { count: last, isOlder: last.tree !== run.tree, ...(kind === 'flaky' && { flaky: text }) };
}
