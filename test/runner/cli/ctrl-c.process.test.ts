// One Ctrl-C lets the program of a step end as it would in a terminal, and a second one kills it.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { effect, fence, livePage } from './live-page.ts';
import { readIfThere, startCli } from './run-cli.ts';

/** On SIGINT, it works until the file `go` exists, and then exits with 0. */
const deploy = `trap 'echo asked >>effects; until [ -e go ]; do sleep 0.1; done; echo saved >>effects; exit 0' INT
echo begun >>effects
while :; do sleep 0.1; done`;

describe.each([
  ['a test', []],
  ['a live run', ['--target', 'here']],
  ['a run behind a prefix', ['--target', 'there']],
])('in %s', (_, args) => {
  async function interrupt(attributes = '') {
    const step = fence(`bash risk=mutating ${attributes}`, 'bash deploy\necho next >>effects');
    const body = `## Steps\n\n${step}## Teardown\n\n${effect('teardown')}`;
    const { folder, effects } = await livePage(body, '', { deploy });
    const runner = startCli(folder, ['run', 'a.md', ...args], {
      stderr: { file: join(folder, 'seen') },
    });
    onTestFinished(() => void runner.kill('SIGKILL'));
    await expect.poll(effects).toEqual(['begun']);
    runner.kill('SIGINT');
    const isWaiting = () => readIfThere(join(folder, 'seen'))?.includes('Press Ctrl-C again');
    await expect.poll(isWaiting).toBe(true);
    return { folder, effects, runner };
  }

  test('a program gets SIGINT and the time that it needs, and no further command runs', async () => {
    const { folder, effects, runner } = await interrupt();
    await writeFile(join(folder, 'go'), '');
    expect((await runner).exitCode).toBe(130);
    expect(effects()).toEqual(['begun', 'asked', 'saved', 'teardown']);
  });

  test('a second Ctrl-C kills it, and Teardown still runs', async () => {
    const { effects, runner } = await interrupt();
    runner.kill('SIGINT');
    expect((await runner).exitCode).toBe(130);
    expect(effects()).toEqual(['begun', 'asked', 'teardown']);
  });

  test("the step's time limit ends the wait", async () => {
    const { effects, runner } = await interrupt('timeout=6s');
    expect((await runner).exitCode).toBe(130);
    expect(effects()).toEqual(['begun', 'asked', 'teardown']);
  });
});
