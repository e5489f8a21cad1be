import { cpus } from 'node:os';
import { expect, test, vi } from 'vitest';
import { HostLoadSampler } from '../../../../cluster/node/reports/host-load.ts';

test('two questions within a few ticks do not make a half-idle host look saturated', async () => {
  const readTimes = vi.fn();
  const sampler = new HostLoadSampler(async () => null, readTimes);
  const at = async (busy: number, idle: number) => {
    readTimes.mockReturnValue({ total: busy + idle, idle, ioWait: 0 });
    return (await sampler.sample()).cpuPct;
  };
  const second = 100 * cpus().length;
  expect(await at(second, second)).toBe(50);
  expect(await at(second + 2, second)).toBe(50);
  expect(await at(2 * second, second)).toBe(100);
});
