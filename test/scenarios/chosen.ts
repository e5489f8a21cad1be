// The scenarios that `npm run test:full` hands to a test file of this folder.
import { test } from 'vitest';
import type { RunReport } from '../../runner/index.ts';
import { recordRuns } from '../../scripts/verify/record.ts';
import type { needs } from '../support/needs.ts';

export const chosen = process.env['TEST_SCENARIOS']?.split('\n') ?? [];

/** A scenario that has failed stays so in the record, even if it passes when it is repeated. */
export function recordFirstTry(report: RunReport): void {
  if (!process.env['TEST_REPEAT']) recordRuns(report);
}

/** One test for each, with a result of its own. */
export function testEachScenario(
  statement: string,
  findNeeds: (file: string) => ReturnType<typeof needs>,
  run: (file: string) => Promise<void>,
): void {
  if (chosen.length === 0) test(`${statement}: see npm run test:full`, { skip: true });
  for (const scenario of chosen) {
    const options = findNeeds(scenario);
    test.concurrent(statement, { ...options, meta: { ...options.meta, scenario } }, () =>
      run(scenario),
    );
  }
}
