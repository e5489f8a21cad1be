// Files that people save for `engram` and `engram-ops`, in the wrong encoding.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { freePort } from '../../scripts/processes/free-port.ts';
import { scratchFolder } from '../support/scratch.ts';
import { root } from './support/ops.ts';

const text = '# café\n\n';

describe.each([
  ['Latin-1', Buffer.from(text, 'latin1')],
  ['UTF-16', Buffer.from(`\uFEFF${text}`, 'utf16le')],
  ['big-endian UTF-16', Buffer.from(text, 'utf16le').swap16()],
])('a file in %s', (_, bytes) => {
  test.each([
    'engram config check --config $F',
    'engram key list --file $F',
    'XDG_CONFIG_HOME=$PWD engram-ops config show',
    'engram-ops api POST /spaces --body @$F',
    'ENGRAM_API_KEY_FILE=$F engram-ops api GET /spaces',
    'engram-ops history verify $F',
    'engram-ops config set CLUSTER_NODES - <$F',
  ])('is refused in `%s`', async (command) => {
    const cwd = await scratchFolder();
    const file = join(cwd, 'engram-ops.env');
    await writeFile(file, bytes, { mode: 0o600 });
    const env = {
      F: file,
      PATH: `${root}/ops/bin:${process.env['PATH']}`,
      CLUSTER_NODES: `127.0.0.1:${await freePort()}`,
      ENGRAM_OPS_HOME: cwd,
    };
    const { exitCode, all } = await execa('sh', ['-c', command], {
      cwd,
      env,
      all: true,
      reject: false,
    });
    expect(all).toContain('the file is not UTF-8; save it as UTF-8');
    expect([1, 2]).toContain(exitCode);
  });
});
