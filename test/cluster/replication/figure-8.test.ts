// Figure 8 of the Raft paper, with three copies: an entry that a majority has can still be overwritten.
import { expect, it } from 'vitest';
import { defaultLimits, defaultTiming } from '../../../cluster/replication/timing.ts';
import { type Trio, trioWithPrimary } from './trio.ts';

/** Delivers the oldest message, unless it is to or from the absent node, or has an entry of the epoch `lost`. */
function deliverOne(trio: Trio, absent: string, lost?: number): void {
  const { to, message } = trio.mail.shift() ?? expect.unreachable();
  if (to === absent || message.from === absent) return;
  if (message.kind === 'append' && message.entries.some(({ epoch }) => epoch === lost)) return;
  trio.give(to, { kind: 'message', message });
}

/** Everybody restarts, and node-2 elects `id`. Nothing that the new primary has sent has arrived yet. */
function elect(trio: Trio, id: string, absent: string): number {
  trio.mail = [];
  for (const node of [id, 'node-2', absent]) trio.restart(node);
  for (let round = 0; round < 20; round += 1) {
    trio.now += defaultTiming.primarySilenceMs;
    trio.tick(id);
    while (trio.mail.length > 0) {
      deliverOne(trio, absent);
      if (trio.status(id).role === 'primary') return trio.status(id).epoch;
    }
  }
  return expect.unreachable(`${id} was not elected`);
}

it('a primary does not commit entries of an earlier epoch by counting their copies', () => {
  // (a) Only node-1 has the entries. They fill an append, so that they will travel without a newer one.
  const trio = trioWithPrimary();
  const { batchEntriesMax } = defaultLimits;
  for (let token = 1; token <= batchEntriesMax; token += 1) trio.propose('node-1', token);
  // (b) node-3 writes an entry of its epoch at the same place, and tells nobody.
  elect(trio, 'node-3', 'node-1');
  // (c) node-1 is back, and copies its old entries to node-2, but not the first one of its new epoch.
  const epoch = elect(trio, 'node-1', 'node-3');
  trio.mail = [];
  trio.now += defaultTiming.answerTimeoutMs;
  trio.tick('node-1');
  while (trio.mail.length > 0) deliverOne(trio, 'node-3', epoch);
  expect(trio.status('node-2')).toMatchObject({ lastEpoch: 1, lastSequence: batchEntriesMax });
  expect(trio.status('node-1').commit).toBeLessThan(2);
  // (d) node-3 is elected again, and overwrites what the majority had.
  const last = elect(trio, 'node-3', 'node-1');
  trio.deliver();
  for (const id of ['node-1', 'node-2', 'node-3'])
    expect(trio.status(id)).toMatchObject({ lastEpoch: last, lastSequence: 3, commit: 3 });
});
