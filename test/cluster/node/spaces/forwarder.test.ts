import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createSystemClock } from '../../../../cluster/io/clock.ts';
import { PeerStatusError } from '../../../../cluster/node/membership/peers.ts';
import { Forwarder } from '../../../../cluster/node/spaces/forwarder.ts';
import { PeerError } from '../../../../cluster/rpc/client.ts';
import { commandPath, commandsPath } from '../../../../cluster/rpc/messages.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A primary that answers only when the test does. */
function createPrimary() {
  const calls: ({ body: unknown } & PromiseWithResolvers<unknown>)[] = [];
  const ask = (_node: string, _path: string, body: unknown) => {
    const call = { body, ...Promise.withResolvers<unknown>() };
    calls.push(call);
    return call.promise;
  };
  const forwarder = new Forwarder({ ask }, createSystemClock());
  const write = (payload: number, { space = 'notes', type = 1, deadlineMs = 5_000 } = {}) =>
    forwarder
      .ask('node-2', commandPath, { space, type, payload }, deadlineMs)
      .catch((error) => error);
  const listSent = () =>
    calls.map(({ body }) => [body].flat().map((one) => (one as { payload: number }).payload));
  return { calls, write, listSent };
}

/** Write 1 is in flight alone, and so is the batch of 2 and 3. */
async function startBatch() {
  const primary = createPrimary();
  void primary.write(1);
  const answers = [primary.write(2, { deadlineMs: 100 }), primary.write(3)];
  await vi.advanceTimersByTimeAsync(20);
  expect(primary.listSent()).toEqual([[1], [2, 3]]);
  return { ...primary, answers };
}

test('the first write goes at once, and those behind it go together when it is answered', async () => {
  const { calls, write, listSent } = createPrimary();
  const answers = [write(1), write(2), write(3)];
  expect(listSent()).toEqual([[1]]);
  calls[0]?.resolve('one');
  await vi.advanceTimersByTimeAsync(0);
  expect(listSent()).toEqual([[1], [2, 3]]);
  calls[1]?.resolve(['two', 'three']);
  expect(await Promise.all(answers)).toEqual(['one', 'two', 'three']);
  expect(vi.getTimerCount()).toBe(0);
});

test('a write does not wait for another space or another type of write', () => {
  const { write, listSent } = createPrimary();
  void Promise.all([write(1), write(2, { space: 'other' }), write(3, { type: 2 })]);
  expect(listSent()).toEqual([[1], [2], [3]]);
});

test('a burst reaches a silent primary in a few requests', async () => {
  const { write, listSent } = createPrimary();
  for (let index = 0; index < 200; index += 1) void write(index);
  await vi.advanceTimersByTimeAsync(20);
  expect(listSent().map(({ length }) => length)).toEqual([1, 64, 64, 64, 7]);
});

test('each write of a batch keeps its own deadline', async () => {
  const { calls, answers } = await startBatch();
  await vi.advanceTimersByTimeAsync(80);
  calls[1]?.resolve(['two', 'three']);
  expect(await Promise.all(answers)).toMatchObject([{ sent: true }, 'three']);
});

test.each([true, false])('a lost batch tells each write whether it was sent: %s', async (sent) => {
  const { calls, answers } = await startBatch();
  calls[1]?.reject(new PeerError('lost', sent, null));
  expect(await Promise.all(answers)).toMatchObject([{ sent }, { sent }]);
  expect(calls).toHaveLength(2);
});

test('too few answers leave every outcome unknown', async () => {
  const { calls, answers } = await startBatch();
  calls[1]?.resolve(['two']);
  expect(await Promise.all(answers)).toMatchObject([{ sent: true }, { sent: true }]);
});

test('an older program gets single writes, and is offered a batch again a minute later', async () => {
  const { calls, answers, write, listSent } = await startBatch();
  calls[1]?.reject(new PeerStatusError('node-2', commandsPath, 404));
  await vi.advanceTimersByTimeAsync(0);
  void Promise.all([write(4), write(5)]);
  expect(listSent().slice(2)).toEqual([[2], [3], [4], [5]]);
  for (const [index, call] of calls.entries()) call.resolve(index);
  expect(await Promise.all(answers)).toEqual([2, 3]);
  await vi.advanceTimersByTimeAsync(60_000);
  void Promise.all([write(6), write(7), write(8)]);
  await vi.advanceTimersByTimeAsync(20);
  expect(listSent().slice(6)).toEqual([[6], [7, 8]]);
});
