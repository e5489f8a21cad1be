import { expect, test } from 'vitest';
import { doubleSize } from '../../../ops/checks/pods/sizes.ts';

test.for([
  ['128Mi', 0, '256Mi'],
  ['16Mi', 512, '512Mi'],
  ['1.5Gi', 512, '3Gi'],
  ['1Ti', 0, '2048Gi'],
  ['1e9', 0, undefined],
  [null, 512, undefined],
] as const)('the size to try after %s, with at least %i MiB, is %s', ([quantity, least, next]) => {
  expect(doubleSize(quantity, least)).toBe(next);
});
