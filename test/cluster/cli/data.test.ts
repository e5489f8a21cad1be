import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runData } from '../../../cluster/cli/data/show.ts';
import { createSystemDisk } from '../../../cluster/io/system-disk.ts';
import { newIdentity, writeIdentity } from '../../../cluster/node/disk/identity.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { parseCommand } from './command-line.ts';

async function look(folder: string, ...words: string[]) {
  const env = { ENGRAM_DATA_DIR: folder, ENGRAM_CONFIG: '/nowhere/engram.toml' };
  const work = parseCommand('data', words, env);
  if (work.kind !== 'data') throw new Error(JSON.stringify(work));
  return await runData(work, { env, wallMs: 0 });
}

test('a folder that is not there, or has nothing in it, is empty', async () => {
  const folder = await scratchFolder();
  for (const path of [folder, join(folder, 'data')])
    expect(await look(path, '--require-empty')).toEqual({ ok: true, text: `${path}: empty\n` });
});

test('data is reported with the node that owns it, and is a failure where there should be none', async () => {
  const folder = join(await scratchFolder(), 'data');
  await mkdir(folder);
  await writeIdentity(createSystemDisk(), folder, newIdentity('node-7'));
  expect(await look(folder)).toEqual({ ok: true, text: `${folder}: data of node-7\n` });
  const refused = await look(folder, '--require-empty');
  expect(refused.ok).toBe(false);
  expect(refused.text).toContain(`sudo mv ${folder} ${folder}.old`);
  expect(JSON.parse((await look(folder, '--json')).text)).toEqual({
    ...{ data_root: folder, empty: false, node_id: 'node-7', cluster_id: null, running: false },
  });
});

test('files that no node made are data, too', async () => {
  const folder = await scratchFolder();
  await writeFile(join(folder, 'notes'), '');
  expect((await look(folder, '--require-empty')).ok).toBe(false);
});

test('a folder with a damaged identity is a failure, still has its path, and is not empty', async () => {
  const folder = await scratchFolder();
  await writeFile(join(folder, 'node.json'), '');
  expect(JSON.parse((await look(folder, '--json')).text)).toMatchObject({
    ...{ data_root: folder, empty: false, node_id: null },
  });
  expect(await look(folder)).toEqual({ ok: false, text: expect.stringContaining('is damaged') });
  expect((await look(folder, '--require-empty')).ok).toBe(false);
});

test.skipIf(process.getuid?.() === 0)('what cannot be looked into is not empty', async () => {
  const folder = join(await scratchFolder(), 'data');
  await mkdir(folder);
  await chmod(folder, 0);
  await expect(look(folder)).rejects.toThrow('Cannot read');
  await chmod(folder, 0o700);
});
