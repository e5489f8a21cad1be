// The page of an alert as a person uses it in an incident: the link fills in the values, and what was done is kept.

import { expect } from '@playwright/test';
import { expectNoViolation } from '../support/axe.ts';
import { paste } from '../support/paste.ts';
import { test } from '../support/reader.ts';

const page = '/operations/cluster-management/unplanned-node-failure/';
const command = '#step-diagnose .is-command';

test.afterEach(async ({ page: reader }) => {
  await reader.evaluate(() => localStorage.clear());
});

test('the node of the alert stands in every command that needs it, seen and copied', async ({
  page: reader,
}) => {
  await reader.goto('/operations/runbooks/engram-node-down?node=node-2');
  await reader.waitForURL(`${page}?node=node-2`);
  await expect(reader.locator('.facts').getByLabel(/\bNODE\b/)).toHaveValue('node-2');
  await expect(reader.locator(`${command} .value-line`)).toHaveText('NODE=node-2');
  await reader.locator(`${command} .copy button`).click();
  expect(await reader.evaluate(() => navigator.clipboard.readText())).toMatch(/^NODE=node-2\n/);
});

test('a value typed by hand is taken if it can be one', async ({ page: reader }) => {
  await reader.goto(page);
  await reader
    .locator('.facts')
    .getByLabel(/\bNODE\b/)
    .fill('node-3');
  await expect(reader.locator(`${command} .value-line`)).toHaveText('NODE=node-3');
  await reader
    .locator('.facts')
    .getByLabel(/\bNODE\b/)
    .fill('node 3; reboot');
  await expect(reader.locator('.value-line')).toHaveCount(0);
});

test('a step that was ticked has its time, is kept over a reload, and stands in the notes', async ({
  page: reader,
}) => {
  await reader.goto(`${page}?node=node-2`);
  await expect(reader.getByRole('button', { name: 'Copy notes for the ticket' })).toBeHidden();
  await reader.getByLabel('diagnose is done').check();
  await reader.reload();
  await expect(reader.getByLabel('diagnose is done')).toBeChecked();
  await expect(reader.locator('#step-diagnose .step-tick')).toHaveText(/\d\d:\d\d/);
  await reader.getByRole('button', { name: 'Copy notes for the ticket' }).click();
  const notes = await reader.evaluate(() => navigator.clipboard.readText());
  expect(notes).toContain('NODE: `node-2`');
  expect(notes).toMatch(/UTC Find the cause \(`diagnose`\)/);
  await reader.getByRole('button', { name: 'Clear the ticks' }).click();
  await expect(reader.getByLabel('diagnose is done')).not.toBeChecked();
});

test('a link whose label is refused says why, and shows nothing of the incident before', async ({
  page: reader,
}) => {
  await reader.goto(`${page}?node=node-2`);
  await reader.getByLabel('diagnose is done').check();
  await reader.goto(`${page}?node=db_7`);
  const refusal = reader.locator('.facts .value:has([name=NODE]) .value-refused');
  await expect(refusal).toContainText('“db_7” was not filled in: it must be');
  await expect(reader.locator('.facts').getByLabel(/\bNODE\b/)).toHaveValue('');
  await expect(reader.locator('.value-line')).toHaveCount(0);
  await expect(reader.getByLabel('diagnose is done')).not.toBeChecked();
  await reader
    .locator('.facts')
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
  await expect(reader.locator('.decision [aria-current]')).toContainText('Restart the node');
  await expectNoViolation(reader);
  await result.getByRole('link', { name: 'Restart the node' }).click();
  await reader.reload();
  await expect(reader.locator('#step-restart-node .value-line')).toHaveText(
    'NODE=kv7.prod.example',
  );
  expect(sent.join()).not.toContain('kv7');
  await reader.goto('/');
  await reader.goto(`${page}?node=db-a`);
  await expect(reader.locator('#step-restart-node .value-line')).toHaveText('NODE=db-a');
});

test('a row that leads to another page hands on its values', async ({ page: reader }) => {
  await reader.goto('/operations/distributed-troubleshooting/fix-a-finding/');
  await (await paste(reader, 'diagnose', 'service-stopped kv7')).getByRole('link').click();
  await expect(reader.locator('#step-start-service .value-line')).toHaveText('NODE=kv7');
  expect(reader.url()).not.toContain('kv7');
});

test('on a phone, a step far down has its fields when the reader gets there', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 600 });
  await page.goto('/operations/cluster-management/add-a-node/');
  const step = page.locator('#step-add-node');
  await expect(step.locator('.paste')).toBeAttached();
  await expect(step.locator('textarea')).toHaveCount(0);
  await step.scrollIntoViewIfNeeded();
  await step.getByLabel(/\bNODE\b/).fill('db-9');
  await expect(await paste(page, 'add-node', 'db-9 is in')).toContainText('Continue');
});
