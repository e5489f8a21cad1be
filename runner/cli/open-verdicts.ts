// Connects a run with the store of verdicts in `.runbook/verdicts/`, beside the config file.
import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { readInputFiles } from '../reuse/input-files.ts';
import { routeKey, verdictKey } from '../reuse/key.ts';
import { entryFile, entryText, readEntry, removeUnusedEntries } from '../reuse/store.ts';
import type { VerdictStore } from '../run/reused-verdicts.ts';
import { buildId } from './build-id.ts';
import type { Io } from './io.ts';
import type { PreparedRuns } from './prepare-runs.ts';
import { stateFolder, writeState } from './state-folder.ts';
import { version } from './version.ts';

export interface OpenedVerdicts extends VerdictStore {
  /** Removes old entries, and says what kept the store from working. */
  readonly close: () => Promise<void>;
}

/** `isFresh`: finds nothing, but keeps the new verdicts. */
export function openVerdicts(
  { opened, env }: PreparedRuns,
  isFresh: boolean,
  io: Io,
): OpenedVerdicts {
  const { config, folder } = opened.settings;
  const store = join(folder, stateFolder, 'verdicts');
  const files = readInputFiles(config.inputs?.files ?? [], folder);
  const names = [...(config.inputs?.env ?? []), ...Object.keys(config.env ?? {})];
  const surroundings = {
    fixed: [
      [version, buildId, process.versions.node, process.platform, process.arch],
      [relative(folder, io.cwd), config.path, files.hash, config.site?.examples],
    ],
    variables: names.map((name) => [name, env[name]] as const),
  };
  const notes = new Set<string>();
  return {
    find(plan) {
      const key = isFresh ? undefined : verdictKey(plan, surroundings);
      const entry = key === undefined ? undefined : readEntry(store, key);
      return entry && entry.route === routeKey(plan, entry.report) ? entry.report : undefined;
    },
    keep(plan, report) {
      const key = verdictKey(plan, surroundings);
      if (key === undefined) return;
      const file = entryFile(store, key);
      try {
        if (report === undefined) rmSync(file, { force: true });
        else if (!files.haveChanged())
          writeState(folder, file, entryText(key, { route: routeKey(plan, report), report }));
        else
          notes.add('a file of `inputs` changed during the run, so later verdicts were not kept');
      } catch (error) {
        const { code = 'an error' } = error as NodeJS.ErrnoException;
        notes.add(`\`${relative(io.cwd, store)}\` could not be written (${code})`);
      }
    },
    async close() {
      removeUnusedEntries(store);
      for (const note of notes) await io.stderr.write(`note: ${note}\n`);
    },
  };
}
