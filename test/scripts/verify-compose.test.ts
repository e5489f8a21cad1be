import { expect, test } from 'vitest';
import { whyNoCompose } from '../../scripts/containers/verify-compose.ts';

test.each(['', '--verbose', '--fresh --retry 1', '--json', '--report=a.json', '--seed 7'])(
  '`verify --kubernetes %s` tests Compose',
  (options) => {
    expect(whyNoCompose(['--kubernetes', ...options.split(' ')], '')).toBeUndefined();
  },
);

test.each([
  [['--failed'], '--failed'],
  [['--fresh', '--shard=1/4'], '--shard'],
  [['--skip-tag', 'drill'], '--skip-tag'],
  [['--help'], '--help'],
])('%j leaves Compose out, and the reason names %s', (args, option) => {
  expect(whyNoCompose(args)).toContain(option);
});

test('a named context leaves Compose out', () => {
  expect(whyNoCompose([], 'kind-test')).toContain('RUNBOOK_KUBE_CONTEXT');
});
