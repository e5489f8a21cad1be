// Loopback clusters work for every user, also in a plain container.
import { test } from 'vitest';
import { expectAllPass } from './expect-scenarios.ts';

test(
  'a runbook ends an incident on a real cluster, and leaves nothing',
  { timeout: 1_200_000 },
  () => expectAllPass('loopback', ['content/_scenarios/drain/forgotten.md']),
);
