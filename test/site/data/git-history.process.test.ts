import { pathToFileURL } from 'node:url';
import { execa } from 'execa';
import { beforeEach, expect, test } from 'vitest';
import { isShallowClone, readGitHistory } from '../../../starlight/data/git-history.ts';
import { requirePrograms } from '../../support/needs.ts';
import { scratchFolder } from '../../support/scratch.ts';

beforeEach(() => requirePrograms('git'));

const readGitDates = (root: string) => readGitHistory(root, 'content').dates;

test('a folder without history has no dates', async () => {
  expect(readGitDates(await scratchFolder({ 'content/a.md': 'a' })).size).toBe(0);
});

test('a full checkout has dates, also for names outside ASCII; a shallow one has none', async () => {
  const root = await scratchFolder({ 'content/größe.md': 'a' });
  const git = execa({
    cwd: root,
    env: { GIT_CONFIG_GLOBAL: '/dev/null', GIT_COMMITTER_DATE: '2026-01-05T10:00:00Z' },
  });
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@engram.example'];
  await git`git init --quiet`;
  await git`git add .`;
  await git('git', [...author, 'commit', '--quiet', '--message', 'Add a page']);
  expect([...readGitDates(root)]).toEqual([['content/größe.md', new Date('2026-01-05T10:00:00Z')]]);

  const shallow = await scratchFolder();
  await execa('git', ['clone', '--quiet', '--depth=1', pathToFileURL(root).href, shallow]);
  expect(readGitDates(shallow).size).toBe(0);
  expect([root, shallow].map(isShallowClone)).toEqual([false, true]);
});

test('a page has the date of its newest commit, and all its earlier names', async () => {
  const root = await scratchFolder({ 'content/a.md': 'a' });
  const git = execa({ cwd: root, env: { GIT_CONFIG_GLOBAL: '/dev/null' } });
  await git`git init --quiet`;
  for (const [day, change] of [
    'add .',
    'mv content/a.md content/b.md',
    'mv content/b.md content/c.md',
    'add --chmod=+x .',
  ].entries()) {
    await git('git', change.split(' '));
    await git({
      env: { GIT_COMMITTER_DATE: `2026-01-0${day + 1}T10:00:00Z` },
    })`git -c user.name=Test -c user.email=test@localhost commit -m Change`;
  }
  const { dates, renames } = readGitHistory(root, 'content');
  expect(dates.get('content/c.md')).toEqual(new Date('2026-01-04T10:00:00Z'));
  expect(Object.fromEntries(renames)).toEqual({
    'content/a.md': 'content/c.md',
    'content/b.md': 'content/c.md',
  });
});
