// Several scenarios in one call of the runner. `test/scenarios/` runs each of them alone.
import { test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { hasNamespaces } from '../ops/support/ops.ts';
import { expectAllPass } from './expect-scenarios.ts';

/** Between them they use every stand-in of a namespace: `ssh`, `sudo`, `systemctl` and `journalctl`. */
const fewScenarios = ['planned/node-added', 'planned/logs-read', 'upgrades/rolled-back'].map(
  (name) => `content/_scenarios/${name}.md`,
);

/** Only against a runner that hangs: every step and every page has a time limit of its own. */
const deadlineMs = 180 * 60_000;

test('a few runbooks pass, and leave nothing', { timeout: deadlineMs }, () =>
  expectAllPass(hasNamespaces ? 'namespace' : 'loopback', fewScenarios),
);

test(
  'two runbooks pass on Debian machines, and leave nothing',
  { ...needsMachines, timeout: deadlineMs, tags: 'full' },
  () => expectAllPass('machine', fewScenarios.slice(0, 2)),
);
