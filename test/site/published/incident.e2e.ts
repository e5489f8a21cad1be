// The page of an alert as a person uses it in an incident: the link fills in the values, and what was done is kept.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@playwright/test';
import { execa } from 'execa';
import { expectNoViolation } from '../support/axe.ts';
import { Operator } from '../support/operator.ts';
import { paste } from '../support/paste.ts';
import { project } from '../support/project.ts';

const page = '/operations/cluster-management/unplanned-node-failure/';
const command = '#step-diagnose .is-command';

const alertLink = '/operations/runbooks/engram-node-down?node=';
const findings = '/operations/distributed-troubleshooting/fix-a-finding/';

test('the node of the alert stands in every command that needs it, seen and copied', async ({
  page: reader,
}) => {
  await reader.goto('/operations/runbooks/engram-node-down?node=node-2');
  await reader.waitForURL(`${page}?node=node-2`);
  await expect(reader.locator('#step-diagnose').getByLabel(/\bNODE\b/)).toHaveValue('node-2');
  await expect(reader.locator(`${command} .value-line`)).toHaveText('export NODE=node-2');
  await reader.locator(`${command} .copy button`).click();
  expect(await reader.evaluate(() => navigator.clipboard.readText())).toMatch(
    /^export NODE=node-2\n/,
  );
});

test('a value typed by hand is taken if it can be one', async ({ page: reader }) => {
  await reader.goto(page);
  await reader
    .locator('#step-diagnose')
    .getByLabel(/\bNODE\b/)
    .fill('node-3');
  await expect(reader.locator(`${command} .value-line`)).toHaveText('export NODE=node-3');
  await reader
    .locator('#step-diagnose')
    .getByLabel(/\bNODE\b/)
    .fill('node 3; reboot');
  await expect(reader.locator('.value-line')).toHaveCount(0);
});

test('a link whose label is refused says why, and shows nothing of the incident before', async ({
  page: reader,
}) => {
  await reader.goto(`${page}?node=node-2`);
  await expect(await paste(reader, 'diagnose', 'service-stopped node-2 critical')).toContainText(
    'Somebody stopped or disabled the service. It did not crash.',
  );
  await reader.goto(`${page}?node=db_7`);
  const refusal = reader.locator('#step-diagnose .value:has([name=NODE]) .value-refused');
  await expect(refusal).toContainText('“db_7” was not filled in: it must look like db-a');
  await expect(reader.locator('#step-diagnose').getByLabel(/\bNODE\b/)).toHaveValue('');
  await expect(reader.locator('.value-line')).toHaveCount(0);
  await expect(reader.locator('.own-output samp')).toHaveCount(0);
  await reader
    .locator('#step-diagnose')
    .getByLabel(/\bNODE\b/)
    .fill('db-7');
  await expect(refusal).toBeHidden();
});

test('pasted output chooses the row and the node, and never leaves the browser', async ({
  page: reader,
}) => {
  await reader.goto(`${page}?node=db-a`);
  const sent: string[] = [];
  reader.on('request', (request) => sent.push(`${request.url()} ${request.postData()}`));
  const result = await paste(reader, 'diagnose', 'process-frozen  kv7.prod.example  critical');
  await expect(result).toContainText('is about kv7.prod.example, but your node is db-a');
  await result.getByRole('button', { name: 'Go on' }).click();
  await expect(reader.locator('.own-output mark')).toContainText('process-frozen');
  await expect(reader.locator('#step-diagnose .output-example')).toBeHidden();
  await expect(reader.locator('.decision [aria-current]')).toContainText('Restart the node');
  await expectNoViolation(reader);
  await result.getByRole('link', { name: 'Restart the node' }).click();
  await reader.reload();
  await expect(reader.locator('#step-restart-node .value-line')).toHaveText(
    'export NODE=kv7.prod.example',
  );
  expect(sent.join()).not.toContain('kv7');
  await reader.goto('/');
  await reader.goto(`${page}?node=db-a`);
  await expect(reader.locator('#step-restart-node .value-line')).toHaveText('export NODE=db-a');
});

test('text that is not the output is called that, and leads nowhere without a question', async ({
  page: reader,
}) => {
  const operator = new Operator(reader);
  await operator.open(`${alertLink}db-b`);
  const { command: copied } = await operator.copyNext();
  for (const [text, answer] of [
    [copied, 'This is the command, not its output'],
    ['ops@desk:~$ ', 'This has no output'],
    ['error: no settings', 'This reads like an error'],
  ] as const) {
    await expect(await paste(reader, 'diagnose', text)).toContainText(answer);
    await expect(operator.step).toHaveId('step-diagnose');
  }
  await expectNoViolation(reader);
  await reader.reload();
  await reader.getByRole('button', { name: 'Go on' }).click();
  await expect(operator.bar).toContainText('on the page “Investigate an unknown cause”');
});

test('a fix is folded until it is chosen or linked, and paper has all of them', async ({
  page: reader,
}) => {
  const operator = new Operator(reader);
  await operator.open(`${alertLink}db-b`);
  await expect(reader.locator('.step:visible')).toHaveCount(1);
  await expect(reader.locator('.fold:has(#let-it-start) summary').first()).toHaveText(
    'The node is replaying its log',
  );
  // The table lists the fixes, so their headings are not in sight.
  await expect(reader.locator('.fold.is-fix:visible')).toHaveCount(0);
  await operator.paste('service-stopped db-b');
  await expect(reader.locator('.step:visible')).toHaveCount(2);
  await reader.locator('starlight-toc').getByRole('link', { name: 'Let it start' }).click();
  await expect(reader.locator('#step-await-start')).toBeInViewport();
  await reader.emulateMedia({ media: 'print' });
  await expect(reader.locator('#step-mount-volume')).toBeVisible();
  await expect(reader.locator('.incident:visible, .answer:visible')).toHaveCount(0);
});

test('a row that leads to another page hands on its values', async ({ page: reader }) => {
  await reader.goto('/operations/distributed-troubleshooting/fix-a-finding/');
  await (await paste(reader, 'diagnose', 'service-stopped kv7 critical'))
    .locator('.next a')
    .click();
  await expect(reader.locator('#step-start-service .value-line')).toHaveText('export NODE=kv7');
  expect(reader.url()).not.toContain('kv7');
});

test('on a phone, a step far down has its fields when the reader gets there', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 600 });
  await page.goto('/operations/cluster-management/add-a-node/');
  const step = page.locator('#step-add-node');
  await expect(step.locator('.paste')).toBeAttached();
  await expect(step.locator('textarea')).toHaveCount(0);
  await step.scrollIntoViewIfNeeded();
  // The first step has this field, and a later one repeats it for a reader who turns to it.
  await step.getByRole('button', { name: 'Copy to clipboard' }).click();
  await step.getByLabel(/\bNODE\b/).fill('db-9');
  await expect(await paste(page, 'add-node', 'db-9 has 6 copies, primary of 2')).toContainText(
    'Next:',
  );
});

test('a clicked row asks for its node, and a second incident has nothing of the first', async ({
  page: reader,
  context,
}) => {
  const first = new Operator(reader);
  await first.open(`${alertLink}db-b`);
  await first.paste('service-stopped db-b');
  const second = new Operator(await context.newPage());
  await second.open(`${alertLink}db-c`);
  await second.page.getByRole('row', { name: 'process-frozen' }).getByRole('link').click();
  await second.page.keyboard.press('Enter');
  await expect(second.page.locator('.question')).toContainText('it is empty');
  await expectNoViolation(second.page);
  await second.page.keyboard.type('db-x\n');
  expect(await second.copyNext()).toEqual({
    id: 'restart-node',
    command: expect.stringMatching(/^export NODE=db-x\n/),
  });
  expect(await second.readLog()).not.toContain('db-b');
  expect((await first.copyNext()).command).toMatch(/^export NODE=db-b\n/);
});

test('a link in a new tab continues the incident, and both tabs write one log', async ({
  page: reader,
  context,
}) => {
  const [one, other] = [new Operator(reader), new Operator(await context.newPage())];
  await one.open(findings);
  await paste(reader, 'diagnose', 'service-stopped kv7 critical');
  await other.open((await one.bar.getByRole('link').getAttribute('href')) ?? '');
  await expect(other.page.locator('.alerts .alert:visible')).toHaveCount(0);
  await expect(other.page.locator('[data-after="start-service"]')).toContainText(
    'All findings and their fixes',
  );
  await other.paste('kv7 was asked to start\nkv7 restarted');
  await expect(one.bar).toContainText('Find the cause, again');
  expect(await one.readLog()).toMatch(
    /service-stopped kv7[\s\S]*NODE=kv7\n[\s\S]*\n {2}kv7 restarted\n/,
  );
});

test('a page that is opened by itself takes no value from an open incident, and offers to continue it', async ({
  page: reader,
}) => {
  const operator = new Operator(reader);
  await operator.open(`${alertLink}db-b`);
  await operator.open(findings);
  await expect(operator.bar).toBeHidden();
  await operator.open(`${alertLink}db-b`);
  await operator.copyNext();
  await operator.open('/operations/cluster-management/crash-loop/');
  await reader.locator('.lacks-value .copy button').first().click();
  expect(await operator.readClipboard()).toMatch(/^echo 'Nothing was run/);
  await expect(reader.locator('.step input:focus')).toHaveAttribute('name', 'NODE');
  await operator.bar.getByRole('button', { name: /Continue EngramNodeDown · db-b/ }).click();
  await expect(reader.locator('.value-line').first()).toHaveText('export NODE=db-b');
});

test('a link with a node and a remedy begins there', async ({ page: reader }) => {
  const operator = new Operator(reader);
  await operator.open(`${page}?NODE=db-b#restart-the-node`);
  expect((await operator.copyNext()).command).toMatch(/^export NODE=db-b\nengram-ops node restart/);
  await operator.paste('db-b was asked to start\ndb-b restarted');
  expect((await operator.copyNext()).id).toBe('diagnose');
});

test('in a repeated section, the next node does not look checked', async ({ page: reader }) => {
  const operator = new Operator(reader);
  await operator.open(
    '/operations/distributed-deployment/scale-to-n-nodes/?NEW_HOSTS=db-d+db-e+db-f',
  );
  const added = 'db-d is a member, and every node sees it alive';
  await expect(await paste(reader, 'add-node', added)).toContainText('as expected');
  await reader.getByRole('button', { name: 'Done: gate-health' }).dblclick();
  await expect(reader.locator('.loop-status').last()).toHaveText(
    'new 2 of 3 db-d done db-e now db-f',
  );
  await expect(reader.locator('#step-add-node .value-line')).toHaveText('export NEW=db-e');
  await expect(reader.locator('#step-add-node .pasted-result')).toBeEmpty();
  await expectNoViolation(reader);
});

for (const way of ['link', 'file']) {
  test(`a colleague continues from a ${way}, in which output stays text and has no secret`, async ({
    page: reader,
    context,
  }) => {
    const operator = new Operator(reader);
    await operator.open(`${alertLink}db-a`);
    await operator.paste('process-frozen kv7 <img src=x> password=hunter22');
    await operator.bar.getByText('Log', { exact: true }).click();
    await expectNoViolation(reader);
    const download = reader.waitForEvent('download');
    await reader.getByRole('button', { name: 'Save as a file' }).click();
    await reader.getByRole('button', { name: 'Copy a link' }).click();
    await expect(operator.bar).toContainText('Copied.');
    const [file, link] = [await (await download).path(), await operator.readClipboard()];
    await reader.evaluate(() => localStorage.clear());
    const colleague = new Operator(await context.newPage());
    await colleague.open(way === 'link' ? link : findings);
    if (way === 'file') await colleague.page.getByLabel('From a file').setInputFiles(file);
    await expect(colleague.step).toContainText('NODE=kv7');
    await expect(colleague.bar).toContainText('came with this link or file');
    expect(await colleague.readLog()).toContain('<img src=x> password=[masked]');
  });
}

for (const way of ['link', 'journal'])
  test(`a reader goes on where a run in a terminal has stopped, from its ${way}`, async ({
    page: reader,
    baseURL,
  }, info) => {
    const cwd = info.outputPath('terminal');
    mkdirSync(cwd, { recursive: true });
    const config = { path: ['.'], docs: baseURL, targets: { prod: {} } };
    writeFileSync(
      join(cwd, 'runbook.config.mjs'),
      `export const config = ${JSON.stringify(config)}`,
    );
    writeFileSync(join(cwd, 'engram-ops'), '#!/bin/sh\necho process-frozen kv7\n', { mode: 0o755 });
    const file = join(project, `content${page.slice(0, -1)}.md`);
    const { stderr } = await execa(
      join(project, 'runner/bin/runbook'),
      ['run', file, '--target', 'prod', '--param', 'NODE=db-a'],
      { cwd, reject: false, env: { RUNBOOK_LOCKS: cwd } },
    );
    const [, journal = ''] = /^Journal: (.+)$/m.exec(stderr) ?? [];
    const [, link = ''] = /^ {4}(http\S+)$/m.exec(stderr) ?? [];
    const operator = new Operator(reader);
    await operator.open(way === 'link' ? link : findings);
    if (way === 'journal') await reader.getByLabel('From a file').setInputFiles(join(cwd, journal));
    await expect(operator.step).toContainText('NODE=kv7');
    await expect(operator.step).toHaveId('step-restart-node');
    expect(await operator.readLog()).toContain('process-frozen kv7');
  });

test('a reader deletes a paste, and stays at the same step', async ({ page: reader }) => {
  const operator = new Operator(reader);
  const readStorage = () => reader.evaluate(() => JSON.stringify(localStorage));
  await operator.open(`${alertLink}db-a`);
  await operator.paste('process-frozen db-a\ncustomer Ada');
  const next = await operator.bar.locator('.incident-next').innerText();
  expect(await readStorage()).toContain('customer Ada');
  await reader.getByRole('button', { name: 'Delete this paste' }).click();
  await expect(reader.locator('.own-output samp')).toHaveCount(0);
  expect(await readStorage()).not.toContain('customer Ada');
  await expect(operator.bar.locator('.incident-next')).toHaveText(next);
});

test('a link that a chat has cut off says so', async ({ page: reader }) => {
  await reader.goto(`${page}#incident=eJyrVkrLL8pNLFGyMqwFAB`);
  await expect(new Operator(reader).bar).toContainText('The link is incomplete');
});

test('the first command needs neither the script nor the data of the incident, which stay small', async ({
  page: reader,
}) => {
  const sizes: number[] = [];
  await reader.route(/_runbooks\/|_astro\/start\./, async (route) => {
    sizes.push(gzipSync(await (await route.fetch()).body()).length);
    await route.abort();
  });
  await reader.goto(`${alertLink}db-b`);
  await expect(reader.getByText('The page cannot track your steps')).toBeVisible();
  await expect(reader.locator(`${command} .value-line`)).toHaveText('export NODE=db-b');
  await expect.poll(() => sizes.length).toBe(2);
  expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(230_000);
});

test('the row for another known cause asks for that cause, and leads to its fix', async ({
  page: reader,
}) => {
  await reader.goto(`${page}?node=db-a`);
  const operator = new Operator(reader);
  await operator.copyNext();
  await reader.getByRole('row', { name: 'another known cause' }).getByRole('link').click();
  await reader.getByLabel('Which cause does your output name?').selectOption('port-taken');
  await expectNoViolation(reader);
  await reader.getByRole('button', { name: 'Continue' }).click();
  await reader.locator('.question').getByLabel('NODE').fill('db-a');
  await reader.getByRole('button', { name: 'Continue' }).click();
  await reader.waitForURL(/crash-loop/);
  await expect(operator.bar).toContainText('Free the port');
});

test('the choice to finalize one upgrade is not remembered for the next', async ({
  page: reader,
  context,
}) => {
  const upgrade = '/operations/rolling-upgrades/rolling-upgrade/';
  await reader.goto(upgrade);
  await reader.getByRole('tab', { name: 'Now', exact: true }).click();
  await expect(reader.locator('#step-finalize')).toBeVisible();
  const later = await context.newPage();
  await later.goto(upgrade);
  await expect(later.getByRole('tab', { name: 'Not yet' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
});

test('the link that a diagnosis prints continues its incident, but not one about another node', async ({
  page: reader,
}) => {
  const operator = new Operator(reader);
  await operator.open(`${alertLink}db-b`);
  await operator.copyNext();
  await operator.open(`${page}?NODE=db-c#restart-the-node`);
  await expect(operator.bar.getByRole('button', { name: /^Continue/ })).toHaveCount(0);
  expect(await operator.readLog()).not.toContain('EngramNodeDown');
  await operator.open(`${page}?NODE=db-b#restart-the-node`);
  await expect(operator.step).toHaveId('step-restart-node');
  expect(await operator.readLog()).toMatch(/EngramNodeDown[\s\S]*Copied/);
});

for (const [output, code, next] of [
  ['No problem found on db-b', 'No problem found', 'Verification'],
  ['cause-unknown  db-b  critical', 'cause-unknown', 'Investigate an unknown cause'],
] as const)
  test(`\`${code}\` has a row on a page with the shared table, and gives no warning`, async ({
    page: reader,
  }) => {
    await reader.goto(`${page}?node=db-b`);
    const result = await paste(reader, 'diagnose', output);
    await expect(result.locator('.next')).toContainText(next);
    await expect(reader.locator('.decision [aria-current]')).toContainText(code);
  });
