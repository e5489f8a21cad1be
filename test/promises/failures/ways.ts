// For each command of `runbook`, a use of it on a page that cannot go on. Each resolves to what the user gets to see.
import { expect, onTestFinished } from 'vitest';
import { cliEnvironment, main, node, startCli } from '../../runner/cli/run-cli.ts';
import { connect } from '../../runner/servers/mcp/assistant.ts';
import { awaitReceiver, startChat } from '../../support/chat.ts';
import { openTerminal } from '../../support/terminal.ts';

const page = 'docs/page.md';
const here = ['--target', 'here'];

/** Resolves to the output of a command that must not exit with 0. */
async function callRed(folder, ...args) {
  const { exitCode, all } = await startCli(folder, args, { all: true, input: '' });
  expect([1, 3, 4], all).toContain(exitCode);
  return all;
}

export const ways = {
  run: (folder) => callRed(folder, 'run', page),
  'run --target': (folder) => callRed(folder, 'run', page, ...here),
  'run --alert': (folder) => callRed(folder, 'run', '--alert', 'alert.json', ...here),
  update: (folder) => callRed(folder, 'update', page),
  vacuity: (folder) => callRed(folder, 'vacuity', page),
  async merge(folder) {
    await callRed(folder, 'run', page, '--shard', '1/1', '--report', 'part.json');
    return callRed(folder, 'merge', 'part.json');
  },
  async watch(folder) {
    const watch = startCli(folder, ['watch', page]);
    onTestFinished(() => void watch.kill());
    let shown = '';
    watch.stdout.on('data', (text) => {
      shown += text;
    });
    await expect.poll(() => shown).toMatch(/watching/i);
    expect(shown).not.toMatch(/\b1 passed.*\n.*watching/i);
    return shown;
  },
  async guide(folder) {
    const argv = [node, main, 'guide', page, ...here, '--yes-read-only'];
    const terminal = openTerminal(argv, { cwd: folder, env: { ...cliEnvironment, NO_COLOR: '1' } });
    await Promise.race([terminal.waitFor('› '), terminal.exit]);
    terminal.type('q\r');
    expect(await terminal.exit).not.toBe(0);
    return terminal.shown();
  },
  async mcp(folder) {
    const run = await (await connect(folder, here)).start('page');
    const { text } = await run.run('look');
    expect((await run.run('change')).isError).toBe(true);
    return text;
  },
  async receive(folder) {
    const chat = await startChat();
    const args = ['receive', '--listen', '0', '--post-to', chat.url, ...here];
    const receiver = await awaitReceiver(startCli(folder, args));
    await receiver.notify([{ status: 'firing', labels: { alertname: 'Jam' } }]);
    await chat.waitFor('Jam');
    await receiver.stop();
    return chat.texts.join('\n');
  },
};

/** These need a scenario, whose Cause is what fails. */
export const scenarioWays = {
  run: (folder) => callRed(folder, 'run', page),
  train: (folder) => callRed(folder, 'train', 'Jam'),
  drill: (folder) => callRed(folder, 'drill'),
};

/** These execute no step. */
export const otherCommands = [
  ...['init', 'explain', 'list', 'check', 'import', 'completion', 'plan'],
  ...['journal', 'record', 'judge', 'lsp', 'approve'],
];
