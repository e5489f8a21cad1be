import { expect, test } from 'vitest';
import { planReserve } from '../../../cluster/node/disk/reserve.ts';

const mebibyte = 2 ** 20;

test.each([
  ['is small for a small node', 900, 0, 0, 1_024, 4],
  ['grows with the data', 900, 10, 4, 1_024, 20],
  ['takes at most a twentieth of the volume', 500, 400, 0, 1_024, 50],
  ['does not return while space is short', 252, 0, 0, 1_024, 0],
  ['stays while the disk fills', 1, 30, 20, 1_024, 20],
  ['is given up with a limit of 0', 900, 10, 20, 0, 0],
])('the reserve %s', (_, free, data, held, limit, wanted) => {
  const room = {
    size: 1_000 * mebibyte,
    free: free * mebibyte,
    data: data * mebibyte,
    held: held * mebibyte,
  };
  expect(planReserve(room, limit * mebibyte)).toBe(wanted * mebibyte);
});
