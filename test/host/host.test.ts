// The shell functions for hosts, on a scratch folder.
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { operatorScript, recorderScript } from '../../host/shell/scripts.precomputed.ts';
import { needs } from '../support/needs.ts';

async function runInFolder(script: string): Promise<string> {
  const input = `${recorderScript}\n${operatorScript}
STORE=$(mktemp -d) && cd "$STORE" || exit; trap 'rm -r "$STORE"' EXIT
seq 5 >file; write="write_file ./file $(sum_file file) - - $(seq 2 5 | base64)"
${script}`;
  return (await execa('sh', { input })).stdout.replaceAll('\n', ' ');
}

describe('on a host', needs('Linux', process.platform === 'linux'), () => {
  test('a revert can be undone, and the undo repeated', async () => {
    const script = `(revert_change a b "$write" 'restore_file ./file'); cat file; (undo_change a); (undo_change a); cat file`;
    expect(await runInFolder(script)).toBe('2 3 4 5 a\tb 1 2 3 4 5');
  });

  test('a lost file gets its mode back, in a folder that others can enter', async () => {
    const write = 'write_file ./new/file none $(id -u):$(id -g) 640 $(echo a | base64)';
    const script = `(revert_change a b "${write}" true); stat -c %a new new/file; ls -A new`;
    expect(await runInFolder(script)).toBe('755 640 file');
  });

  test('a step that fails undoes those before it', async () => {
    expect(
      await runInFolder(
        `(revert_change a b "$write" 'restore_file ./file' false true) || cat file`,
      ),
    ).toBe('1 2 3 4 5');
  });

  test('a file that has changed since it was read is left alone', async () => {
    expect(await runInFolder(`echo new >file; (revert_change a b "$write" true) || cat file`)).toBe(
      'new',
    );
  });

  test('a restart loop replaces its own records', async () => {
    const script = `now=$(date +%s); add() { mkdir -p records/$1; echo x >records/$1/facts; prune_records; }
add 1000000000000-planned; add 1000000000001-start
for n in $(seq 101 120); do add $now$n-start; done; list_records | cut -c 11-13`;
    expect(await runInFolder(script)).toBe('000 001 101 102 103 104 105 120');
  });
});
