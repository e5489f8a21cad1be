// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { describe, expect, test } from 'vitest';
import {
  mayContainUnknownSecret,
  secretPlaceholders,
  sourcesOf,
  uses,
  withhold,
} from '../../../runner/mask/unknown-secret.ts';
import { nameSecrets, secretValues } from '../../../runner/mask/unnamed-secrets.ts';
import type { Mismatch, Verdict } from '../../../runner/model/verdict.ts';
import { block, stepsOf } from '../../support/judge-page.ts';
import { lineSpan, sketchStep } from '../../support/plan-literals.ts';

const passed: Verdict = { outcome: 'pass', mismatches: [], assertions: 1, captured: {} };

function stepExpecting(sample: string) {
  const [step] = stepsOf(block('bash', 'true') + block('text expect', sample));
  if (step === undefined) throw new Error('a page with a step');
  return step;
}

test.each([
  ['<KEY secret>', { KEY: 'k' }, false],
  ['<KEY secret>', {}, true],
  ['<KEY secret> <OTHER secret>', { KEY: 'k' }, true],
  ['<secret>', { undefined: 'k' }, true],
  ['<NAME word>', {}, false],
])(
  'the output for `%s` with the captures %j may hold an unknown secret: %s',
  (sample, captured, may) => {
    expect(mayContainUnknownSecret(stepExpecting(sample), { ...passed, captured })).toBe(may);
  },
);

test('output that was withheld once stays withheld', () => {
  expect(mayContainUnknownSecret(stepExpecting('a'), { ...passed, isWithheld: true })).toBe(true);
});

test.each([
  ['KEY=$OLD', ['OLD']],
  ['true; KEY="${OLD}" && KEY+=$(cat file)', ['OLD', undefined]],
  ['KEY=$OLD-suffix', [undefined]],
  ['read -r KEY < file', [undefined]],
  ['printf -v KEY %s a', [undefined]],
  ['MY_KEY=$OLD; echo "$KEY"', []],
])('`%s` sets KEY from %j', (code, sources) => {
  expect(sourcesOf(sketchStep(code), 'KEY')).toEqual(sources);
});

test.each([
  ['echo "$KEY"', true],
  ['KEY=a', false],
  ['echo "$KEYS"', false],
])('`%s` uses KEY: %s', (code, isUsed) => {
  expect(uses(sketchStep(code), 'KEY')).toBe(isUsed);
});

describe('a withheld verdict', () => {
  const reason = 'Unexpected output, which is not shown because it may contain a secret';
  const mismatch = (expectation: Mismatch['expectation'], text: string): Mismatch => ({
    expectation,
    span: lineSpan(1),
    message: text,
    diff: [{ kind: 'unexpected', text }],
  });
  const failed = (...mismatches: Mismatch[]): Verdict => ({
    ...passed,
    outcome: 'fail',
    reason: 'leaked',
    mismatches,
  });

  test('keeps the exit code and the duration, and nothing of the output', () => {
    const kept = [mismatch('exit-code', 'code 1'), mismatch('duration', 'slow')];
    const quoting = [mismatch('text', 'leaked'), mismatch('json', 'leaked')];
    expect(withhold(failed(...kept, ...quoting))).toEqual({
      ...failed(...kept, ...quoting.map((each) => ({ ...each, message: reason, diff: [] }))),
      reason: `code 1; slow; ${reason}`,
    });
  });

  test('loses a reason that belongs to no mismatch', () => {
    expect(withhold(failed()).reason).toBe(reason);
  });

  test('is unchanged if it passed, or if nothing was compared', () => {
    const timedOut = { ...failed(), assertions: 0, reason: 'Timed out' };
    expect([passed, timedOut].map(withhold)).toEqual([passed, timedOut]);
  });
});

describe('a secret without a name', () => {
  test('is captured under a name of its own, and the rest of the step stays', () => {
    const step = stepExpecting('<secret> <KEY secret> <secret>');
    const named = nameSecrets(step) ?? step;
    expect(secretPlaceholders(named).map(({ capture }) => capture)).toEqual([
      'RUNBOOK_UNNAMED_SECRET_0',
      'KEY',
      'RUNBOOK_UNNAMED_SECRET_1',
    ]);
    expect({ ...named, expectations: [] }).toEqual({ ...step, expectations: [] });
    expect(nameSecrets(stepExpecting('<KEY secret>'))).toBeUndefined();
  });

  test('is masked from eight characters on', () => {
    const captured = {
      RUNBOOK_UNNAMED_SECRET_0: '1234567',
      RUNBOOK_UNNAMED_SECRET_1: '12345678',
      NODE: 'a-long-host-name',
    };
    expect(secretValues(captured)).toEqual(['12345678']);
  });
});
