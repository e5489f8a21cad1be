// `npm start` takes namespaces where it can, and loopback addresses elsewhere. Its runbooks must pass on both.
import { test } from 'vitest';
import { firstScenarios } from '../../scripts/first-scenarios.ts';
import { needsNamespaces } from '../ops/support/ops.ts';
import { expectAllPass } from './expect-scenarios.ts';

/** Only against a runner that hangs: every step and every page has a time limit of its own. */
const timeout = 60 * 60_000;

test('the runbooks of `npm start` pass on loopback addresses', { timeout }, () =>
  expectAllPass('loopback', firstScenarios),
);

test('the runbooks of `npm start` pass in namespaces', { ...needsNamespaces, timeout }, () =>
  expectAllPass('namespace', firstScenarios),
);
