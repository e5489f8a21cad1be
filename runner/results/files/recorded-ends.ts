// Reads the ends of scenarios from the records that the config names, and writes the worse ones that a person accepts.
import { relative, resolve } from 'node:path';
import { defaultSeed, type Plan } from '../../model/plan.ts';
import { isWorseEnd, type RecordedEnd } from '../../model/recorded-end.ts';
import { hasFinished, type RunReport } from '../../model/report.ts';
import type { RecordedRun } from '../record/format.ts';
import { compareRuns } from '../record/order.ts';
import { type RecordPlace, summarizeRuns } from '../record/summarize.ts';
import { addToRecord, readRecords } from './committed-record.ts';

/** Returns a function that finds the ends of a plan's scenario. Another seed draws another system, and has none. */
export function readRecordedEnds(
  pattern: string,
  { root, cwd }: Pick<RecordPlace, 'root' | 'cwd'>,
): (plan: Plan) => readonly RecordedEnd[] {
  // The first end for a kind of hosts is the measure.
  const runs = readRecords(pattern, root)
    .flatMap((record) => record.runs)
    .toSorted((one, other) => compareRuns(other, one));
  return ({ scenario, seed }) => {
    if (scenario === undefined) return [];
    const file = relative(root, resolve(cwd, scenario.file));
    return runs
      .filter((run) => run.scenario?.file === file)
      .filter((run) => (run.seed ?? defaultSeed) === (seed?.given ?? defaultSeed))
      .flatMap(({ end, acceptedEnd = end, hosts }) =>
        acceptedEnd === undefined ? [] : [{ end: acceptedEnd, hosts }],
      );
  };
}

function isSameRun(left: RecordedRun, right: RecordedRun): boolean {
  return (
    left.scenario?.file === right.scenario?.file &&
    left.hosts === right.hosts &&
    (left.seed ?? defaultSeed) === (right.seed ?? defaultSeed)
  );
}

/** Replaces the recorded runs that have a better end than those of the report. Returns one sentence for each. */
export async function acceptWorseEnds(
  pattern: string,
  report: RunReport,
  place: RecordPlace,
): Promise<readonly string[]> {
  const runbooks = report.runbooks.filter((run) => run.scenario && hasFinished(run));
  const newRuns = summarizeRuns({ ...report, runbooks }, place);
  const accepted: string[] = [];
  for (const { path, runs } of readRecords(pattern, place.root)) {
    const worse = runs.flatMap((recorded) => {
      const before = recorded.acceptedEnd ?? recorded.end;
      const run = newRuns.find((each) => isSameRun(each, recorded));
      if (before === undefined || run?.end === undefined || !isWorseEnd(run.end, before)) return [];
      accepted.push(
        `Accepted \`${run.end}\` in place of \`${before}\` for ${run.scenario?.file}. Commit ${relative(place.cwd, path)} to keep it.`,
      );
      return run;
    });
    if (worse.length > 0) await addToRecord(path, worse, place.root);
  }
  return accepted;
}
