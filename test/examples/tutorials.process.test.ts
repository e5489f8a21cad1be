// @module-tag full
// The two tutorials, followed in an empty folder that has only the packed file of `runbook-runner`.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect as browserExpect, chromium } from '@playwright/test';
import { expect, onTestFinished, test } from 'vitest';
import { chromiumPath } from '../../scripts/processes/chromium-path.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { type GuideStep, guideSteps } from '../repo/guide-steps.ts';
import { paste } from '../site/support/paste.ts';
import { staticHost } from '../site/support/static-host.ts';
import { root, teamFolder } from './team-folder.ts';

const readGuide = (name: string): string =>
  readFileSync(join(root, `content/guides/${name}.md`), 'utf8');
const first = readGuide('write-a-runbook');
const second = readGuide('your-own-system');
const options = { ...needsMachines, timeout: 1_200_000 };

type Team = Awaited<ReturnType<typeof teamFolder>>;

async function follow({ folder, run }: Team, steps: readonly GuideStep[]): Promise<void> {
  for (const step of steps) {
    if (step.kind === 'file') {
      writeFileSync(join(folder, step.path), step.text);
      continue;
    }
    const printed = await run(step.code);
    if (step.prints !== undefined) expect(`${printed}\n`).toMatch(step.prints);
  }
}

/** Returns the first block of that language below the heading. */
function blockBelow(guide: string, heading: string, language: string): string {
  const form = new RegExp(`^## ${heading}$.*?^\`{3}${language}\n(.*?)^\`{3}$`, 'ms');
  const block = form.exec(guide)?.[1];
  if (block === undefined) throw new Error(`The guide has no ${language} block below "${heading}"`);
  return block;
}

function replaceIn(file: string, before: string, after: string): void {
  writeFileSync(file, readFileSync(file, 'utf8').replace(before, after));
}

test('the first tutorial leads from an empty folder to a tested page on a site', async () => {
  const team = await teamFolder();
  await follow(team, guideSteps(first));

  const host = await staticHost(join(team.folder, 'dist'));
  onTestFinished(host.stop);
  const browser = await chromium.launch({ executablePath: chromiumPath });
  onTestFinished(() => browser.close());
  const reader = await browser.newPage({ permissions: ['clipboard-read', 'clipboard-write'] });
  const expectOnPage = browserExpect.configure({ timeout: 60_000 });
  await reader.goto(`${host.url}/check-the-logs/`);
  await expectOnPage(reader.locator('main')).toContainText('This page passed its tests');
  await reader.getByLabel('LOGS').first().fill('/srv/logs');
  await expectOnPage(reader.locator('.value-line')).toContainText('LOGS=/srv/logs');
  await expectOnPage(await paste(reader, 'count', '12')).toContainText('Not as expected');

  const page = 'src/content/docs/check-the-logs.md';
  replaceIn(join(team.folder, page), 'below 10', 'below 2');
  const failure = await team.run(`npx --no runbook run ${page} || echo "exit code $?"`);
  expect(failure.replaceAll(/^ +/gm, '')).toContain(blockBelow(first, 'See it fail', 'text'));
  expect(failure).toMatch(/^exit code 1$/m);
}, 900_000);

test('the second tutorial adds a verdict from machines, and an alert', options, async () => {
  const team = await teamFolder();
  await follow(team, guideSteps(first));
  const steps = guideSteps(second);
  await follow(team, steps.slice(0, 1));
  const start = 'export const config = {\n';
  const keys = blockBelow(second, 'Add the lab', 'js');
  replaceIn(join(team.folder, 'runbook.config.mjs'), start, start + keys);
  await follow(team, steps.slice(1));

  const readBuilt = (path: string) =>
    readFileSync(join(team.folder, 'dist', path, 'index.html'), 'utf8');
  const page = readBuilt('example-service-down');
  expect(page).toContain('The service was killed');
  expect(page).toContain('Somebody has stopped the service');
  expect(page).toContain('Debian machines');
  expect(readBuilt('alerts')).toContain('ExampleServiceDown');
});

test('the first example of the guide to labs serves through its proxy', options, async () => {
  const { folder, run } = await teamFolder();
  writeFileSync(join(folder, 'web.yml'), blockBelow(readGuide('labs'), 'The lab file', 'yaml'));
  await run('npm init --yes; npm install ./*.tgz; npx --no runbook-lab up web.yml');
  expect(await run(`npx --no runbook-lab shell operator -- sh -c 'curl -s "$SITE"'`)).toMatch(
    /^web-\d$/,
  );
});

test(
  "the drafts for a team's alerts pass by escalating, and the lab is a library too",
  options,
  async () => {
    const { run } = await teamFolder();
    await run(`npm init --yes; npm install ./*.tgz; cp -r '${root}/examples/etcd/monitoring' .`);
    // An alert that links to a page gets no draft.
    await run('sed -i /runbook_url/d monitoring/rules.yml');
    await run("npx --no runbook init --alerts 'monitoring/*.yml'; npx --no runbook check docs");
    expect(await run('npx --no runbook run docs')).toContain('3 of 3 passed (3 by escalating)');
    const script =
      "import { scriptPath } from 'runbook-runner/lab'; console.log(scriptPath('boot.sh'))";
    await run(`test -f "$(node --input-type=module -e "${script}")"`);
  },
);
