// @module-tag full
// The pages that `init` writes for the standard alerts pass as they are written, from the packed file.
import { expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { followGuide } from './follow-guide.ts';
import { root, teamFolder } from './team-folder.ts';

const options = { ...needsMachines, timeout: 1_800_000 };

/** The lab's rules have the names of all standard alerts for hosts. */
const copyRules = `mkdir rules
grep -v -e Watchdog -e 'vector(1)' '${root}/examples/standard/hosts/_fixtures/one-host-rules.yml' > rules/all.yml`;

test(
  'the pages for hosts pass, and their scenarios reach every step and row',
  options,
  async () => {
    const { run } = await teamFolder();
    await run(copyRules);
    const printed = await followGuide('standard-alerts', run);
    expect(printed).toContain('48 of 48 passed');
    expect(printed).not.toContain('unproved');
  },
);

test('real load fires the rules for CPUs, memory and disks, and ends them', options, async () => {
  const { run } = await teamFolder();
  await run(`${copyRules}
npm init --yes; npm install ./*.tgz; npx --no runbook init --alerts rules/all.yml
cp '${root}'/test/examples/real-load/*.md docs/_scenarios/`);
  expect(await run('npx --no runbook run docs --tag real-load')).toContain('3 of 3 passed');
});
