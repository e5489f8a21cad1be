// The scenarios that `npm run test:full` hands to a test file of this folder.
import { test } from 'vitest';
import type { needs } from '../support/needs.ts';

export const chosen = process.env['TEST_SCENARIOS']?.split('\n') ?? [];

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
