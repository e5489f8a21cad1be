// `init` uses the package manager of the project.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { readIfThere, runCli } from './run-cli.ts';

test.for([
  ['package-lock.json', '{}', 'npm ci', 'npm install'],
  ['pnpm-lock.yaml', '', 'pnpm install --frozen-lockfile', 'pnpm add'],
  ['package.json', '{"packageManager": "pnpm@10.0.0"}', 'pnpm-lock.yaml', 'pnpm add'],
  ['yarn.lock', '# yarn lockfile v1', 'yarn install --frozen-lockfile', 'yarn add'],
  ['yarn.lock', '__metadata:', 'yarn install --immutable', 'yarn add'],
] as const)('beside %s with %j, the workflow has `%s`', async ([file, text, install, add]) => {
  const cwd = await scratchFolder({ [file]: text });
  expect((await runCli(cwd, ['init', '--lab', '--site', '--ci', 'github'])).stdout).toContain(add);
  const workflow = readIfThere(join(cwd, '.github/workflows/runbooks.yml')) ?? '';
  expect(workflow).toContain(install);
  expect(/npm ci|package-lock/.test(workflow)).toBe(file === 'package-lock.json');
});

test.for([
  ['package-lock.json', 'npm ci'],
  ['pnpm-lock.yaml', 'npx --yes corepack@0.36.0 pnpm install --frozen-lockfile'],
  ['yarn.lock', 'npx --yes corepack@0.36.0 yarn install --frozen-lockfile'],
] as const)("beside %s, the receiver's image runs `%s`", async ([file, install]) => {
  const cwd = await scratchFolder({ [file]: '' });
  await runCli(cwd, ['init', '--kubernetes']);
  expect(readIfThere(join(cwd, 'receiver/Containerfile'))).toContain(`\nRUN ${install}\n`);
});
