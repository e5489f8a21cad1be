// Asks git which files differ from an earlier commit.
import { realpathSync } from 'node:fs';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../errors.ts';
import { stateFolder } from './state-folder.ts';

export interface GitChanges {
  /** By path from the given folder: 0 if it is not committed or was changed last, and 1 more for each commit before. */
  readonly ages: ReadonlyMap<string, number>;
  /** Resolves to what a file held before the changes, or to undefined if it is new. */
  readonly readBefore: (file: string) => Promise<Uint8Array | undefined>;
}

/** Counts from where the current branch has left `since`, and includes what is not committed yet. */
export async function readGitChanges(since: string, folder: string): Promise<GitChanges> {
  const top = await findTop(folder);
  const git = execa({ cwd: top, stdin: 'ignore' });
  const base = await git({ reject: false })`git merge-base --end-of-options ${since} HEAD`;
  if (base.failed)
    throw new UserError(
      `\`--changed\` cannot find a commit that \`${since}\` shares with this branch`,
      'name a commit or branch, such as `HEAD` or `origin/main`; in a shallow clone, run `git fetch --unshallow` first',
    );
  const list = async (...words: string[]) => splitNames((await git('git', words)).stdout);
  const diff = ['diff', '--name-only', '--no-renames', '-z'];
  const untracked = await list('ls-files', '--others', '--exclude-standard', '-z');
  const uncommitted = [...untracked, ...(await list(...diff, 'HEAD', '--'))];
  const log = await git`git log --name-only --no-renames -z --format=%x01 ${base.stdout}..HEAD --`;
  const newestFirst = [uncommitted, ...log.stdout.split('\x01').map(splitNames)]
    .filter((names) => names.length > 0)
    .map((names) => new Set(names));
  const root = realpathSync(folder);
  const changed = [...untracked, ...(await list(...diff, base.stdout, '--'))].filter(
    (name) => !name.split('/').includes(stateFolder),
  );
  return {
    ages: new Map(
      changed.map((name) => [
        relative(root, join(top, name)),
        Math.max(
          0,
          newestFirst.findIndex((names) => names.has(name)),
        ),
      ]),
    ),
    async readBefore(file) {
      const name = `${base.stdout}:${relative(top, join(root, file))}`;
      const shown = await git({ reject: false, encoding: 'buffer' })`git show ${name}`;
      return shown.failed ? undefined : shown.stdout;
    },
  };
}

async function findTop(folder: string): Promise<string> {
  const asked = await execa({ cwd: folder, reject: false })`git rev-parse --show-toplevel`;
  if (!asked.failed) return asked.stdout;
  const reason = asked.stderr?.split('\n')[0] || 'it is not installed';
  throw new UserError(`\`--changed\` needs git, which has failed: ${reason}`);
}

function splitNames(output: string): readonly string[] {
  return output
    .split('\0')
    .map((name) => name.replace(/^\n/, ''))
    .filter((name) => name !== '');
}
