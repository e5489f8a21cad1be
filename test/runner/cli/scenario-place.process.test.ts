// Where the parts of a scenario run: where the page does, unless the fixture names another place.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { block } from '../../support/judge-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { runCli } from './run-cli.ts';

const sharedSections = ['Before each scenario', 'After each cause', 'Always', 'Audit'];
const ownSections = ['Bystanders', 'Cause', 'By hand', 'Always', 'Outcome', 'Teardown'];

/** Runs a scenario in which each section notes its place, and returns the places by section. */
async function findPlaces(fixtureKeys: string) {
  const log = join(await scratchFolder(), 'places');
  const note = (name: string) =>
    block('bash risk=read-only', `echo "${name}=\${PLACE:-caller}" | tee -a ${log}`) +
    block('text expect', `${name}=<word>`);
  const sections = (owner: string, titles: readonly string[]) =>
    titles.map((title) => `## ${title}\n\n${note(`${owner} ${title}`)}`).join('');
  const setup =
    block('bash risk=read-only', 'echo env PLACE=page; echo env PLACE=other') +
    block('text expect', '<ENTER>\n<OTHER>');
  const folder = await scratchFolder({
    'docs/_fixtures/box.md': `---\ntitle: Box\nfixture: { ${fixtureKeys}, exports: [PLACE] }\n---\n\n## Setup\n\n${setup}${sections('fixture', sharedSections)}`,
    'docs/_scenarios/broken.md': `---\ntitle: Broken\nscenario: { fixture: box, page: ../page.md, asked: [Replace] }\n---\n\n${sections('scenario', ownSections)}`,
    'docs/page.md': `---\ntitle: Page\nrunbook: true\n---\n\n## Steps\n\n${block('text by=hand', 'Replace the disk.')}${note('page')}`,
  });
  const { exitCode, stdout, stderr } = await runCli(folder, ['run', 'docs/page.md']);
  expect(exitCode, `${stdout}${stderr}`).toBe(0);
  const lines = readFileSync(log, 'utf8').trim().split('\n');
  return new Set(lines);
}

test.for([
  ['shell: ENTER', 'page'],
  ['shell: ENTER, scenarioShell: OTHER', 'other'],
  ['shell: ENTER, scenarioShell: local', 'caller'],
] as const)('with `%s`, every part of a scenario runs in the place `%s`', async ([keys, place]) => {
  expect(await findPlaces(keys)).toEqual(
    new Set([
      'page=page',
      ...sharedSections.map((title) => `fixture ${title}=${place}`),
      ...ownSections.map((title) => `scenario ${title}=${place}`),
    ]),
  );
});
