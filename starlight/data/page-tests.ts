// What the tests say about one page, from the runs for this build and from the record. Pure functions.
import { normalize } from 'node:path/posix';
import { hasFinished } from '../../runner/index.ts';
import {
  listCurrentRuns,
  type PageVerdict,
  pageVerdict,
  type Results,
  type ShownRun,
} from './verdict.ts';

export interface TestedPage {
  readonly file: string;
  readonly sha256: string;
  /** Of its steps. */
  readonly digest: string;
  readonly stepIds: ReadonlySet<string>;
}

export interface PageTests {
  readonly verdict: PageVerdict;
  /** The last run of each scenario that reached the page as it is now. */
  readonly current: Results;
}

export function combineTests(
  reported: Results | undefined,
  record: readonly ShownRun[],
  page: TestedPage,
): PageTests {
  const { file, sha256, digest } = page;
  const local = reported && {
    ...reported,
    runbooks: reported.runbooks.map((run) => acceptProse(run, page)),
  };
  const valid = listCurrentRuns({ runbooks: record }, { file, sha256: digest }).map((run) =>
    run.file === file ? { ...run, sha256, linked: {} } : { ...run, linked: { [file]: sha256 } },
  );
  const ranHere = listCurrentRuns(local, page);
  const runbooks = addUnrepeated(ranHere, valid);
  const here = pageVerdict(local, page);
  const recorded = pageVerdict({ runbooks: valid.length > 0 ? valid : record }, page);
  const hasOwnRun =
    here.kind === 'ran' && ranHere.some((run) => normalize(run.file) === file && hasFinished(run));
  const keepsFailure = runbooks.some(
    (run) => run.isRecorded && run.file === file && ['fail', 'error'].includes(run.outcome),
  );
  // A pass here must not hide the recorded failure of a scenario that has not run again.
  const replaces = here.kind === 'ran' && (here.word === 'failed' || (hasOwnRun && !keepsFailure));
  const prefersRecord = recorded.kind === 'ran' ? !replaces : here.kind === 'never-run';
  return { verdict: prefersRecord ? recorded : here, current: { ...local, runbooks } };
}

/** A run of the same steps also counts for a text in which only the prose has changed. */
function acceptProse(run: ShownRun, { file, sha256, digest }: TestedPage): ShownRun {
  const isSame = Object.entries(run.digests ?? {}).some(
    ([page, own]) => normalize(page) === file && own === digest,
  );
  if (!isSame) return run;
  if (normalize(run.file) === file) return { ...run, sha256 };
  return { ...run, linked: { ...run.linked, [file]: sha256 } };
}

/** The runs for this build, and the recorded ones that they have not repeated. */
export function addUnrepeated(
  local: readonly ShownRun[],
  recorded: readonly ShownRun[],
): readonly ShownRun[] {
  const name = ({ file, scenario }: ShownRun) => normalize(scenario?.file ?? file);
  const repeated = new Set(local.filter(hasFinished).map(name));
  const kept = recorded.filter((run) => !repeated.has(name(run)));
  const known = new Set(kept.map(name));
  return [...local.filter((run) => !known.has(name(run))), ...kept];
}
