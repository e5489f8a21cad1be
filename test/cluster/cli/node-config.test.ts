import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadNodeConfig } from '../../../cluster/cli/node-config.ts';
import { scratchFolder } from '../../support/scratch.ts';

async function configWith(text: string): Promise<string> {
  const path = join(await scratchFolder(), 'engram.toml');
  await writeFile(path, `[cluster]\nnode_id = "node-1"\n${text}`);
  return path;
}

test('a data directory that nobody names is refused, with the line that names it', async () => {
  await expect(loadNodeConfig(await configWith(''), {})).rejects.toMatchObject({
    message: 'The configuration does not give the data directory of `node-1`.',
    hint: expect.stringContaining('data_root = "/var/lib/engram/data"'),
  });
});

test.each([
  ['the configuration', '[persistence]\ndata_root = "/data"\n', {}, '/data'],
  ['a variable', '', { ENGRAM_DATA_DIR: '/data' }, '/data'],
  ['the unit', '', { STATE_DIRECTORY: '/var/lib/engram' }, '/var/lib/engram/data'],
  [
    'the configuration before the unit',
    '[persistence]\ndata_root = "/data"\n',
    { STATE_DIRECTORY: '/var/lib/engram' },
    '/data',
  ],
])('%s may name it', async (_, text, env, folder) => {
  expect((await loadNodeConfig(await configWith(text), env)).dataRoot).toBe(folder);
});
