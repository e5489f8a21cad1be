// Asks the runner which scenarios a command line selects, whether or not this system can run them.
import {
  type Io,
  listTags,
  type PreparedRuns,
  type PrepareOptions,
  prepareRuns,
  UserError,
} from '../../runner/index.ts';

export interface Scenario {
  /** Of its page, for a run without a scenario. */
  readonly file: string;
  readonly title: string;
  /** Its own, and those of its page. */
  readonly tags: readonly string[];
}

/** Without a terminal. `onText` gets all that is printed. */
function createQuietIo(env: Io['env'], onText: (text: string) => void): Io {
  const output = { write: async (text: string) => onText(text), isTerminal: false, columns: 120 };
  const stdin = {
    isTerminal: false,
    readLine: async () => undefined,
    openTerminal: () => Promise.reject(new Error('Nobody is asked here')),
  };
  const { signal } = new AbortController();
  return { stdin, stdout: output, stderr: output, cwd: process.cwd(), env, signal };
}

/** Throws a `UserError` if nothing may run. */
export async function planQuietly(
  paths: readonly string[],
  options: PrepareOptions,
  env: Io['env'],
): Promise<PreparedRuns> {
  const printed: string[] = [];
  const prepared = await prepareRuns(
    paths,
    options,
    createQuietIo(env, (text) => printed.push(text)),
  );
  if (typeof prepared === 'number') throw new UserError(printed.join(''));
  return prepared;
}

export async function listScenarios(
  paths: readonly string[],
  options: PrepareOptions,
): Promise<readonly Scenario[]> {
  // Nothing runs, so any name serves. Without one, the runner drops the scenarios on Kubernetes.
  const env = { ...process.env, RUNBOOK_KUBE_CONTEXT: 'any' };
  return (await planQuietly(paths, options, env)).plans.map((plan) => ({
    file: (plan.scenario ?? plan.runbook).file,
    title: (plan.scenario ?? plan.runbook).title,
    tags: listTags(plan),
  }));
}

let all: Promise<readonly Scenario[]> | undefined;

export function listAllScenarios(): Promise<readonly Scenario[]> {
  all ??= listScenarios(['content'], {});
  return all;
}
