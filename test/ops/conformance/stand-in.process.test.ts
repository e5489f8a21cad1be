// `conformance` on a test cluster with API keys.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Summary } from '../../../ops/commands/conformance/summary.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { createOps, type Ops, root } from '../support/ops.ts';

let ops: Ops;
beforeAll(async () => {
  ops = await createOps();
  await ops.json(['cluster', 'up', '--nodes', '1', '--keys', '--profile', 'fast', '--json']);
});
afterAll(() => ops.dispose());

const tried = ({ operations }: Summary) =>
  operations.filter(({ state }) => state === 'ok').map(({ name }) => name);

async function conformance(...words: string[]): Promise<Summary> {
  const { code, out, err } = await ops.run(['conformance', '--json', ...words]);
  const summary: Summary = JSON.parse(out);
  const { operations, metrics, commands, alerts, pages } = summary;
  const all = [...operations, ...metrics, ...commands, ...alerts, ...pages];
  expect(all.filter(({ state }) => !['ok', 'present', 'works'].includes(state))).toEqual([]);
  expect(code, err).toBe(0);
  return summary;
}

test('the test cluster has everything, and is changed only with consent', async () => {
  expect(tried(await conformance())).not.toContain('POST /api/v1/memories/remember');
  expect(await ops.json(['api', 'GET', '/cluster/spaces'])).toMatchObject({ spaces: [] });
  expect(await ops.json(['backup', 'list', '--json'])).toEqual([]);
  expect(tried(await conformance('--allow', 'mutating'))).toEqual(
    expect.arrayContaining([
      'POST /api/v1/memories/remember',
      'GET /api/v1/memories/:id',
      'DELETE /api/v1/memories/:id',
      'GET /api/v1/cluster/backup/snapshot/:id/status',
    ]),
  );
  expect(await ops.json(['api', 'GET', '/memories?space=conformance'])).toMatchObject({ count: 0 });
});

test('it can be repeated, and without a key it judges nothing missing', {
  tags: 'full',
}, async () => {
  await conformance('--allow', 'mutating');
  const { server } = await conformance('--allow', 'mutating');
  const { code, out } = await ops.run([
    ...['cluster', 'exec', '--', 'env', '-u', 'ENGRAM_CLUSTER', '-u', 'ENGRAM_API_KEY'],
    ...['engram-ops', 'conformance', '--nodes', server],
  ]);
  expect(out).not.toMatch(/^(missing|wrong shape|broken) /m);
  expect(out).toContain('set ENGRAM_API_KEY');
  expect(code).toBe(3);
});

const listTried = ({ errors }: Summary): string[] =>
  errors.filter(({ detail }) => !detail.startsWith('not tried')).map(({ state }) => state);

test('the errors that doctor relies on count as seen only when the program has printed them', async () => {
  expect(listTried(await conformance())).toEqual([]);
  const summary = await conformance('--program', join(root, 'ops/bin/engram'));
  expect(listTried(summary)).toEqual(['ok', 'ok', 'ok', 'ok']);
});

test('a program that words an error differently, or misses the fault, differs from the contract', async () => {
  const program = join(await scratchFolder(), 'other server');
  const script = `#!/bin/sh\n! grep -q secret_file "$4" || { echo 'engram: bad secret' >&2; exit 1; }\n`;
  await writeFile(program, script, { mode: 0o755 });
  const { code, out } = await ops.run(['conformance', '--json', '--program', program]);
  expect(listTried(JSON.parse(out))).toEqual(['wrong-shape', 'wrong-shape', 'missing', 'missing']);
  expect(code).toBe(1);
});

test('a program that does not run is not judged', async () => {
  const program = join(await scratchFolder(), 'absent');
  expect(await ops.run(['conformance', '--program', program])).toMatchObject({
    code: 3,
    err: expect.stringContaining('ENOENT'),
  });
});
