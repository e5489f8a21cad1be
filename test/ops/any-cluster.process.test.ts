// Commands about a cluster that nobody here keeps: someone names one of its nodes, as on an operator's host.
import { mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createOps, type Ops } from './support/ops.ts';

let keeper: Ops;
let operator: Ops;
let settings = '';

beforeAll(async () => {
  keeper = await createOps();
  const up = ['cluster', 'up', '--hosts', 'loopback', '--profile', 'fast', '--json'];
  const { nodes } = await keeper.json<{ nodes: { url: string }[] }>(up);
  settings = join(keeper.home, '..', `${keeper.home.split('/').at(-1)}-settings`);
  // This operator has the API only.
  await mkdir(settings);
  await writeFile(join(settings, 'ssh'), '#!/bin/sh\nexit 255\n', { mode: 0o755 });
  const PATH = `${settings}:${process.env['PATH']}`;
  operator = await createOps({ XDG_CONFIG_HOME: settings, PATH });
  const set = ['config', 'set', 'CLUSTER_NODES', nodes[1]?.url ?? ''];
  expect(await operator.run(set)).toMatchObject({ code: 0 });
});
afterAll(async () => {
  await operator.shell('rm -r "$XDG_CONFIG_HOME"');
  await operator.dispose();
  await keeper.dispose();
});

test('one node is enough to ask and to order things of all', async () => {
  const health = await operator.run(['health']);
  expect(health.code, health.out + health.err).toBe(0);
  expect(health.out).toContain('3 healthy');
  expect(await operator.json(['spaces', 'create', 'notes', '--json'])).toMatchObject({
    spaces: [{ id: 'notes' }],
  });
  expect(await operator.json(['node', 'drain', 'node-3', '--json'])).toMatchObject({
    state: 'drained',
  });
  expect((await operator.run(['node', 'undrain', 'node-3'])).code).toBe(0);
  const asked = ['convergence', 'wait', '--within', '20s', '--json'];
  expect(await operator.json(asked)).toMatchObject({ converged: true });
});

test('its nodes are words for a loop', async () => {
  const list = async (...words: string[]) => await operator.run(['node', 'list', ...words]);
  expect(await list()).toMatchObject({ code: 0, out: 'node-1\nnode-2\nnode-3\n' });
  expect((await list('--alive', '--except', 'node-2')).out).toBe('node-1\nnode-3\n');
  expect(await list('--down')).toMatchObject({ code: 1, out: '' });
});

test('writes reach it, and are looked up on all its nodes', async () => {
  const history = join(operator.home, 'writes.jsonl');
  const load = ['--space', 'notes', '--rate', '20', '--for', '500ms', '--history', history];
  expect((await operator.run(['load', 'write', ...load])).code).toBe(0);
  expect(await operator.json(['history', 'verify', history, '--json'])).toMatchObject({
    lost: 0,
    nodes: ['node-1', 'node-2', 'node-3'],
  });
  await operator.shell(`rm '${history}'`);
});

test('any request can be made, and one that is refused says why and ends with 1', async () => {
  expect(await operator.json(['api', 'GET', '/cluster/members'])).toHaveProperty('members');
  const body = ['--body', '{"id": "more-notes"}'];
  expect(await operator.json(['api', 'POST', '/spaces', ...body])).toMatchObject({
    id: 'more-notes',
  });
  const one = ['api', 'GET', '/health/alive', '--node', 'node-3'];
  expect((await operator.run(one)).code).toBe(0);
  expect(await operator.run(['api', 'GET', '/nothing'])).toMatchObject({
    code: 1,
    out: expect.stringContaining('RESOURCE_NOT_FOUND'),
    err: expect.stringContaining('answered 404'),
  });
});

test('what is set is shown with where it stands; keys are hidden, and nobody else may read them', async () => {
  const key = 'engram_key_0123456789abcdef0123456789';
  expect((await operator.run(['config', 'set', 'ENGRAM_API_KEY', '-'], `${key}\n`)).code).toBe(0);
  const file = join(settings, 'engram-ops.env');
  expect(await readFile(file, 'utf8')).toContain(`ENGRAM_API_KEY=${key}\n`);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  const { out } = await operator.run(['config', 'show']);
  expect(out).toContain(file);
  expect(out).not.toContain(key);
  expect((await operator.run(['config', 'unset', 'ENGRAM_API_KEY'])).code).toBe(0);
});

test('a cluster of which no named node answers is one sentence with a way out', async () => {
  expect(await operator.run(['convergence', 'status', '--nodes', '127.0.0.1:1'])).toMatchObject({
    code: 3,
    err: expect.stringMatching(/None of the named nodes .*\n.*connection refused\nhint: /),
  });
});
