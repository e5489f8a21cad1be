// @module-tag full
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { teamFolder } from './team-folder.ts';

test('a copy of the PostgreSQL example passes its scenarios, notices harm, and serves as a target', {
  ...needsMachines,
  timeout: 2_400_000,
}, async () => {
  const { folder, run } = await teamFolder('postgresql');
  const { length } = readdirSync(join(folder, '_scenarios'));
  await run('npm install --save-dev ./*.tgz');
  expect(await run('npm test')).toContain(`${length} of ${length} passed`);

  // The commands of the README, there and back.
  await run('npx --no runbook-lab up _fixtures/postgresql.lab.yml');
  const switchOver = 'npx --no runbook run pages/switchover.md --target lab --confirm lab';
  await run(`${switchOver} --param OLD=db-1 --param NEW=db-2`);
  await run(`${switchOver} --param OLD=db-2 --param NEW=db-1`);
  await run('npx --no runbook-lab down');

  const path = join(folder, 'pages/inactive-slot.md');
  const emptied = readFileSync(path, 'utf8')
    .replace('AND NOT active;', '$&\nTRUNCATE customers;')
    .replace(/ <\$SLOT>\n\(1 row\)/, '$&\n...');
  writeFileSync(path, emptied);
  const output = await run('! npx --no runbook run _scenarios/slot-abandoned.md');
  expect(output).toContain('output:rows');
  expect(output).toContain('1 harm');
});
