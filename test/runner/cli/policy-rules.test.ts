// Which class a step has, and what a policy decides for it.
import { expect, test } from 'vitest';
import type { Step } from '../../../runner/model/runbook.ts';
import { classOf, describeClass, isChange } from '../../../runner/model/step-class.ts';
import {
  allowedClasses,
  applyPolicy,
  classesOf,
  decide,
  policyOf,
} from '../../../runner/project/config/policy.ts';
import { sketchPlan, sketchStep } from '../../support/plan-literals.ts';

const step = (facts: Partial<Step>): Step => sketchStep({ code: 'true', ...facts });
const deletes = { recognised: { risk: 'destructive', command: 'kubectl delete' } } as const;
const applies = { recognised: { risk: 'mutating', command: 'kubectl apply' } } as const;

test.for<[Partial<Step>, string, string, readonly string[]]>([
  [{}, 'unclassed', 'unclassed', ['unclassed']],
  [{ isMarkedReadOnly: true }, 'read-only', 'read-only', []],
  [{ isMarkedReadOnly: true, ...deletes }, 'read-only', 'read-only', []],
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
  [undefined, 'run run run'],
  ['open', 'run run run'],
  ['production', 'run confirm refuse'],
  [{}, 'run run run'],
  [{ unclassed: 'confirm' }, 'confirm confirm confirm'],
  [{ mutating: 'confirm' }, 'run confirm confirm'],
  [{ destructive: 'refuse' }, 'run run refuse'],
  [{ mutating: 'refuse', destructive: 'confirm' }, 'run refuse refuse'],
])('the policy %j decides: %s', ([policy, decisions]) => {
  expect(allowedClasses.map((name) => policyOf(policy)[name]).join(' ')).toBe(decisions);
});

test('--allow turns the refusal of its own class into a question, and nothing else', () => {
  const production = policyOf('production');
  const destructive = step({ risk: 'destructive' });
  expect(decide(destructive, production, [])).toBe('refuse');
  expect(decide(destructive, production, ['mutating'])).toBe('refuse');
  expect(decide(destructive, production, ['destructive'])).toBe('confirm');
  expect(decide(step({}), production, ['unclassed'])).toBe('run');
});

test('a policy that refuses unclassed steps refuses recognised changes too, but no read-only step', () => {
  const policy = policyOf({ unclassed: 'refuse', mutating: 'run' });
  expect(decide(step(applies), policy, [])).toBe('refuse');
  expect(decide(step({ isMarkedReadOnly: true }), policy, [])).toBe('run');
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
  const judged = applyPolicy([first, second], policyOf('production'), []);
  expect(judged.map(({ file, step, decision }) => `${file} ${step.code} ${decision}`)).toEqual([
    'fixture.md up run',
    'page.md look run',
    'fixture.md wipe refuse',
  ]);
});
