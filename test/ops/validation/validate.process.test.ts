// `validate` on clusters of processes. The page "Declare a cluster ready" runs all its faults on Debian machines.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { reportSchema } from '../../../ops/validation/report.ts';
import { explain, stateOf } from '../../../ops/validation/verdict.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { createOps, needsNamespaces, root, type Up } from '../support/ops.ts';

async function start(options: readonly string[], env = {}) {
  const folder = await scratchFolder();
  const ops = await createOps(env);
  onTestFinished(() => ops.dispose());
  const up = await ops.json<Up>(['cluster', 'up', ...options, '--json']);
  const words = (line: string) => ['validate', ...line.split(' '), '--out', folder];
  const report = async () =>
    reportSchema.parse(JSON.parse(await readFile(join(folder, 'report.json'), 'utf8')));
  const item = async (wanted: string) => {
    const found = (await report()).items.find(({ id }) => id === wanted);
    return found && `${stateOf(found)} ${explain(found)}`.trim();
  };
  return { ops, up, folder, words, report, item, validate: (line: string) => ops.run(words(line)) };
}

test('a cluster that is named by its address is not changed without consent, and its faults are found', async () => {
  const { ops, up, folder, words, item, validate } = await start(['--nodes', '1']);
  const asRealCluster = (line: string) =>
    ops.run([
      'cluster',
      'exec',
      '--',
      'env',
      '-u',
      'ENGRAM_CLUSTER',
      `CLUSTER_NODES=${up.nodes[0]?.url}`,
      'engram-ops',
      ...words(line),
    ]);
  expect((await asRealCluster('--plan')).out).toContain(
    'add: --allow mutating --allow destructive',
  );
  expect(await asRealCluster('--allow mutating')).toMatchObject({
    code: 2,
    err: expect.stringContaining('--allow destructive'),
  });
  expect(await readdir(folder)).toEqual([]);
  expect(await asRealCluster('--only safe-writes,seeds,certificates')).toMatchObject({
    code: 1,
    out: expect.stringContaining('note: This is a test cluster'),
  });
  expect(await item('safe-writes')).toContain('failed Nodes that require no API key: node-1');
  expect(await item('seeds')).toContain('failed');
  expect(await item('certificates')).toBe('not-checked The nodes do not use TLS');
  expect((await validate('sign --by ops')).code).toBe(1);
});

test('an interrupted validation removes its fault, continues where it was, and can be signed', {
  tags: 'full',
}, async () => {
  const { ops, folder, words, report, item, validate } = await start(['--keys']);
  const faults = async () => (await ops.run(['fault', 'list'])).out;
  const running = ops.start(words('--only seeds,clean-split --fault-for 20s'));
  await expect.poll(faults, { interval: 500 }).toContain('partition');
  expect((await validate('--only seeds')).err).toContain('Another validation is running');
  running.kill('SIGINT');
  expect((await running.done).code).toBe(130);
  expect(await faults()).toBe('No fault is active\n');
  expect(await item('clean-split')).toBe('not-checked Has not run yet');

  const others = (await report()).items
    .map(({ id }) => id)
    .filter((id) => !['seeds', 'clean-split'].includes(id));
  expect((await validate(`answer waived ${others.join(' ')} --by ops --note test`)).code).toBe(0);
  const { code, out, err } = await validate('--fault-for 1s');
  expect(code, out + err).toBe(0);
  expect(out.match(/^passed +\S+/gm)).toEqual(['passed        clean-split']);
  expect((await validate('sign --by ops')).code).toBe(0);
  expect(await readFile(join(folder, 'report.html'), 'utf8')).toContain('Signed by <b>ops</b>');
});

test('a primary that acknowledges writes on its own fails the validation', {
  tags: 'full',
}, async () => {
  const { item, validate } = await start([], {
    ENGRAM_BIN: join(root, 'test/ops/proof/hasty-engram'),
  });
  const { code, out, err } = await validate('--only conflicting-writes --fault-for 6s');
  expect(code, out + err).toBe(1);
  expect(await item('conflicting-writes')).toContain('Writes acknowledged by the old primary');
});

test('monitoring, backup and operations pass on a sound cluster', {
  ...needsNamespaces,
  tags: 'full',
  timeout: 300_000,
}, async () => {
  const { validate } = await start(
    '--keys --monitoring --spare 1 --version 0.2.0 --spaces 6'.split(' '),
  );
  const { code, out, err } = await validate(
    '--only monitoring,backup,add-node,remove-node,rolling-upgrade --fault-for 1s --spare node-4 --upgrade-to 0.3.0 --backup-destination file:///mnt/backups',
  );
  expect(code, out + err).toBe(0);
  expect(out.match(/^passed/gm)).toHaveLength(7);
});
