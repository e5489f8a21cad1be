// Collects what the scripts of a kept system need from its run, without the caller's secrets.
import { dirname, join, resolve } from 'node:path';
import { isTeardown, ownerOf, type PlannedPhase } from '../../model/plan.ts';
import type { EndingRun } from '../../run/context.ts';
import { provideEnvironment } from '../../run/shells/environment.ts';
import { placeOf } from '../../run/shells/open-session.ts';
import { keepRunFolder, type RunFolder } from '../../shell/run-folder.ts';
import type { KeptShell, KeptSystem } from './scripts.ts';

/** The shell that calls a script has its own. */
const ofTerminal =
  /^(?:_|PWD|OLDPWD|SHLVL|SHELLOPTS|BASHOPTS|TERM|COLUMNS|LINES|RB_SESSION|SSH_\w+)$/;

/** The page's own Teardown is not: it comes before the verdict. */
export function isDeferred(phase: PlannedPhase): boolean {
  return isTeardown(phase) && ownerOf(phase.kind) !== 'page';
}

/** Throws if a shell has no prefix. */
export async function describeSystem(run: EndingRun, folder: RunFolder): Promise<KeptSystem> {
  const { plan, values, context } = run;
  const path = keepRunFolder(folder);
  const env = await provideEnvironment(plan, context.env, path);
  const secrets = new Map(
    Object.entries({ ...env, ...plan.parameters }).filter(
      ([name, value]) => values.masker.maskValue(name, value) !== value,
    ),
  );
  const dropSecrets = (all: readonly (readonly [string, string])[]) =>
    Object.fromEntries(
      all.filter(([name, value]) => /^[A-Za-z_]\w*$/.test(name) && secrets.get(name) !== value),
    );
  const describeShell = (phase: PlannedPhase): KeptShell => {
    const place = placeOf(plan, phase, values.fixture);
    if (typeof place === 'string') throw new Error(place);
    const set = [...values.keptFor(phase)].map(([name, { value }]) => [name, value] as const);
    return {
      prefix: place.prefix,
      variables: dropSecrets([...set, ...Object.entries(values.of(phase))]),
      steps: phase.steps.filter((step) => step.skipReason === undefined && !step.isByHand),
    };
  };
  const teardowns = plan.phases.filter(isDeferred).map(describeShell);
  const words = new Set(
    teardowns.flatMap(({ steps }) => steps).flatMap(({ code }) => code.split(/\W+/)),
  );
  const login = describeShell({ kind: 'steps', file: plan.runbook.file, steps: [] });
  // The fixture's own values are needed to reach and end its system. What the page has captured is not.
  const isStored = ([name, value]: readonly [string, string]): boolean =>
    values.fixture[name] === value || values.masker.maskValue(name, value) === value;
  const folders = { caller: '.', page: dirname(plan.runbook.file), new: join(path, 'work') };
  return {
    folder: path,
    runId: folder.runId,
    cwd: resolve(folders[plan.workingFolder ?? 'caller']),
    env: dropSecrets(
      Object.entries(env).filter(([name]) => !ofTerminal.test(name) && !secrets.has(name)),
    ),
    inherited: Object.keys({ ...env, ...plan.parameters }).filter(
      (name) => secrets.has(name) || name.startsWith('SSH_'),
    ),
    needed: [...secrets.keys()].filter((name) => words.has(name)),
    login: {
      ...login,
      variables: Object.fromEntries(Object.entries(login.variables).filter(isStored)),
    },
    teardowns,
  };
}
