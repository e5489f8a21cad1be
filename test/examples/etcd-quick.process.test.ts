// One scenario of the etcd example. `etcd.process.test.ts` runs all of them.
import { expect, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { teamFolder } from './team-folder.ts';

test('a copy of the etcd example mends a member with the packed file alone', {
  ...needsMachines,
  timeout: 900_000,
}, async () => {
  const { run } = await teamFolder('etcd');
  await run(
    'rm package.json; npm init --yes; npm install ./*.tgz; npx --no runbook check --strict src/content/docs',
  );
  expect(await run('npx --no runbook run src/content/_scenarios/left-stopped.md')).toContain(
    '1 of 1 passed',
  );
});
