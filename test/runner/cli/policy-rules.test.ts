// Which class a step has, and what a policy decides for it.
import { expect, test } from 'vitest';
import type { Plan } from '../../../runner/model/plan.ts';
import {
  allowClasses,
  allowedClasses,
  policyOf,
  type StatedPolicy,
} from '../../../runner/model/policy.ts';
import type { Step } from '../../../runner/model/runbook.ts';
import { classOf, describeClass, isChange } from '../../../runner/model/step-class.ts';
import { classesOf, decide, listGuardedSteps } from '../../../runner/run/consent.ts';
import { sketchPlan, sketchStep } from '../../support/plan-literals.ts';

const step = (facts: Partial<Step>): Step => sketchStep({ code: 'true', ...facts });
const under = (policy: StatedPolicy, plan = sketchPlan({ steps: [] })): Plan => ({
  ...plan,
  target: { name: 'live', prefix: [], env: {}, policy },
});
const deletes = { recognised: { risk: 'destructive', command: 'kubectl delete' } } as const;
const applies = { recognised: { risk: 'mutating', command: 'kubectl apply' } } as const;

test.for<[Partial<Step>, string, string, readonly string[]]>([
  [{}, 'unclassed', 'unclassed', ['unclassed']],
  [{ risk: 'read-only' }, 'read-only', 'read-only', []],
  [{ risk: 'read-only', ...deletes }, 'read-only', 'read-only', []],
  [{ risk: 'mutating' }, 'mutating', 'mutating', ['mutating']],
  [{ risk: 'destructive' }, 'destructive', 'destructive', ['destructive']],
  [{ risk: 'unknown' }, 'destructive', 'destructive (risk=unknown)', ['destructive']],
  [applies, 'mutating', 'mutating (kubectl apply)', ['mutating', 'unclassed']],
  [deletes, 'destructive', 'destructive (kubectl delete)', ['destructive', 'unclassed']],
  [
    { risk: 'mutating', ...deletes },
    'destructive',
    'destructive (kubectl delete)',
    ['destructive'],
  ],
])('a step with %j is %s', ([facts, name, description, classes]) => {
  expect(classOf(step(facts))).toBe(name);
  expect(describeClass(step(facts))).toBe(description);
  expect(classesOf(step(facts))).toEqual(classes);
  expect(isChange(step(facts))).toBe(['mutating', 'destructive'].includes(name));
});

test.for<[Parameters<typeof policyOf>[0], string]>([
  [undefined, 'confirm confirm confirm'],
  ['open', 'run run run'],
  ['production', 'confirm confirm refuse'],
  [{}, 'confirm confirm confirm'],
  [{ unclassed: 'run' }, 'run confirm confirm'],
  [{ unclassed: 'refuse' }, 'refuse refuse refuse'],
  [{ mutating: 'run' }, 'confirm run confirm'],
  [{ destructive: 'refuse' }, 'confirm confirm refuse'],
  [{ destructive: 'run' }, 'confirm confirm confirm'],
  [{ mutating: 'refuse', destructive: 'confirm' }, 'confirm refuse refuse'],
])('the policy %j decides: %s', ([policy, decisions]) => {
  expect(allowedClasses.map((name) => policyOf(policy)[name]).join(' ')).toBe(decisions);
});

test('--allow turns the refusal of its own class into a question, and nothing else', () => {
  const production = policyOf('production');
  expect(allowClasses(production, ['unclassed', 'mutating'])).toEqual(production);
  expect(allowClasses(production, ['destructive']).destructive).toBe('confirm');
  expect(allowClasses(policyOf('open'), allowedClasses)).toEqual(policyOf('open'));
});

test('a policy that refuses unclassed steps refuses recognised changes too, but no read-only step', () => {
  const plan = under({ unclassed: 'refuse', mutating: 'run' });
  expect(decide(step(applies), plan)).toBe('refuse');
  expect(decide(step({ risk: 'read-only' }), plan)).toBe('run');
});

test('every step that would run is judged once, in every plan', () => {
  const first = sketchPlan({
    setup: ['up'],
    steps: [
      'look',
      { code: 'skipped', skipReason: 'not here' },
      { code: 'by hand', isByHand: true },
    ],
  });
  const second = sketchPlan({ setup: ['up', { code: 'wipe', risk: 'destructive' }], steps: [] });
  const judged = listGuardedSteps([first, second].map((plan) => under('production', plan)));
  expect(judged.map(({ file, step, decision }) => `${file} ${step.code} ${decision}`)).toEqual([
    'fixture.md up confirm',
    'page.md look confirm',
    'fixture.md wipe refuse',
  ]);
});
