// The one source of the environment variables of all that a run starts: its shells, the audit's recorder, the shell
// of `train` and the scripts of `--keep`. A test gets nothing of the caller's that its project has not named.
import { readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { isTest, type Plan } from '../../model/plan.ts';
import { ownKubeConfig, testKubeConfig } from '../../shell/kube-config.ts';
import { provideHome } from '../../shell/test-home.ts';
import { provideSsh } from '../../shell/test-ssh.ts';
import { isNamed, selectTestVariables } from '../../shell/test-variables.ts';

type Environment = Readonly<Record<string, string>>;

/** `caller` is the caller's environment with that of the config. `folder` is the run's, and gets the files that the variables name. */
export async function provideEnvironment(
  plan: Plan,
  caller: Environment,
  folder: string,
): Promise<Environment> {
  if (isTest(plan)) {
    // A test may start live runs itself, which must not lock out other tests, or an operator.
    const RUNBOOK_LOCKS = join(folder, 'locks');
    return { ...(await isolate(plan, caller, folder)), RUNBOOK_LOCKS, ...plan.target?.env };
  }
  const all = { ...caller, ...plan.target?.env };
  return { ...all, KUBECONFIG: await ownKubeConfig(all, join(folder, 'kube')) };
}

async function isolate(plan: Plan, caller: Environment, folder: string): Promise<Environment> {
  const named = [...(plan.passEnv ?? []), ...Object.keys(plan.fixture?.fixture?.requires ?? {})];
  const given = withStubs(selectTestVariables(caller, named), plan);
  const copyKubeConfig = isNamed('KUBECONFIG', named) ? ownKubeConfig : testKubeConfig;
  const KUBECONFIG = await copyKubeConfig(caller, join(folder, 'kube'));
  if (isNamed('HOME', named)) return { ...given, KUBECONFIG };
  const callersHome = caller['HOME'] || homedir();
  const home = join(folder, 'home');
  const cache = given['XDG_CACHE_HOME'] || join(callersHome, '.cache');
  return {
    ...provideHome(home, callersHome),
    ...given,
    ...provideSsh(given['PATH'] ?? '', { home, folder, cache }),
    XDG_CACHE_HOME: cache,
    KUBECONFIG,
  };
}

/** Puts the folders of the fixture's `path` first. A plan has no fixture if it runs on a target. */
function withStubs(given: Environment, plan: Plan): Environment {
  const folders = listStubFolders(plan);
  if (folders.length === 0) return given;
  return { ...given, PATH: [...folders, given['PATH'] ?? []].flat().join(':') };
}

function listStubFolders({ fixture }: Plan): readonly string[] {
  return (fixture?.fixture?.path ?? []).map((path) => resolve(dirname(fixture?.file ?? ''), path));
}

/** Returns why the plan must not start: without its stubs, a test would call the real programs. */
export function findMissingStubs(plan: Plan): string | undefined {
  const folders = listStubFolders(plan);
  const missing = folders.find(
    (folder) => !statSync(folder, { throwIfNoEntry: false })?.isDirectory(),
  );
  if (missing !== undefined)
    return `The folder \`${missing}\` does not exist. Create it, or correct \`path\` in \`${plan.fixture?.file}\``;
  const idle = folders
    .flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)))
    .find(isIdleStub);
  return (
    idle &&
    `A stub is not executable, so the real program would run. Run \`chmod +x ${idle}\`, or move the file away if it is no stub`
  );
}

/** A stub's data, such as `answer.json` or `README`, may lie beside it. */
function isIdleStub(path: string): boolean {
  if (!/^[a-z][\w+-]*(?:\.\d+)*$/.test(basename(path))) return false;
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && (stats.mode & 0o111) === 0;
}
