// Reads the committed record, and gives its runs the shape that a report has.
import { globSync, readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import {
  type CarriedRun,
  parseRecord,
  type RecordedRun,
  type RecordedStep,
  readResults,
  type StepReport,
} from '../../runner/index.ts';
import type { ShownRun } from './verdict.ts';

/** Empty until the first record is written. The paths in a record start at `configFolder`, those of the result at `root`. */
export function readRecord(
  pattern: string | undefined,
  root: string,
  configFolder = root,
): readonly ShownRun[] {
  return expandRuns(readRuns(pattern, root), root, configFolder);
}

/** Like `readRecord`, but a run also counts for an edited page if its recorded output upholds the edit. */
export async function readJudgedRecord(
  pattern: string | undefined,
  { root, folder, configFolder }: Readonly<Record<'root' | 'folder' | 'configFolder', string>>,
): Promise<readonly ShownRun[]> {
  const pages = relative(configFolder, resolve(root, folder)) || '.';
  const record = pattern && relative(configFolder, resolve(root, pattern));
  const results = await readResults(pages, { cwd: configFolder, env: process.env }, record);
  return expandRuns(
    results.flatMap(({ runs }) => runs),
    root,
    configFolder,
  );
}

function readRuns(pattern: string | undefined, root: string): readonly RecordedRun[] {
  return globSync(pattern ?? [], { cwd: root })
    .sort()
    .flatMap((path) => parseRecord(path, readFileSync(resolve(root, path), 'utf8')));
}

function expandRuns(
  runs: readonly CarriedRun[],
  root: string,
  configFolder: string,
): readonly ShownRun[] {
  const locate = (file: string): string => relative(root, resolve(configFolder, file));
  return runs.map((run) => expandRun(run, locate));
}

/** Its hashes are the digests of steps, not those of whole texts. */
function expandRun(run: CarriedRun, locate: (file: string) => string): ShownRun {
  const { file, scenario, outcome, end, startedAt, ms, hosts, pages } = run;
  const visited = Object.entries(pages);
  return {
    ...{ file: locate(file), title: '', sha256: pages[file]?.digest ?? '' },
    ...{ outcome, startedAt, durationMs: ms, isRecorded: true },
    ...(scenario && {
      scenario: {
        file: locate(scenario.file),
        title: scenario.title,
        sha256: '',
        ends: 'mended',
        ...(scenario.alert && { alert: scenario.alert }),
      },
    }),
    ...(end && { end }),
    ...(run.editedPages && { editedPages: run.editedPages.map(locate) }),
    ...(run.retries && { wasRetried: true }),
    ...(run.unchecked && { isUnchecked: true }),
    ...(run.firstScreen && { firstScreen: run.firstScreen }),
    ...(hosts && { facts: { ISOLATION: hosts } }),
    linked: Object.fromEntries(visited.map(([page, { digest }]) => [locate(page), digest])),
    steps: [
      ...visited.flatMap(([page, { steps }]) =>
        steps.map((step) => expandStep(step, locate(page))),
      ),
      ...(run.trace?.undos ?? []).map((undo) => expandStep(undo, locate(undo.file))),
    ],
  };
}

function expandStep(
  { id, outcome = 'pass', ms, row, example, changed }: RecordedStep,
  file: string,
): StepReport {
  return {
    ...{ id, file, outcome, durationMs: ms, phase: 'steps' },
    ...{ title: '', line: 1, assertions: 0, mismatches: [], attempts: [] },
    ...(row !== undefined && { row: { index: row, line: 1, when: '', action: '' } }),
    ...(example && { example }),
    ...(changed && { changed }),
  };
}
