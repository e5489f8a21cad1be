// Generates the operations of a load: share of reads, key, and space.
import { createScrambledZipf, createZipf, type Random } from './zipf.ts';

export type Workload = {
  /** Share of reads, 0 to 1. */
  readonly reads: number;
  /** Share of writes of new memories among all operations. The remaining operations overwrite a memory. */
  readonly inserts?: number;
  /** YCSB's distribution `latest`: the newest memory is the most popular one. */
  readonly favorsLatest?: boolean;
  /** YCSB's distribution `zipfian`. */
  readonly isScrambled?: boolean;
  /** Number of different memories. Each is in one space, and they are spread over all spaces. */
  readonly keys: number;
  /** See `createZipf`. */
  readonly skew: number;
  readonly spaces: readonly string[];
  /** Length of the stored text in characters. */
  readonly valueBytes: number;
  /**
   * Prefix for unique ids, set if the history will be checked. Every store then writes a new memory, because an
   * overwritten memory could not be distinguished from a lost one.
   */
  readonly uniqueIds?: string;
};

export type LoadOperation = {
  readonly op: 'get' | 'store';
  readonly space: string;
  readonly id: string;
  /** Of a store. */
  readonly content: string;
  readonly isInsert?: boolean;
};

/**
 * Generates operation `index` of the load. Must be called once per index, in order. `generator` is part of the ids of
 * inserted memories, so that they are new whatever other generators and earlier runs have stored.
 */
export function createOperations(
  workload: Workload,
  random: Random,
  generator = 'new',
): (index: number) => LoadOperation {
  const { reads, inserts = 0, keys, skew, spaces, valueBytes, uniqueIds, favorsLatest } = workload;
  const draw = (workload.isScrambled ? createScrambledZipf : createZipf)(keys, skew, random);
  let newest = keys - 1;
  return (index) => {
    const choice = random();
    const isRead = choice < reads;
    const isInsert = !isRead && choice < reads + inserts && uniqueIds === undefined;
    if (isInsert) newest += 1;
    const key = isInsert ? newest : favorsLatest ? newest - draw() : draw();
    const space = spaceOf(spaces, key);
    const id = key < keys ? keyId(key) : `${generator}-${key}`;
    if (isRead) return { op: 'get', space, id, content: '' };
    if (uniqueIds === undefined)
      return { op: 'store', space, id, content: text(id, index, valueBytes), isInsert };
    const unique = `${uniqueIds}-${index}`;
    return { op: 'store', space, id: unique, content: `load ${unique}`, isInsert: true };
  };
}

/** One store for each key, so that reads find something: at most `count` of them, from key `first` on. */
export function fillingOf(
  { keys, spaces, valueBytes }: Workload,
  first = 0,
  count = keys,
): readonly LoadOperation[] {
  return Array.from({ length: Math.min(count, keys - first) }, (_, offset) => {
    const key = first + offset;
    const id = keyId(key);
    return { op: 'store', space: spaceOf(spaces, key), id, content: text(id, 0, valueBytes) };
  });
}

function keyId(key: number): string {
  return `key-${key}`;
}

function spaceOf(spaces: readonly string[], key: number): string {
  const space = spaces[key % spaces.length];
  if (space === undefined) throw new Error('A load needs a space.');
  return space;
}

/** A different text for each write: storing an unchanged text would be cheaper than a real write. */
function text(id: string, index: number, bytes: number): string {
  return `load ${id} ${index} `.padEnd(bytes, 'engram remembers ');
}
