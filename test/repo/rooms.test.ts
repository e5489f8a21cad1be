// The boundary check has to be able to fail: each rule is shown one planted violation.
import { copyFile, symlink } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { scratchFolder } from '../support/scratch.ts';

const root = resolve(import.meta.dirname, '../..');
const rooms = ['host', 'runner', 'cluster', 'lab', 'ops', 'src', 'starlight', 'scripts', 'test'];

interface Cruise {
  readonly summary: {
    readonly totalCruised: number;
    readonly violations: readonly {
      readonly rule: { readonly name: string };
      readonly from: string;
    }[];
  };
}

async function cruise(folder: string, folders: readonly string[]): Promise<Cruise['summary']> {
  const { stdout } = await execa({ cwd: folder, preferLocal: true, localDir: root, reject: false })(
    'depcruise',
    [
      '--config',
      join(root, 'scripts/config/dependency-cruiser.config.mjs'),
      '--output-type',
      'json',
      ...folders,
    ],
  );
  return (JSON.parse(stdout) as Cruise).summary;
}

/** A small project with the same config, one legal import, and `files` on top. */
async function plant(files: Readonly<Record<string, string>>): Promise<string> {
  const folder = await scratchFolder({
    'runner/index.ts': `export * from './model/step.ts';\n`,
    'runner/model/step.ts': 'export const step = 1;\n',
    'runner/model/schemas/step.ts': 'export const schema = 1;\n',
    'runner/judge/judge.ts': `import { step } from '../model/step.ts';\nexport const judge = step;\n`,
    'runner/shell/session.ts': 'export const session = 1;\n',
    'runner/cli/main.ts': 'export const main = 1;\n',
    'cluster/contract.ts': 'export const contract = 1;\n',
    'cluster/start.ts': 'export const node = 1;\n',
    'ops/main.ts': `import { contract } from '../cluster/contract.ts';\nexport const main = contract;\n`,
    'src/page.ts': `import { step } from '../runner/index.ts';\nexport const page = step;\n`,
    'cluster/node/groups.ts': 'export const groups = 1;\n',
    'cluster/http/server.ts': 'export const server = 1;\n',
    'lab/index.ts': `export * from './machine.ts';\n`,
    'host/rank.ts': 'export const rank = 1;\n',
    'lab/machine.ts': 'export const machine = 1;\n',
    'ops/testbed/index.ts': importing('../../lab/index.ts'),
    'ops/testbed/record.ts': 'export const record = 1;\n',
    'ops/commands/health/action.ts': 'export const health = 1;\n',
    'starlight/page.ts': importing('../runner/index.ts'),
    'scripts/start.ts': 'export const start = 1;\n',
    'test/support.ts': 'export const support = 1;\n',
    ...files,
  });
  await copyFile(join(root, 'tsconfig.json'), join(folder, 'tsconfig.json'));
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'));
  return folder;
}

const importing = (path: string): string =>
  `import * as it from '${path}';\nexport const used = it;\n`;

/** Each stands in a file of the rule's name in that folder. */
const violations: readonly (readonly [rule: string, folder: string, text: string])[] = [
  ['runner-imports-no-other-folder', 'runner/model', importing('../../cluster/contract.ts')],
  ['cluster-imports-no-other-folder', 'cluster', importing('../ops/main.ts')],
  ['ops-uses-the-contract-only', 'ops', importing('../runner/index.ts')],
  ['cluster-has-one-entry-point', 'ops', importing('../cluster/start.ts')],
  ['lab-imports-no-other-folder', 'lab', importing('../cluster/contract.ts')],
  ['host-imports-only-the-masker', 'host', importing('../lab/index.ts')],
  ['host-has-one-entry-point', 'ops', importing('../host/rank.ts')],
  ['lab-has-one-entry-point', 'ops/testbed', importing('../../lab/machine.ts')],
  ['testbed-has-one-entry-point', 'ops/commands/cluster', importing('../../testbed/record.ts')],
  ['ops-client-imports-downwards', 'ops/client', importing('../commands/health/action.ts')],
  ['ops-commands-stand-alone', 'ops/commands/api', importing('../health/action.ts')],
  ['test-machinery-loads-late', 'ops/commands/api', importing('../../testbed/index.ts')],
  ['plugin-uses-the-runner-only', 'starlight', importing('../src/page.ts')],
  ['plugin-has-one-entry-point', 'src', importing('../starlight/page.ts')],
  ['scripts-import-no-tests', 'scripts', importing('../test/support.ts')],
  ['runner-has-one-entry-point', 'src', importing('../runner/model/step.ts')],
  ['site-uses-the-runner-entry-point-only', 'src', importing('../cluster/contract.ts')],
  ['no-import-of-scripts-or-tests', 'ops', importing('../test/support.ts')],
  ['runner-shell-imports-downwards', 'runner/shell', importing('../judge/judge.ts')],
  ['runner-servers-imports-downwards', 'runner/servers', importing('../cli/main.ts')],
  ['runner-arguments-are-read-in-cli', 'runner/authoring', importing('commander')],
  ['runner-phase-judge-stands-alone', 'runner/judge', importing('../shell/session.ts')],
  ['runner-replay-runs-in-a-browser', 'runner/incident/log', importing('../../shell/session.ts')],
  ['runner-model-imports-nothing', 'runner/model', importing('node:fs')],
  ['runner-model-loads-no-schema', 'runner/model', importing('./schemas/step.ts')],
  ['cluster-part-swim-stands-alone', 'cluster/swim', importing('../start.ts')],
  ['cluster-rpc-knows-no-node', 'cluster/rpc', importing('../node/groups.ts')],
  ['cluster-node-knows-no-http', 'cluster/node', importing('../http/server.ts')],
  ['cluster-cores-do-no-io', 'cluster/wal', importing('node:fs')],
  ['no-cycles', 'runner/model', importing('./other.ts')],
];

describe('the boundary check', () => {
  test('finds no violation in the project, and is not blind', async () => {
    const summary = await cruise(root, rooms);
    expect(summary.violations).toEqual([]);
    expect(summary.totalCruised).toBeGreaterThan(50);
  }, 60_000);

  test('accepts the small legal project that the violations are planted in', async () => {
    const summary = await cruise(await plant({}), rooms);
    expect(summary.violations).toEqual([]);
  }, 60_000);

  test('names each file that breaks a rule, with the rule', async () => {
    const planted = violations.map(([rule, folder, text]) => [`${folder}/${rule}.ts`, text]);
    const folder = await plant({
      'runner/model/other.ts': importing('./no-cycles.ts'),
      ...Object.fromEntries(planted),
    });
    const summary = await cruise(folder, rooms);
    const found = summary.violations.map(({ rule, from }) => `${rule.name} ${from}`);
    const wanted = violations.map(([rule, folder]) => `${rule} ${folder}/${rule}.ts`);
    expect(found).toEqual(expect.arrayContaining(wanted));
  }, 60_000);
});

test('what serves any system does not name Engram', async () => {
  const filesWith = async (...folders: string[]) => {
    const args = ['grep', '--untracked', '--ignore-case', '--files-with-matches', 'engram'];
    const { stdout } = await execa({ cwd: root, lines: true, reject: false })('git', [
      ...args,
      '--',
      ...folders,
    ]);
    return stdout;
  };
  expect(await filesWith('ops')).toContain('ops/main.ts');
  expect(await filesWith('host', 'runner', 'lab', 'starlight')).toEqual([]);
});
