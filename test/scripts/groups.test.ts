// `npm run check` may leave out a test only if nothing that it depends on has changed.
import { globSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaSync } from 'execa';
import { expect, test } from 'vitest';
import { listTestFiles } from '../../scripts/test/files.ts';
import { parts } from '../../scripts/test/full/parts.ts';
import { groups, readByNoOther } from '../../scripts/test/groups.ts';
import {
  groupOf,
  inputsByGroup,
  isTestFile,
  matchesAny,
  type Tree,
  testKeys,
} from '../../scripts/test/keys.ts';
import { isQuick, quickTests, slowUnitTests } from '../../scripts/test/quick.ts';
import { countVitest } from '../../scripts/test/vitest.ts';
import { needsCheckout } from '../support/needs.ts';

const table = { groups, readByNoOther };
const some = {
  runner: 'test/runner/parse/a.test.ts',
  otherOfRunner: 'test/runner/cli/b.process.test.ts',
  cluster: 'test/cluster/wal/a.test.ts',
  published: 'test/site/published/a.e2e.ts',
  sample: 'test/site/sample/a.e2e.ts',
  repository: 'test/repo/a.test.ts',
};

function dueAfterEditOf(path: string): string[] {
  const keysOf = (tree: Tree) => testKeys(tree, table, []);
  const tree = new Map(Object.values(some).map((file) => [file, 'old']));
  const before = keysOf(tree);
  const after = keysOf(new Map([...tree, [path, 'new']]));
  return Object.entries(some).flatMap(([name, file]) =>
    before.get(file) === after.get(file) ? [] : name,
  );
}

test.each([
  [some.runner, ['runner', 'repository']],
  ['cluster/wal/log.ts', ['cluster', 'published', 'repository']],
  ['content/operations/new.md', ['published', 'repository']],
  ['starlight/styles/site.css', ['published', 'sample', 'repository']],
  ['CHANGELOG.md', ['repository']],
  ['package-lock.json', Object.keys(some)],
  ['test/support/scratch.ts', Object.keys(some)],
  ['a-new-folder/file', Object.keys(some)],
  ['cluster/.hidden', Object.keys(some)],
])('an edit of %s runs %j', (path, due) => {
  expect(dueAfterEditOf(path)).toEqual(due);
});

test('the full run has each test file in one part, and every scenario', async () => {
  const ids = (await Promise.all(parts.map((part) => part.list()))).flat();
  expect(ids.filter(isTestFile).sort()).toEqual(
    listTestFiles().filter((file) => !file.startsWith('test/scenarios/')),
  );
  expect(new Set(ids.filter((id) => id.endsWith('.md')))).toEqual(
    new Set(globSync('content/_scenarios/*/*.md')),
  );
});

test('`npm test` names only files that exist, and has tests of every part', () => {
  const files = listTestFiles();
  for (const pattern of [...quickTests, ...slowUnitTests])
    expect(
      files.filter((file) => matchesAny(file, [pattern])),
      pattern,
    ).toHaveLength(pattern.split(',').length);
  expect(files.filter(isQuick).map((file) => file.split('/')[1])).toEqual(
    expect.arrayContaining(['cluster', 'content', 'deployments', 'lab', 'ops', 'runner', 'site']),
  );
});

test(
  'everything that a test imports, however indirectly, is an input of its group',
  needsCheckout,
  () => {
    const paths = execaSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
      lines: true,
    }).stdout;
    const missing = [...inputsByGroup(paths, groups, readByNoOther)].flatMap(([group, inputs]) => {
      const reached = new Set(paths.filter((p) => isTestFile(p) && groupOf(p, groups) === group));
      for (const file of reached) {
        const imports = readFileSync(file, 'utf8').matchAll(
          /^(?:import|export|}) .*'(\.[^']+)';$/gm,
        );
        for (const [, path = ''] of imports)
          if (paths.includes(join(dirname(file), path))) reached.add(join(dirname(file), path));
      }
      const known = new Set(inputs);
      return [...reached].flatMap((p) =>
        isTestFile(p) || known.has(p) ? [] : `${group.name}: ${p}`,
      );
    });
    expect(missing).toEqual([]);
  },
);

test('a file is remembered only if all its tests ran and passed, and nothing went wrong outside', () => {
  const file = (name: string, ...tests: object[]) => ({
    name,
    status: 'passed',
    message: '',
    assertionResults: tests.map((t) => ({ fullName: '', status: '', failureMessages: [], ...t })),
  });
  const good = file('good', { status: 'passed' }, { status: 'skipped', tags: ['full'] });
  const others = [
    file('failed', { status: 'passed' }, { status: 'failed' }),
    file('without hosts', { status: 'skipped', meta: { lacks: 'machines' } }),
    file('interrupted', { status: 'pending' }),
  ];
  const remembered = (testResults: (typeof good)[], exitCode: number) => [
    ...(countVitest(testResults, exitCode, false).passedFiles ?? []),
  ];
  expect(remembered([good, ...others], 1)).toEqual([['good', 1]]);
  expect(remembered([good], 1)).toEqual([]);
});
