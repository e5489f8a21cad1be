// What the npm package has, and says, without building it. `installed.process.test.ts` installs it.
import { existsSync, readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scriptPath } from '../../lab/index.ts';
import { mainProgram } from '../../ops/location.ts';
import { programs } from '../../ops/testbed/state/layout.ts';
import { needsCheckout } from '../support/needs.ts';

const root = resolve(import.meta.dirname, '../..');
const facts = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as {
  readonly engines: { readonly node: string };
  readonly bin: Readonly<Record<string, string>>;
  readonly [key: string]: unknown;
};

async function packedFiles(): Promise<readonly string[]> {
  const { stdout } = await execa(
    'npm',
    ['pack', '--dry-run', '--json', '--ignore-scripts', '--offline'],
    { cwd: root },
  );
  const [packed] = JSON.parse(stdout) as [{ files: { path: string }[] }];
  return packed.files.map(({ path }) => path);
}

test('whoever installs the package gets no other with it', () => {
  expect(facts['dependencies']).toBeUndefined();
  expect(facts['optionalDependencies']).toBeUndefined();
  const peers = Object.keys(facts['peerDependencies'] ?? {});
  expect(facts['peerDependenciesMeta']).toEqual(
    Object.fromEntries(peers.map((name) => [name, { optional: true }])),
  );
});

test('npm installs the package beside any release of Astro and Starlight', () => {
  expect(new Set(Object.values(facts['peerDependencies'] ?? {}))).toEqual(new Set(['*']));
});

test('npm has nothing to run, and to ask about, where the package is installed', () => {
  const scripts = facts['scripts'] as Readonly<Record<string, string>>;
  for (const name of ['preinstall', 'install', 'postinstall', 'prepare'])
    expect(scripts).not.toHaveProperty(name);
});

test('the package has the files that its programs look for, and no sources', async () => {
  const files = await packedFiles();
  expect(relative(root, mainProgram)).toBe('ops/main.ts');
  for (const path of [
    ...Object.values(programs),
    scriptPath('boot.sh'),
    scriptPath('host.sh', 'namespaces'),
  ].map((absolute) => relative(root, absolute)))
    expect(files.filter((file) => file === path || file.startsWith(`${path}/`))).not.toEqual([]);
  for (const path of ['LICENSE', 'README.md', ...Object.values(facts.bin)])
    expect(files).toContain(path);
  expect(files.filter((file) => /^(test|src|scripts)\/|(?<!\.d)\.ts$/.test(file))).toEqual([]);
});

test(
  'npm packs no links, so there are none among the files of the programs',
  needsCheckout,
  async () => {
    const { stdout } = await execa('git', ['ls-files', '--stage', 'ops', 'runner'], { cwd: root });
    expect(stdout.split('\n').filter((line) => line.startsWith('120000'))).toEqual([]);
  },
);

test('all pages that ask for a Node ask for the same one', () => {
  const oldest = facts.engines.node.replace('>=', '');
  const listAsked = (page: string) => {
    const text = readFileSync(join(root, page), 'utf8');
    return [...new Set(text.match(/(?<=Node )\d+(?:\.\d+)?/g))];
  };
  for (const page of ['README.md', 'runner/README.md', 'content/guides/write-a-runbook.md'])
    expect([page, ...listAsked(page)]).toEqual([page, oldest]);
  expect(existsSync(join(root, 'LICENSE'))).toBe(true);
});
