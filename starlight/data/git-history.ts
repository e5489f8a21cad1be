// Reads from git when each page last changed, and what it was called before.
import { execaSync } from 'execa';

/** Paths are relative to the project. */
export interface GitHistory {
  readonly dates: ReadonlyMap<string, Date>;
  /** Today's name by each earlier one. */
  readonly renames: ReadonlyMap<string, string>;
}

/** Empty without git, outside a checkout, and in a shallow clone, where all files have the date of its only commit. */
export function readGitHistory(root: string, folder: string): GitHistory {
  const git = (...args: string[]) =>
    execaSync('git', ['-c', 'core.quotePath=false', ...args], { cwd: root, reject: false }).stdout;
  const isWhole = git('rev-parse', '--is-shallow-repository') === 'false';
  const options = ['--format=commit:%ct', '--name-status', '--find-renames', '--relative'];
  return parseGitLog(isWhole ? git('log', ...options, '--', folder) : '');
}

export function isShallowClone(root: string): boolean {
  return (
    execaSync({ cwd: root, reject: false })`git rev-parse --is-shallow-repository`.stdout === 'true'
  );
}

/** The newest commit comes first. */
function parseGitLog(log: string): GitHistory {
  const [dates, renames] = [new Map<string, Date>(), new Map<string, string>()];
  let commit = new Date(0);
  for (const line of log.split('\n')) {
    if (line.startsWith('commit:')) commit = new Date(Number(line.slice('commit:'.length)) * 1_000);
    const [, before, after = before] = line.split('\t');
    if (before === undefined || after === undefined) continue;
    if (!dates.has(after)) dates.set(after, commit);
    if (before !== after && !renames.has(before)) renames.set(before, renames.get(after) ?? after);
  }
  return { dates, renames };
}
