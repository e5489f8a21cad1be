/**
 * The node's storage: the newest checkpoint and the write-ahead log after it, read back before anything else happens.
 */
import type { GroupImage } from '../../backup/image.ts';
import { StartError, sentenceOf } from '../../errors.ts';
import type { Disk } from '../../io/disk.ts';
import type { Logger } from '../../io/logger.ts';
import type { GroupId } from '../../model/ids.ts';
import type { PersistEffect } from '../../replication/effect.ts';
import { encodePersist, type GroupRecord } from '../../replication/record.ts';
import { createRecovery, type Recovery } from '../../replication/recovery.ts';
import type { PersistentState } from '../../replication/state.ts';
import { WalDamaged } from '../../wal/recovery.ts';
import { openWal, type Wal } from '../../wal/wal.ts';
import { dataFolder } from './data-folder.ts';

export type StorageDeps = {
  readonly disk: Disk;
  readonly logger: Logger;
  readonly wallMs: () => number;
  /** The disk failed: nothing can be acknowledged any more. */
  readonly onFailed: (cause: unknown) => void;
  /** A segment of the log ends at about this size, bytes. Default 16 MiB. */
  readonly segmentBytes?: number;
  /** For an inspection beside a running node, which must not need that node's memory a second time. */
  readonly skipsItems?: boolean;
};

type Opened = {
  readonly wal: Wal;
  readonly recovered: ReadonlyMap<GroupId, PersistentState>;
  /** Last record that the loaded checkpoint covers; 0 without one. */
  readonly checkpointed: number;
};

export class Storage {
  readonly wal: Wal;
  readonly recovered: ReadonlyMap<GroupId, PersistentState>;
  /** Last record that the newest checkpoint covers. */
  checkpointed: number;
  /** Bytes submitted for writing since the start. */
  bytesWritten = 0;
  readonly #deps: StorageDeps;
  /** Resolves with the last record submitted so far, once it is durable. */
  #written: Promise<number>;
  /** A whole state that is being written in parts. */
  #parts: Promise<number> | null = null;

  constructor(opened: Opened, deps: StorageDeps) {
    this.wal = opened.wal;
    this.recovered = opened.recovered;
    this.checkpointed = opened.checkpointed;
    this.#deps = deps;
    this.#written = Promise.resolve(opened.wal.lastSequence());
  }

  /** Resolves when the persist is durable; persists become durable in the order of the calls. */
  async persist(group: GroupId, effect: PersistEffect): Promise<void> {
    const records = encodePersist(group, effect);
    if (effect.installed === null) this.#writeTogether([...records]);
    else this.#writeByParts(records);
    try {
      await this.#written;
    } catch (cause) {
      this.#deps.onFailed(cause);
      throw cause;
    }
  }

  #writeTogether(records: readonly GroupRecord[]): void {
    // A persist without records keeps its place in the order: what was written before it must be durable first.
    if (records.length === 0) return;
    this.#count(records);
    const write = async (): Promise<number> => lastOf(await this.wal.appendBatch(records));
    this.#written = this.#parts === null ? write() : this.#parts.then(write);
  }

  /** A whole state may be long: each part is written before the next one is created, and all other writes wait. */
  #writeByParts(records: Iterable<GroupRecord>): void {
    const before = this.#parts;
    const write = async (): Promise<number> => {
      await before;
      let last = 0;
      for (const part of partsOf(records)) {
        this.#count(part);
        last = lastOf(await this.wal.appendBatch(part));
      }
      if (this.#parts === parts) this.#parts = null;
      return last;
    };
    const parts = write();
    this.#parts = parts;
    this.#written = parts;
  }

  #count(records: readonly GroupRecord[]): void {
    for (const { payload } of records) this.bytesWritten += payload.length;
  }

  /** The last record of all persists submitted so far; resolves when it is durable. */
  lastAsked(): Promise<number> {
    return this.#written;
  }

  /** Writes that wait behind a whole state have not reached the log yet. `persist` reports their failure. */
  async close(): Promise<void> {
    await this.#written.catch(() => undefined);
    await this.wal.close();
  }
}

/** Serialized bytes of a state that are in memory besides the state itself. */
const partBytes = 8 * 1024 * 1024;

function* partsOf(records: Iterable<GroupRecord>): Generator<readonly GroupRecord[]> {
  let part: GroupRecord[] = [];
  let bytes = 0;
  for (const record of records) {
    part.push(record);
    bytes += record.payload.length;
    if (bytes < partBytes) continue;
    yield part;
    part = [];
    bytes = 0;
  }
  if (part.length > 0) yield part;
}

function lastOf(sequences: readonly number[]): number {
  return sequences.at(-1) ?? 0;
}

export async function openStorage(dataRoot: string, deps: StorageDeps): Promise<Storage> {
  try {
    return await readStorage(dataRoot, deps);
  } catch (thrown) {
    if (!(thrown instanceof WalDamaged)) throw thrown;
    throw new StartError(thrown.message, { hint: damagedDataHint, cause: thrown });
  }
}

async function readStorage(dataRoot: string, deps: StorageDeps): Promise<Storage> {
  const folder = dataFolder(dataRoot);
  const { disk, logger, wallMs, segmentBytes } = deps;
  const recovery = createRecovery();
  const checkpointed = await readCheckpointInto(recovery, folder.checkpoints, deps);
  const wal = await openWal(
    {
      directory: folder.wal,
      firstSequence: checkpointed + 1,
      ...(segmentBytes === undefined ? {} : { segmentBytes }),
    },
    { disk, logger: logger.child('wal'), wallMs },
  );
  requireNoGap(wal, checkpointed, folder.wal);
  for await (const { type, payload } of wal.readFrom(checkpointed + 1)) {
    if (!recovery.add(type, payload)) logger.warn('unknown-record', { type });
  }
  const recovered = recovery.states();
  return new Storage({ wal, recovered, checkpointed }, deps);
}

/** This folder may hold the last copy of acknowledged writes, and only the other nodes can tell whether it does. */
export const damagedDataHint =
  'never empty the data directory by hand; `engram-ops node rebuild NODE` keeps the old data, and refuses unless all other nodes are alive; a node without a cluster needs a restore from a backup';

/** The code that reads checkpoints is loaded only if there is one. */
async function readCheckpointInto(
  recovery: Recovery,
  directory: string,
  { disk, skipsItems }: StorageDeps,
): Promise<number> {
  if ((await disk.list(directory)).length === 0) return 0;
  const { readCheckpoint } = await import('../../backup/checkpoint.ts');
  const checkpoint = await readCheckpoint(disk, directory, { skipsItems }).catch(
    (cause: unknown) => {
      throw new StartError(`Cannot read the newest checkpoint: ${sentenceOf(cause)}`, {
        hint: damagedDataHint,
        cause,
      });
    },
  );
  for (const image of checkpoint?.images ?? []) recovery.begin(image.group, toState(image));
  return checkpoint?.record ?? 0;
}

function toState({ promised, position, hlc, copies, state, entries, commit }: GroupImage) {
  const nothingPromised = { epoch: position.epoch, votedFor: null };
  return {
    hardState: promised ?? nothingPromised,
    base: { position, hlc, copies, state },
    entries,
    commit,
  };
}

function requireNoGap(wal: Wal, checkpointed: number, directory: string): void {
  const [first, last] = [wal.firstSequence(), wal.lastSequence()];
  if (first <= checkpointed + 1 && last >= checkpointed) return;
  throw new StartError(
    `Unexpected log in \`${directory}\` with records ${first} to ${last}, expected one that continues at record ` +
      `${checkpointed + 1}, where the newest checkpoint ends.`,
    { hint: damagedDataHint },
  );
}
