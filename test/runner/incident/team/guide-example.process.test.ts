// The manual's example leads from an alert to a passing scenario.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { realPrograms } from '../../../promises/one-rule/programs.ts';
import { Person } from '../../../promises/one-rule/terminal-ways.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { runCli } from '../../cli/run-cli.ts';
import { journalPath } from '../guide/guide-page.ts';

const guide = readFileSync('content/guides/learn-from-an-incident.md', 'utf8');

function readBlock(info: string): string {
  const block = new RegExp(`^(\`{3,})\\w+ (?:title=")?${RegExp.escape(info)}"?\\n(.*?)^\\1$`, 'ms');
  return block.exec(guide)?.[2] ?? expect.unreachable(`The guide has no block ${info}`);
}

test('the commands of an incident become a remedy whose scenario passes', async () => {
  const folder = await scratchFolder({ 'orders.state': 'paused\n' });
  const write = (path: string, text = readBlock(path)) => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  };
  const page = 'docs/queue-stuck.md';
  for (const path of ['runbook.config.mjs', page]) write(path);
  const args = /runbook (guide .*)/.exec(guide)?.[1]?.split(' ') ?? [];
  const alice = new Person(realPrograms.start(folder, args, 'alice'));
  const prompt = /› \S*$/;
  await alice.wait(prompt);
  for (const line of ['', ...readBlock('answers').trimEnd().split('\n'), ''])
    await alice.after(() => alice.program.type(line), /\n.*› \S*$/);
  expect(alice.program.screen()).toContain(`runbook import ${journalPath(folder)} --to drafts`);

  await runCli(folder, ['import', journalPath(folder), '--to', 'drafts']);
  const [draft = ''] = readdirSync(join(folder, 'drafts'));
  expect(readFileSync(join(folder, 'drafts', draft), 'utf8')).toContain(
    readBlock('part of the draft'),
  );

  write(
    page,
    readBlock(page).replace(/^\| If it reports.*/ms, () => readBlock(`end of ${page}`)),
  );
  for (const path of ['docs/_fixtures/folder.md', 'docs/_scenarios/paused-queue.md']) write(path);
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'docs']);
  expect([exitCode, stdout], stderr).toEqual([0, expect.stringContaining('start-queue')]);
});
