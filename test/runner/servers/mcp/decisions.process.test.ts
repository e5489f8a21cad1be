// An assistant is told where a decision leads, and needs the same approvals there.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';
import { effectsIn } from '../../incident/guide/live-pages.ts';
import { routedFiles, scenario } from '../../incident/guide/routed-pages.ts';
import { approve, connect } from './assistant.ts';

const full = { tags: ['full'] };

async function begin(state: string, ...args: readonly string[]) {
  const files = { ...routedFiles(state), 'docs/_scenarios/stopped.md': scenario };
  const folder = await scratchFolder(files);
  const assistant = await connect(folder, args);
  const page = await assistant.start('down', { labels: { node: 'db-a' } });
  return { folder, assistant, page, diagnosis: await page.run('diagnose') };
}

test('an answer names the row and the next step, which needs approval on another page too', async () => {
  const { folder, assistant, page, diagnosis } = await begin('full on sdb');
  expect(diagnosis.data).toMatchObject({
    row: { when: '`full on <DISK word>`', action: 'Free space' },
    next: 'start',
    next_step: { page: 'docs/disk.md', when_named: 'needs approval' },
  });
  expect(await approve(folder, await page.run('start'))).toMatch(/docs\/disk\.md[\s\S]*DISK=sdb/);
  expect((await page.run('start')).data).toMatchObject({ outcome: 'pass', next: 'diagnose' });
  expect(effectsIn(folder)).toBe('free sdb\n');
  expect((await assistant.call('find_runbooks')).text).not.toContain('_scenarios');
});

test('the policy refuses a step of another page', full, async () => {
  const { page } = await begin('full on sdb', '--target', 'frozen');
  expect((await page.run('start')).data).toEqual({
    state: 'refused',
    reason:
      "The policy of target `frozen` refuses the mutating step `start`; `mutating: 'confirm'` in that policy lets it run",
  });
});

test('an error and a request for approval have their reasons in the data too', async () => {
  const { page } = await begin('full on sdb');
  expect((await page.run('other')).data).toEqual({
    state: 'error',
    reason: 'Unexpected step `other`: the next step is `start`',
  });
  expect((await page.run('start')).data).toMatchObject({ reason: 'This step may change `local`.' });
});

test('only a person can say that a step by hand is done', full, async () => {
  const { folder, page } = await begin('no power');
  const asked = await page.run('power-on');
  expect(asked.data).toMatchObject({ by_hand: 'touch executed; switch on db-a.' });
  expect((await page.run('power-on')).data).toMatchObject({ state: 'needs-approval' });
  expect(await approve(folder, asked)).toContain('when it is done');
  writeFileSync(join(folder, 'state'), 'on fire\n');
  expect((await page.run('power-on')).data).toMatchObject({ outcome: 'pass', next: 'diagnose' });
  expect((await page.run('diagnose')).data).toMatchObject({
    next: null,
    ended: { kind: 'escalation', step: 'diagnose' },
  });
});
