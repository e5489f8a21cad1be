// On a live system, what a step has started outlives the run; what only serves the run does not.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { signalProcess } from '../../../runner/shell/process-group.ts';
import { expectGone, isRunning, isWritten, readPid } from '../../support/processes.ts';
import { startSshServer } from '../../support/ssh-server.ts';
import { openTerminal } from '../../support/terminal.ts';
import { fence, livePage } from './live-page.ts';
import { cliEnvironment, main, node, page, startCli } from './run-cli.ts';

/** Writes to the output of its step all the time, and answers when it is asked. Ends with its folder. */
const service = `sh -c 'echo $$ >service && while [ -e service ]; do echo out; echo error >&2; [ -e asked ] && echo yes >>answers; sleep 0.02; done'`;
const start = (how = `nohup ${service} &`): string =>
  fence('bash risk=mutating', `${how}\nuntil [ -s service ]; do sleep 0.02; done`);
const hangs = (attributes = ''): string =>
  fence(`bash ${attributes}`, "sh -c 'echo $$ >hanging && exec sleep 60'");

async function expectServing(folder: string): Promise<void> {
  const pid = readPid(join(folder, 'service'));
  onTestFinished(() => void signalProcess(pid, 'SIGKILL'));
  writeFileSync(join(folder, 'asked'), '');
  await expect.poll(() => isWritten(join(folder, 'answers')) || !isRunning(pid)).toBe(true);
  expect(isRunning(pid)).toBe(true);
}

describe.each(['here', 'there'])('on the target `%s`', (target) => {
  test.each([`nohup ${service} &`, `${service} & disown`, `setsid ${service} &`, `(${service} &)`])(
    'a service stays after the run, however it was started (%#)',
    async (how) => {
      const { runbook, folder } = await livePage(`## Steps\n\n${start(how)}`);
      expect(await runbook(`run a.md --target ${target}`)).toMatchObject({ exitCode: 0 });
      await expectServing(folder);
    },
  );

  test('a step that is stopped at its limit ends, and the service of an earlier one stays', async () => {
    const { runbook, folder } = await livePage(`## Steps\n\n${start()}${hangs('timeout=2s')}`);
    expect(await runbook(`run a.md --target ${target}`)).toMatchObject({ exitCode: 1 });
    await expectGone(readPid(join(folder, 'hanging')));
    await expectServing(folder);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)(
    'the same holds after %s, and another run',
    async (signal) => {
      const { runbook, folder } = await livePage(`## Steps\n\n${start()}${hangs()}`);
      const run = startCli(folder, ['run', 'a.md', '--target', target]);
      await expect.poll(() => isWritten(join(folder, 'hanging'))).toBe(true);
      run.kill(signal);
      await run;
      await expectGone(readPid(join(folder, 'hanging')));
      writeFileSync(join(folder, 'b.md'), page(fence('bash', 'true')));
      await runbook('run b.md');
      await expectServing(folder);
    },
  );

  test('a run that begins while the step of a killed one is still being ended leaves its service', async () => {
    const stubborn = fence('bash', `sh -c 'trap "" TERM; echo $$ >hanging && exec sleep 60'`);
    const { runbook, folder } = await livePage(`## Steps\n\n${start()}${stubborn}`, '', {
      'b.md': page(fence('bash', 'true')),
    });
    await runbook('run b.md');
    const run = startCli(folder, ['run', 'a.md', '--target', target]);
    await expect.poll(() => isWritten(join(folder, 'hanging'))).toBe(true);
    run.kill('SIGKILL');
    await run;
    await runbook('run b.md');
    await expectGone(readPid(join(folder, 'hanging')));
    await expectServing(folder);
  });

  test('a background step ends with the run', async () => {
    const loop = (name: string): string =>
      `echo $BASHPID >${name}; echo up; while [ -e ${name} ]; do sleep 0.1; done`;
    const body = [
      '## Steps\n\n',
      fence('bash background', loop('tunnel')) + fence('text expect', 'up'),
      start(),
    ].join('');
    const { runbook, folder } = await livePage(body);
    expect(await runbook(`run a.md --target ${target}`)).toMatchObject({ exitCode: 0 });
    await expectGone(readPid(join(folder, 'tunnel')));
    await expectServing(folder);
  });
});

test('a service stays behind ssh, and the run does not wait for it', async () => {
  const server = await startSshServer();
  onTestFinished(() => server.stop());
  const enter = fence('bash', 'cd "$HERE"');
  const { runbook, folder } = await livePage(`## Steps\n\n${enter}${start()}`);
  const env = { HERE: folder, RUNBOOK_LOCKS: folder };
  const far = { policy: 'open', shell: server.prefix.join(' '), env };
  const rules = { 'check/sleep': 'off', 'check/unverified-change': 'off' };
  const config = JSON.stringify({ template: [], local: true, rules, targets: { far } });
  writeFileSync(join(folder, 'runbook.config.mjs'), `export const config = ${config};`);
  expect(await runbook('run a.md --target far')).toMatchObject({ exitCode: 0 });
  await expectServing(folder);
});

test('a service stays after `guide`, also without a target', async () => {
  const { folder } = await livePage(`## Steps\n\n${start()}`);
  const guide = openTerminal([node, main, 'guide', 'a.md'], {
    cwd: folder,
    env: { ...cliEnvironment, NO_COLOR: '1' },
  });
  await guide.waitFor('›');
  guide.type('y\r');
  expect(await guide.exit).toBe(0);
  await expectServing(folder);
});

test('without a target the run is a test, which leaves nothing behind', async () => {
  const { runbook, folder } = await livePage(`## Steps\n\n${start()}`);
  expect(await runbook('run a.md')).toMatchObject({ exitCode: 0 });
  await expectGone(readPid(join(folder, 'service')));
});
