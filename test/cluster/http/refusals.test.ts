import type { IncomingMessage, ServerResponse } from 'node:http';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Refusals } from '../../../cluster/http/refusals.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const refusals = new Refusals();
const newConnection = () => ({ socket: {}, headers: {} }) as IncomingMessage;

/** Milliseconds until the refusal was sent. */
function waitOf(request: IncomingMessage): number {
  const response = { writeHead: vi.fn(), end: vi.fn() };
  const begin = performance.now();
  refusals.refuse(request, response as unknown as ServerResponse, {});
  vi.runAllTimers();
  expect(response.writeHead).toHaveBeenCalledWith(
    503,
    expect.arrayContaining(['retry-after', '1']),
  );
  return performance.now() - begin;
}

test('a refusal comes at once, and ever later on a connection that ignores Retry-After', () => {
  const eager = newConnection();
  expect(Array.from({ length: 7 }, () => waitOf(eager))).toEqual([0, 50, 100, 200, 400, 500, 500]);
  expect(waitOf(newConnection())).toBe(0);
});

test('a connection that has waited, or was served, is refused at once again', () => {
  const [patient, served] = [newConnection(), newConnection()];
  waitOf(patient);
  vi.advanceTimersByTime(1_000);
  expect(waitOf(patient)).toBe(0);
  waitOf(served);
  refusals.noteAdmitted(served);
  expect(waitOf(served)).toBe(0);
});
