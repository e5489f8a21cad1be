// The journals of a team add up to the figures of each page.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { addUpJournals } from '../../../../runner/incident/live/journal/figures.ts';
import type { Entry } from '../../../../runner/incident/log/entries.ts';
import type { Journal } from '../../../../runner/incident/log/journal.ts';
import { runCli } from '../../cli/run-cli.ts';
import { step } from '../guide/live-pages.ts';
import { findHandOver, live, openTeam } from './team.ts';

test('a run that two people have counts once, with its end and its steps', async () => {
  const rows =
    '| If it reports | Then |\n| --- | --- |\n| `fine` | Done |\n| `stuck` | Stop: call them |\n';
  const team = await openTeam(
    step('plan risk=read-only', 'echo ok', 'ok') +
      step('look risk=read-only', 'cat "$EFFECTS"') +
      rows,
  );
  const { alice, bob, carol } = team.folders;
  const command = findHandOver(await team.use('alice', ['guide', ...live], '', '', 'q'));
  writeFileSync(team.effectsFile, 'fine\n');
  await team.use('bob', command, '');
  writeFileSync(team.effectsFile, 'stuck\n');
  await team.use('carol', ['guide', ...live], 's', 'No time', '', '!echo hello', '');

  const { stdout } = await runCli(alice, ['journal', alice, bob, carol, '--json']);
  expect(JSON.parse(stdout).pages).toMatchObject([
    {
      page: 'a.md',
      runs: 2,
      ends: { resolved: 1, escalated: 1, quit: 0 },
      escalationRate: 0.5,
      statedMs: 300_000,
      typedCommands: 1,
      failedSteps: [{ step: 'look', runs: 1 }],
      skippedSteps: [{ step: 'plan', runs: 1 }],
    },
  ]);
  writeFileSync(join(bob, 'other.jsonl'), '{}\n');
  expect(await runCli(bob, ['journal', '.'])).toEqual({
    exitCode: 3,
    stderr: expect.stringContaining('other.jsonl'),
    stdout: expect.stringMatching(/a\.md {2}1 run\n.*1 resolved.*the page says 5/s),
  });
});

test('the time to resolve is the median of the resolved runs, and leaves out practice', () => {
  const at = (minutes: number) => new Date(minutes * 60_000).toISOString();
  const run = (
    pid: number,
    minutes: number,
    how: 'completed' | 'quit',
    practice?: true,
  ): Journal => {
    const witness = { who: 'alice', host: 'a', pid, processStartedAt: '', sha256: '' };
    const entries: Entry[] = [{ kind: 'close', at: at(minutes), how }];
    return {
      start: {
        kind: 'start',
        format: 2,
        at: at(0),
        file: 'a.md',
        title: 'A',
        target: 't',
        steps: {},
        witness,
        practice,
      },
      entries,
    };
  };
  const runs = [
    run(1, 2, 'completed'),
    run(2, 4, 'completed'),
    run(3, 30, 'completed'),
    run(4, 90, 'quit'),
    run(5, 500, 'completed', true),
  ];
  expect(addUpJournals(runs, () => undefined).total).toMatchObject({
    runs: 4,
    timeToResolveMs: 240_000,
    longestMs: 5_400_000,
  });
});

test('a resume in which nothing runs does not make a run longer', async () => {
  const team = await openTeam(step('look risk=read-only', 'true'));
  const addUp = async () =>
    (await runCli(team.folders.alice, ['journal', '.runbook/journal', '--json'])).stdout;
  await team.use('alice', ['guide', ...live], 'q');
  const before = JSON.parse(await addUp());
  await team.use('alice', ['guide', ...live, '--resume'], 'q');
  expect(JSON.parse(await addUp())).toEqual(before);
});
