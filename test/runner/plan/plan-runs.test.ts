import { expect, test } from 'vitest';
import { planRuns } from '../../../runner/plan/plan-run.ts';
import { sketchFixture, sketchPage } from '../../support/page-literals.ts';

const step = (id: string) => ({ id, code: 'true' });

test('a page has one run, even if nothing of it runs', () => {
  expect(planRuns(sketchPage([['body']]), undefined).plans).toMatchObject([{ phases: [] }]);
});

test('on a named target no fixture is brought up', () => {
  const fixture = sketchFixture([
    ['setup', step('up')],
    ['teardown', step('down')],
  ]);
  const target = { name: 'staging', prefix: ['ssh', 'ops@host'], env: { A: 'b' } };
  const { plans } = planRuns(sketchPage([['body', step('a')]]), fixture, { target });
  expect(plans).toMatchObject([{ phases: [{ kind: 'steps', steps: [{ id: 'a' }] }] }]);
  expect([plans[0]?.target, plans[0]?.fixture]).toEqual([target, undefined]);
});
