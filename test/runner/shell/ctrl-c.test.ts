// What a further Ctrl-C means while the runner waits for a program.
import { expect, onTestFinished, test, vi } from 'vitest';
import { CtrlC } from '../../../runner/system/ctrl-c.ts';

test('a signal that a launcher passes on does not count as a second Ctrl-C', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const ctrlC = new CtrlC(() => undefined);
  const onEnd = vi.fn();
  void ctrlC.waitFor(new Promise(() => undefined)).then(onEnd);

  expect(ctrlC.repeat()).toBe(true);
  await vi.advanceTimersByTimeAsync(500);
  expect(onEnd).not.toHaveBeenCalled();

  expect(ctrlC.repeat()).toBe(true);
  await vi.advanceTimersByTimeAsync(0);
  expect(onEnd).toHaveBeenCalled();
  expect(ctrlC.repeat()).toBe(false);
});
