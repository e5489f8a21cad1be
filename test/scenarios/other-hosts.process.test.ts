// @module-tag full
// The scenarios that need no machines, in both other ways to keep nodes apart, and on other clusters than those on machines.
import { expectAllPass } from '../content/expect-scenarios.ts';
import { needsNamespaces } from '../ops/support/ops.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const isLoopback = process.env['TEST_PART'] === 'loopback';

testEachScenario(
  'passes, and leaves nothing',
  () => (isLoopback ? {} : needsNamespaces),
  (file) =>
    expectAllPass(isLoopback ? 'loopback' : 'namespace', [file], firstSeed + (isLoopback ? 2 : 1)),
);
