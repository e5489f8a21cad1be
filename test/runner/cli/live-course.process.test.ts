// A target is not a fixture: only the main path runs there, once, and no change below a check that did not hold.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { check, effect, fence, livePage } from './live-page.ts';
import { readIfThere } from './run-cli.ts';

const steps = `## Steps\n\n${effect('upgrade')}${check('verify', 'done')}`;

describe('on a target', () => {
  test.each(['## Rollback', '## Roll back', '## ROLLBACK procedure', '### Rollback (if needed)'])(
    '%s runs only when it is asked for, and then alone',
    async (heading) => {
      const { runbook } = await livePage(`${steps}${heading}\n\n${effect('undo')}`);
      expect(await runbook('run a.md --target here')).toMatchObject({
        effects: ['upgrade'],
        stderr: expect.stringContaining('`--rollback` runs it'),
      });
      expect(await runbook('run a.md --target here --rollback')).toMatchObject({
        exitCode: 0,
        effects: ['upgrade', 'undo'],
      });
    },
  );

  test('a step that rolls back a release is not the Rollback of its page', async () => {
    const heading =
      '<!-- runbook ignore check/unclear-rollback: the release is bad -->\n### Roll back the release';
    const { runbook } = await livePage(`${steps}${heading}\n\n${effect('undo')}`);
    expect((await runbook('run a.md --target here')).effects).toEqual(['upgrade', 'undo']);
    expect(await runbook('run a.md --target here --rollback')).toMatchObject({
      exitCode: 2,
      effects: ['upgrade', 'undo'],
    });
  });

  test.each([
    ['was never reached', check('guard', 'no', 'yes') + fence('bash', 'WORK=$(mktemp -d)')],
    ['failed before it set it', fence('bash', 'false && WORK=$(mktemp -d)')],
  ])('Teardown spares an exported folder if the step that makes one %s', async (_, body) => {
    const tidy = fence('bash risk=mutating', 'rm -rf "$WORK"');
    const { runbook, folder } = await livePage(`## Steps\n\n${body}## Teardown\n\n${tidy}`, '', {
      'mine/ca.key': 'key',
    });
    const { stdout } = await runbook('run a.md --target here', { WORK: join(folder, 'mine') });
    expect(existsSync(join(folder, 'mine/ca.key'))).toBe(true);
    expect(stdout).toContain('has not set `WORK`');
  });

  test('a change does not take from the environment what a step that is left out would set', async () => {
    const change = fence('bash name=remove risk=mutating', 'echo "remove $WORK" >>effects');
    const { runbook } = await livePage(
      `## Steps\n\n${change}## Rollback\n\n${fence('bash', 'WORK=x')}`,
    );
    expect(await runbook('run a.md --target here', { WORK: 'mine' })).toMatchObject({
      exitCode: 2,
      effects: [],
      stderr: expect.stringContaining('`--param WORK=VALUE`'),
    });
    expect((await runbook('run a.md --target here --param WORK=it')).effects).toEqual([
      'remove it',
    ]);
  });

  test('`within=` does not repeat a recognised change', async () => {
    const change = fence('bash within=2s every=10ms', 'echo once >>effects; rm /no/such/file');
    const { runbook } = await livePage(`## Steps\n\n${change}`);
    expect(await runbook('run a.md --target here')).toMatchObject({
      exitCode: 1,
      effects: ['once'],
    });
  });
});

describe('`--retry` outside a fixture', () => {
  test.each(['', ' --target there'])('does not repeat a change%s', async (target) => {
    const { runbook } = await livePage(`## Steps\n\n${effect('pay')}${check('verify', 'a', 'b')}`);
    expect(await runbook(`run a.md --retry 2${target}`)).toMatchObject({
      exitCode: 1,
      effects: ['pay'],
    });
  });

  test('repeats a run that stopped above its first change', async () => {
    const guard = fence('bash risk=read-only', 'echo look >>effects; test "$(wc -l <effects)" = 2');
    const { runbook } = await livePage(`## Steps\n\n${guard}${effect('pay')}`);
    expect(await runbook('run a.md --retry 2 --target there')).toMatchObject({
      exitCode: 0,
      effects: ['look', 'look', 'pay'],
    });
  });
});

describe('below a check that did not hold', () => {
  const guarded = (change: string, expected = 'replica'): string =>
    `## Steps\n\n${check('guard', 'primary', expected)}${change}${check('verify', 'done')}`;

  test.each(['', ' --dry-run', ' --check', ' --target there'])(
    '`update%s` makes no change, and keeps the guard as it is',
    async (options) => {
      const { runbook, folder, text } = await livePage(guarded(effect('wipe', 'risk=destructive')));
      expect(await runbook(`update a.md${options}`)).toMatchObject({
        exitCode: 1,
        effects: [],
        stdout: expect.stringContaining('`--step guard`'),
      });
      expect(readIfThere(join(folder, 'a.md'))).toBe(text);
    },
  );

  test('`update` makes no change after a condition that needs a decision', async () => {
    const body = `## Steps\n\n${check('guard', '7', '<integer below 5>')}${effect('wipe')}`;
    const { runbook } = await livePage(body);
    expect(await runbook('update a.md')).toMatchObject({ exitCode: 1, effects: [] });
  });

  test('`update --step` takes the new output of the guard', async () => {
    const { runbook, folder } = await livePage(guarded(effect('wipe')));
    expect(await runbook('update a.md --step guard')).toMatchObject({ exitCode: 0, effects: [] });
    expect(readIfThere(join(folder, 'a.md'))).not.toContain('replica');
  });

  test.each([
    ['a recognised change', fence('bash', 'echo ran >>effects; rm -f /no/such/file'), ''],
    ['an unclassed step under a wary policy', effect('ran', ''), ' --target wary --confirm wary'],
  ])('`--keep-going` does not run %s', async (_, change, options) => {
    const { runbook } = await livePage(guarded(change));
    expect(await runbook(`run a.md --keep-going${options}`)).toMatchObject({
      exitCode: 1,
      effects: [],
    });
  });

  test('no change runs after a background step has failed', async () => {
    const tunnel = 'echo $BASHPID >pid; echo up; until [ -e cut ]; do sleep 0.02; done; exit 1';
    const body = [
      fence('bash background', tunnel) + fence('text expect', 'up'),
      fence('bash risk=read-only within=20s every=20ms', 'touch cut; ! kill -0 "$(cat pid)"'),
      effect('change'),
    ].join('');
    const { runbook } = await livePage(`## Steps\n\n${body}`);
    expect(await runbook('run a.md --target there')).toMatchObject({ exitCode: 1, effects: [] });
  });
});

describe('`--alert`', () => {
  const facts = `  alerts: [NodeDown]\n  parameters:\n    NODE: { description: From the alert., example: a, label: instance, default: node-1 }\n`;
  const restart = `## Steps\n\n${fence('bash risk=mutating', 'echo "$NODE" >>effects')}`;
  const withAlerts = (...labels: object[]) =>
    livePage(restart, facts, {
      'alert.json': JSON.stringify({ alerts: labels.map((each) => ({ labels: each })) }),
    });
  const run = 'run a.md --target here --alert alert.json';

  test.each([
    [{ instance: 'node-8' }, '`node-7`, `node-8`'],
    [{}, '`node-7`, none'],
  ])('is refused if a second alert has the labels %j', async (second, named) => {
    const { runbook } = await withAlerts({ instance: 'node-7' }, second);
    expect(await runbook(run)).toMatchObject({
      exitCode: 2,
      effects: [],
      stderr: expect.stringContaining(named),
    });
    expect((await runbook(`${run} --param NODE=node-7`)).effects).toEqual(['node-7']);
  });

  test('says that a default stands in for a label, and that the alert is another page’s', async () => {
    const { runbook } = await withAlerts({ alertname: 'DiskFull' });
    const { stderr } = await runbook(run);
    expect(stderr).toContain('no label `instance`, so `NODE` has its default, `node-1`');
    expect(stderr).toContain('not for the alert `DiskFull`');
  });

  test('is refused if its one alert is resolved', async () => {
    const alert = JSON.stringify({ status: 'resolved', labels: { instance: 'node-7' } });
    const { runbook } = await livePage(restart, facts, { 'alert.json': alert });
    expect(await runbook(run)).toMatchObject({ exitCode: 2, effects: [] });
  });
});
