// Operation ids in a cluster that remembers them by time: what comes again does nothing, however late.
import { describe, expect, test } from 'vitest';
import { entryTypes, type Json } from '../../../cluster/model/entry.ts';
import type { WriteOperation } from '../../../cluster/store/operations.ts';
import { createStore, type Store, type StoreOptions } from '../../../cluster/store/store.ts';

const storedAt = '2026-01-05T10:00:00.000Z';
const hourMs = 3_600_000;

class Space {
  store: Store;
  wallMs = 1_767_600_000_000;
  readonly #options: StoreOptions;
  #batches = 0;

  constructor(options: StoreOptions = {}) {
    this.#options = options;
    this.store = createStore(options);
  }

  operate(operation: WriteOperation, lastingIds = true): string {
    this.wallMs += 1;
    this.#batches += 1;
    const payload = { batchId: `*${this.#batches}`, storedAt, operations: [operation] };
    const result = this.store.apply({
      epoch: 1,
      sequence: this.store.applied() + 1,
      hlc: { wallMs: this.wallMs, counter: 0 },
      type: entryTypes.operations,
      payload: (lastingIds ? { ...payload, lastingIds } : payload) as unknown as Json,
    });
    return result.kind === 'operations' ? (result.results[0] ?? '') : result.kind;
  }

  /** Another copy of the space that got its state. */
  copy(): Space {
    const copy = new Space(this.#options);
    copy.store.restore(JSON.parse(JSON.stringify(this.store.snapshot())), this.store.applied());
    copy.wallMs = this.wallMs;
    copy.#batches = this.#batches;
    return copy;
  }
}

/** As a client makes it at this moment. */
const uuidOf = (ms: number, tail = '000000000001'): string => {
  const time = ms.toString(16).padStart(12, '0');
  return `${time.slice(0, 8)}-${time.slice(8)}-7000-8000-${tail}`;
};

describe('operation ids', () => {
  test('a delete that found nothing does not delete what was stored since', () => {
    const space = new Space();
    const remove = { delete: 'a', operationId: 'd1' };
    expect(space.operate(remove)).toBe('not-found');
    expect(space.operate({ id: 'a', content: 'new' })).toBe('stored');
    expect(space.copy().operate(remove)).toBe('not-found');
    expect(space.operate(remove)).toBe('not-found');
    expect(space.store.get('a')).toMatchObject({ content: 'new' });
  });

  test('are known after any number of operations within the hour, on a copy that got the state too', () => {
    const space = new Space();
    space.operate({ id: 'a', content: 'first', operationId: 's1' });
    space.operate({ id: 'a', content: 'second', operationId: 's2' });
    for (let index = 0; index < 20_000; index += 1)
      space.operate({ id: `m-${index}`, content: 'x', operationId: `o-${index}` });
    for (const one of [space.copy(), space]) {
      expect(one.operate({ id: 'a', content: 'first', operationId: 's1' })).toBe('existing');
      expect(one.store.get('a')).toMatchObject({ content: 'second' });
    }
  });

  test('that tell their time are refused once they are forgotten, and newer ones are taken', () => {
    const space = new Space();
    const late = { id: 'a', content: 'first', operationId: uuidOf(space.wallMs) };
    space.operate(late);
    space.operate({ delete: 'a', operationId: uuidOf(space.wallMs, '000000000002') });
    space.wallMs += 2 * hourMs;
    space.operate({ id: 'b', content: 'x' });
    for (const one of [space.copy(), space]) {
      expect(one.operate(late)).toBe('too-late');
      expect(one.store.get('a')).toBeNull();
      expect(one.operate({ ...late, operationId: uuidOf(one.wallMs) })).toBe('stored');
    }
  });

  test('cannot fill the memory: the oldest go early, and are refused', () => {
    const space = new Space({ operations: { keptMax: 10, newestMax: 3 } });
    const first = { id: 'a', content: 'first', operationId: uuidOf(space.wallMs) };
    space.operate(first);
    for (let index = 0; index < 10; index += 1)
      space.operate({ id: `m-${index}`, content: 'x', operationId: uuidOf(space.wallMs) });
    // Ten of the client, and three of batches.
    expect((space.store.snapshot() as { operations: unknown[] }).operations).toHaveLength(13);
    expect(space.operate(first)).toBe('too-late');
  });

  test('of a cluster that is not finalized are remembered as the older release does, in its form', () => {
    const space = new Space({ operations: { newestMax: 2 } });
    space.operate({ id: 'a', content: 'x', operationId: 's1' }, false);
    expect(space.store.snapshot()).toMatchObject({
      operations: [
        ['s1', 'a'],
        ['*1', 's'],
      ],
    });
    expect(space.store.snapshot()).not.toHaveProperty('forgottenToMs');
    space.operate({ id: 'a', content: 'y' }, false);
    expect(space.operate({ id: 'a', content: 'x', operationId: 's1' }, false)).toBe('replaced');
  });
});
