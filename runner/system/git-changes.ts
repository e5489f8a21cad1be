// Asks git which files differ from an earlier commit.
import { join } from 'node:path';
import { execa } from 'execa';
import { UserError } from '../errors.ts';
import { stateFolder } from './state-folder.ts';

/** Counts from where the current branch has left `since`, and includes what is not committed yet. Paths are absolute. */
export async function listChangedFiles(since: string, folder: string): Promise<readonly string[]> {
  const top = await findTop(folder);
  const git = execa({ cwd: top, stdin: 'ignore' });
  const base = await git({ reject: false })`git merge-base --end-of-options ${since} HEAD`;
  if (base.failed)
    throw new UserError(
      `\`--changed\` cannot find a commit that \`${since}\` shares with this branch`,
      'name a commit or branch, such as `HEAD` or `origin/main`; in a shallow clone, run `git fetch --unshallow` first',
    );
  const untracked = await git`git ls-files --others --exclude-standard -z`;
  const changed = await git`git diff --name-only --no-renames -z ${base.stdout} --`;
  return `${untracked.stdout}${changed.stdout}`
    .split('\0')
    .filter((name) => name !== '' && !name.split('/').includes(stateFolder))
    .map((name) => join(top, name));
}

/** The path leads through the same links as `folder`, so that it can be compared with others of the project. */
async function findTop(folder: string): Promise<string> {
  const asked = await execa({ cwd: folder, reject: false })`git rev-parse --show-cdup`;
  if (!asked.failed) return join(folder, asked.stdout);
  const reason = asked.stderr?.split('\n')[0] || 'it is not installed';
  throw new UserError(`\`--changed\` needs git, which has failed: ${reason}`);
}
