// `undo` on a scratch folder that stands for a host, with a revert as release aa9f77ea has stored it.
import { chmodSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { undoRevert } from '../../host/commands/undo.ts';
import type { Fleet } from '../../host/shell/call.ts';
import { needs } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

const id = 'db-3fa91c';
const kept = `store/db/reverts/${id}`;

/** The revert has written `a.conf` and then `b 1.conf`, which the undo therefore restores first. */
async function createHost() {
  const folder = await scratchFolder({
    'a.conf': 'port = 1\nname = a\n',
    'b 1.conf': 'good\nmiddle\n',
    [`${kept}/about`]: `${id}\ta.conf\trestart needed\tport\n`,
    [`${kept}/10001.before`]: 'port = 9\nname = a\nlimit = 0\n',
    [`${kept}/10001.after`]: 'port = 1\nname = a\n',
    [`${kept}/10002.before`]: 'bad\nmiddle\n',
    [`${kept}/10002.after`]: 'good\nmiddle\n',
    [`${kept}/10002.merged`]: '<<<<<<< what a refused undo has left\n',
  });
  const locate = (name: string) => join(folder, name);
  const write = (name: string, text: string) => writeFileSync(locate(name), text, 'latin1');
  write(`${kept}/10001.undo`, `restore_file ${folder}/a.conf\n`);
  write(`${kept}/10002.undo`, `restore_file '${folder}/b 1.conf'\n`);
  const undo = (afterEachCall = () => {}) => {
    const run: Fleet['run'] = async (_host, _command, script) => {
      const input = String(script).replace(
        'STORE=/var/lib/runbook-changes',
        `STORE=${folder}/store`,
      );
      const { exitCode, stdout, stderr } = await execa('sh', {
        input,
        reject: false,
        stripFinalNewline: false,
      });
      afterEachCall();
      return { code: exitCode ?? null, out: stdout, err: stderr };
    };
    return undoRevert({ unit: 'db', hosts: ['db-a'], run }, id, 'db-a');
  };
  return { locate, write, undo, read: (name: string) => readFileSync(locate(name), 'latin1') };
}

describe('an undo', needs('Linux', process.platform === 'linux'), () => {
  test('keeps later edits, their bytes and the mode, and can be repeated', async () => {
    const { locate, read, write, undo } = await createHost();
    write('b 1.conf', 'good\nmiddle\n# caf\xe9\n');
    chmodSync(locate('b 1.conf'), 0o640);
    expect((await undo()).json).toMatchObject({ changed: true, restart_needed: true });
    expect((await undo()).json).toMatchObject({ changed: false });
    expect(read('a.conf')).toBe('port = 9\nname = a\nlimit = 0\n');
    expect(read('b 1.conf')).toBe('bad\nmiddle\n# caf\xe9\n');
    expect(statSync(locate('b 1.conf')).mode & 0o777).toBe(0o640);
  });

  test('removes a file that the revert has created', async () => {
    const { locate, read, undo } = await createHost();
    rmSync(locate(`${kept}/10001.before`));
    await undo();
    expect(() => read('a.conf')).toThrow('ENOENT');
  });

  test.each([
    ['a line has changed again', 'port = 2\nname = a\n'],
    ['a new line stands where an old one would return', 'port = 1\nname = a\nlimit = 5\n'],
    ['a file has been emptied', ''],
  ])('changes no file if %s', async (_, text) => {
    const { read, write, undo } = await createHost();
    write('a.conf', text);
    await expect(undo()).rejects.toThrow(/^on db-a, the same lines of \S+a\.conf have changed/);
    expect([read('a.conf'), read('b 1.conf')]).toEqual([text, 'good\nmiddle\n']);
  });

  test('changes no file if one is edited while it merges', async () => {
    const { read, write, undo } = await createHost();
    await expect(undo(() => write('a.conf', 'new\n'))).rejects.toThrow('somebody else just now');
    expect([read('a.conf'), read('b 1.conf')]).toEqual(['new\n', 'good\nmiddle\n']);
  });

  test('changes no file if a link has changed again', async () => {
    const { locate, read, write, undo } = await createHost();
    write(`${kept}/10001.undo`, `set_link ${locate('a.conf')} new old\n`);
    await expect(undo()).rejects.toThrow('is no longer a link');
    expect(read('b 1.conf')).toBe('good\nmiddle\n');
  });
});
