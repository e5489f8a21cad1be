import { join } from 'node:path';
import { expect } from '@playwright/test';
import { execa } from 'execa';
import { project } from '../support/project.ts';
import { test } from '../support/reader.ts';

const situations = [
  { nodes: '3', processor: '60', memory: '55', disk: '40', growth: '2', copies: '3' },
  { nodes: '5', processor: '12.5', memory: '70', disk: '91', growth: '0.5', copies: '3' },
  { nodes: '1', processor: '1', memory: '1', disk: '1', growth: '1', copies: '1' },
];

test('the form and the command compute the same', async ({ page }) => {
  await page.goto('/operations/capacity-planning/calculator/');
  for (const situation of situations) {
    for (const [name, value] of Object.entries(situation))
      await page.locator(`[name="${name}"]`).fill(value);
    const command = await page.locator('[data-capacity="command"]').textContent();
    const [, ...words] = (command ?? '').split(' ');
    const { stdout } = await execa(join(project, 'ops/bin/engram-ops'), [...words, '--json']);
    const { nodes_needed: nodes, decided_by: decider } = JSON.parse(stdout);
    await expect(page.locator('[data-capacity="headline"]')).toContainText(
      `${nodes} ${nodes === 1 ? 'node' : 'nodes'} needed for ${situation.growth} times the load, decided by ${decider === 'processor' ? 'CPU' : decider}`,
    );
  }
});

test('the answer begins with the overload after the loss of a node', async ({ page }) => {
  await page.goto('/operations/capacity-planning/calculator/');
  await page.getByLabel('CPU, %').fill('69');
  await page.getByLabel('Planned load').fill('1');
  await expect(page.locator('[data-capacity="headline"]')).toHaveText(/^With one of 3 .* 103\.5 %/);
});

test('an invalid figure takes the old answer away', async ({ page }) => {
  await page.goto('/operations/capacity-planning/calculator/');
  await page.getByLabel('Disk, %').fill('140');
  await expect(page.locator('[data-capacity="headline"]')).toContainText(/^Disk, %: .*100/);
  await expect(page.locator('[data-capacity="rows"]')).toBeHidden();
});

test('after Back, the answer is for the values in the fields, and a fraction gets a hint', async ({
  page,
}) => {
  const headline = page.locator('[data-capacity="headline"]');
  await page.goto('/operations/capacity-planning/calculator/');
  await page.getByLabel('CPU, %').fill('0.6');
  await expect(headline).toContainText('If you mean 60 %, enter 60.');
  await page.goto('/operations/');
  await page.goBack();
  await expect(page.getByLabel('CPU, %')).toHaveValue('0.6');
  await expect(headline).toContainText('If you mean 60 %, enter 60.');
});
