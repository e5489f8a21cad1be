// Connects a run with the store of verdicts in `.runbook/verdicts/`, beside the config file.

import { rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import type { Plan } from '../../model/plan.ts';
import { foldersUpwards } from '../../plan/resolve-link.ts';
import { type InputFiles, readInputFiles, readTestFiles } from '../../reuse/input-files.ts';
import { routeKey, verdictKey } from '../../reuse/key.ts';
import { entryFile, entryText, readEntry, removeUnusedEntries } from '../../reuse/store.ts';
import type { VerdictStore } from '../../run/reused-verdicts.ts';
import { buildId } from '../../system/build-id.ts';
import type { Io } from '../../system/io.ts';
import { writeState } from '../../system/state-folder.ts';
import { version } from '../../system/version.ts';
import type { PreparedRuns } from '../runs/prepare-runs.ts';
import { identifyRun, verdictFolder } from './forget-passes.ts';

export interface OpenedVerdicts extends VerdictStore {
  /** Removes old entries, and says what kept the store from working. */
  readonly close: () => Promise<void>;
}

/** `isFresh`: finds nothing, but keeps the new verdicts. */
export function openVerdicts(prepared: PreparedRuns, isFresh: boolean, io: Io): OpenedVerdicts {
  return openStore(prepared, makeKeys(prepared, 'page', io.cwd), isFresh, io);
}

/**
 * A control tests its scenario, and not the system or the page. Its verdict therefore outlasts changes of `inputs.files`,
 * other builds of this version of the runner, and failures of the page.
 */
export function openControlVerdicts(
  prepared: PreparedRuns,
  isFresh: boolean,
  io: Io,
): OpenedVerdicts {
  return openStore(prepared, makeKeys(prepared, 'control', io.cwd), isFresh, io);
}

function openStore(
  prepared: PreparedRuns,
  keys: ReadonlyMap<Plan, KeyedRun>,
  isFresh: boolean,
  io: Io,
): OpenedVerdicts {
  const { folder } = prepared.opened.settings;
  const store = join(folder, verdictFolder);
  const notes = new Set<string>();
  return {
    find(plan) {
      const key = isFresh ? undefined : keys.get(plan)?.key;
      const entry = key === undefined ? undefined : readEntry(store, key);
      return entry && entry.route === routeKey(plan, entry.report) ? entry.report : undefined;
    },
    keep(plan, report) {
      const { key, inputs = [] } = keys.get(plan) ?? {};
      if (key === undefined) return;
      const file = entryFile(store, key);
      try {
        if (report === undefined) rmSync(file, { force: true });
        else if (!inputs.some(({ haveChanged }) => haveChanged()))
          writeState(file, entryText(key, { route: routeKey(plan, report), report }));
        else
          notes.add(
            'a file of `_fixtures`, `_scenarios` or `inputs` changed during the run, so later verdicts were not kept',
          );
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

interface KeyedRun {
  /** Undefined if its verdict must not be reused. */
  readonly key: string | undefined;
  readonly inputs: readonly InputFiles[];
}

/** Reads all files now, before a run can change them. */
function makeKeys(
  { opened, env, plans }: PreparedRuns,
  kind: 'page' | 'control',
  cwd: string,
): ReadonlyMap<Plan, KeyedRun> {
  const { config, folder } = opened.settings;
  const isControl = kind === 'control';
  const declared = readInputFiles(isControl ? [] : (config.inputs?.files ?? []), folder);
  const build = isControl ? undefined : buildId;
  const names = [...(config.inputs?.env ?? []), ...Object.keys(config.env ?? {})];
  const byFolder = new Map<string, InputFiles | undefined>();
  const readOnce = (parent: string) => {
    if (!byFolder.has(parent)) byFolder.set(parent, readTestFiles(parent));
    return byFolder.get(parent) ?? [];
  };
  const makeKey = (plan: Plan): KeyedRun => {
    const above = [plan.runbook, plan.scenario ?? plan.runbook].flatMap(({ file }) => [
      ...foldersUpwards(dirname(resolve(cwd, file))),
    ]);
    const inputs = [declared, ...[...new Set(above)].flatMap(readOnce)];
    const required = Object.keys(plan.fixture?.fixture?.requires ?? {});
    const key = verdictKey(plan, {
      fixed: [
        [version, build, process.versions.node, process.platform, process.arch],
        [
          relative(folder, cwd),
          config.path,
          inputs.map(({ hash }) => hash),
          config.site?.examples,
          config.recordOutput,
        ],
        config.record !== undefined,
      ],
      variables: [...names, ...required].map((name) => [name, env[name]] as const),
    });
    const run = isControl ? kind : identifyRun({ ...plan, file: plan.runbook.file }, folder, cwd);
    return { key: key && `${run}-${key}`, inputs };
  };
  return new Map(plans.map((plan) => [plan, makeKey(plan)]));
}
