import type { IncomingMessage, ServerResponse } from 'node:http';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createRefuser } from '../../../cluster/http/refusals.ts';

test('a refusal comes at once, unless its connection has ignored the last Retry-After', () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const refuse = createRefuser();
  const ask = (socket: object) => {
    const response = { writeHead: vi.fn(), end: vi.fn() };
    refuse({ socket, headers: {} } as IncomingMessage, response as unknown as ServerResponse, {});
    return response;
  };
  const [eager, other] = [{}, {}];
  expect(ask(eager).writeHead).toHaveBeenCalledWith(
    503,
    expect.arrayContaining(['retry-after', '1']),
  );
  const early = ask(eager);
  expect([early.end.mock.calls.length, ask(other).end.mock.calls.length]).toEqual([0, 1]);
  vi.advanceTimersByTime(1_500);
  expect([early.end.mock.calls.length, ask(eager).end.mock.calls.length]).toEqual([1, 1]);
});
