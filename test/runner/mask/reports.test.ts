// Every field of a report, a verdict or a plan that can hold a secret is masked, and the others stay as they are.
import { beforeEach, expect, test } from 'vitest';
import {
  maskPlan,
  maskRunbookReport,
  maskStepReport,
  maskVerdict,
} from '../../../runner/mask/mask-report.ts';
import { Masker } from '../../../runner/mask/masker.ts';
import { maskerOf } from '../../../runner/mask/plan-masker.ts';
import type { RunbookReport, StepReport } from '../../../runner/model/report.ts';
import type { Mismatch, Verdict } from '../../../runner/model/verdict.ts';
import { lineSpan, sketchPlan } from '../../support/plan-literals.ts';

const [secret, label] = ['tok_9fQ2xLm7Rv4Kd8Zp', '[secret S]'];
let masker: Masker;
beforeEach(() => {
  masker = new Masker();
  masker.add('S', secret);
});

const plainStep: StepReport = {
  id: 'a',
  title: 'Look',
  phase: 'steps',
  file: 'a.md',
  line: 1,
  outcome: 'fail',
  durationMs: 1,
  assertions: 1,
  mismatches: [],
  attempts: [],
};
const plainPage: RunbookReport = {
  file: 'a.md',
  title: 'Page',
  sha256: '0',
  outcome: 'fail',
  startedAt: '',
  durationMs: 1,
  steps: [plainStep],
};
const scenario = { file: 's.md', title: 'Scenario', sha256: '1', ends: 'mended' } as const;

function mismatchWith(text: string): Mismatch {
  return {
    expectation: 'text',
    span: lineSpan(1),
    message: text,
    diff: [{ kind: 'unexpected', text }],
  };
}

function pageWith(text: string): RunbookReport {
  const step: StepReport = {
    ...plainStep,
    title: text,
    reason: text,
    each: { NODE: text },
    row: { index: 0, line: 2, when: text, action: text },
    warnings: [text],
    captured: { COPY: text },
    changed: [{ host: text, object: text, kind: 'own', diff: [text] }],
    code: text,
    stdout: text,
    stderr: text,
    example: { output: text, values: { NODE: text } },
    mismatches: [mismatchWith(text)],
    attempts: [{ atMs: 0, durationMs: 1, outcome: 'fail', reason: text }],
  };
  return {
    ...plainPage,
    reason: text,
    handOver: { kind: 'escalation', reason: text, file: 'a.md', step: 'a', line: 1 },
    scenario: { ...scenario, labels: { node: text }, source: text },
    leftOut: [{ file: 'a.md', steps: ['b'], elements: [text], reason: text }],
    steps: [step],
  };
}

test('a report is masked in every text that comes from a run', () => {
  expect(maskRunbookReport(pageWith(secret), masker)).toStrictEqual(pageWith(label));
});

test('masking adds no field to a report', () => {
  for (const page of [plainPage, { ...plainPage, scenario }])
    expect(maskRunbookReport(page, masker)).toStrictEqual(page);
});

test.for(['stdout', 'stderr'])(
  'the end of a secret that %s wraps is masked in a diff',
  (stream) => {
    const step = {
      ...plainStep,
      [stream]: `${secret.slice(0, -2)}\nZp`,
      mismatches: [mismatchWith('Zp')],
    };
    expect(maskStepReport(step, masker).mismatches).toEqual([mismatchWith(label)]);
  },
);

test('a verdict is masked in its reason and its mismatches, but keeps what later steps need', () => {
  const verdictWith = (text: string): Verdict => ({
    outcome: 'fail',
    reason: text,
    mismatches: [mismatchWith(text)],
    assertions: 1,
    captured: { S: secret },
  });
  expect(maskVerdict(verdictWith(secret), masker)).toStrictEqual(verdictWith(label));
});

test('a plan hides its secrets by name, and their values wherever else they occur', () => {
  const planWith = (text: string, pin: string) => ({
    ...sketchPlan({ steps: [] }),
    secrets: ['S', 'PIN'],
    parameters: { S: text, COPY: text, PIN: pin, NODE: 'node-1' },
    target: { name: 'live', prefix: ['ssh', text], env: { COPY: text, PIN: pin } },
  });
  expect(maskPlan(planWith(secret, '7'), masker)).toStrictEqual(planWith(label, '[secret PIN]'));
});

test('a value that a parameter overrides is still a secret, unless it is too short to be one', () => {
  const target = { name: 'live', prefix: [], env: { S: secret } };
  const plan = { ...sketchPlan({ steps: [] }), secrets: ['S'], parameters: { S: 'x7' }, target };
  expect(maskerOf(plan, { S: 'on' }).mask(`x7, ${secret}, on`)).toBe(`${label}, ${label}, on`);
  expect(maskerOf(plan, { S: 'inherited-4Kq9' }).mask('inherited-4Kq9')).toBe(label);
});

test('a secret from the environment is masked without a target or a parameter, however short', () => {
  const plan = { ...sketchPlan({ steps: [] }), secrets: ['S'] };
  expect(maskerOf(plan, { S: 'x7' }).mask('x7')).toBe(label);
  expect(maskerOf(plan, {}).knows('S')).toBe(false);
});
