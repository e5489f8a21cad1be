// What the key files of a cluster say together. Pure. The number of hosts that agree decides nothing.
import { isDeepStrictEqual } from 'node:util';
import { isRevoked, type KeyRow, revokeRow } from '../../../cluster/contract.ts';
import { Refusal } from '../../cli/failure.ts';

export type KeyHolder = {
  /** A node, or the path of the operator's copy. */
  readonly name: string;
  readonly isCopy: boolean;
  readonly keys: readonly KeyRow[];
  /** Ids that the node remembers as revoked, whatever its file says. */
  readonly remembered?: readonly string[];
  /** When the file last changed. Unlike the modification time, `cp -p` cannot set it back. */
  readonly changedMs: number;
};

export type KeyState = {
  readonly row: KeyRow;
  /** `new`: the files that lack it are older than the key, so it cannot have been removed from them. */
  readonly state: 'valid' | 'revoked' | 'new' | 'undecided';
  /** Nodes whose file has it, and not as revoked. */
  readonly on: readonly string[];
  readonly hasVersions: boolean;
};

/** `isComplete`: every node's file was read. A key that only the operator's copy has is left out. */
export function compareKeys(files: readonly KeyHolder[], isComplete: boolean): readonly KeyState[] {
  const nodes = files.filter(({ isCopy }) => !isCopy);
  const ids = new Set(files.flatMap(({ keys }) => keys.map(({ id }) => id)));
  return [...ids].flatMap((id): KeyState[] => {
    const findRows = ({ keys }: KeyHolder) => keys.filter((row) => row.id === id);
    const holders = nodes.filter((file) => findRows(file).some((row) => !isRevoked(row)));
    const on = holders.map(({ name }) => name);
    const revoked = files.flatMap(findRows).find(isRevoked);
    if (revoked) return [{ row: revoked, state: 'revoked', on, hasVersions: false }];
    const [row, ...others] = holders.flatMap(findRows);
    if (row === undefined) return [];
    const witness = nodes.find(({ remembered }) => remembered?.includes(id));
    if (witness)
      return [{ row: revokeRow(row, witness.changedMs), state: 'revoked', on, hasVersions: false }];
    const hasVersions = others.some((other) => !isDeepStrictEqual(other, row));
    if (hasVersions) return [{ row, state: 'undecided', on, hasVersions }];
    if (holders.length === nodes.length) return [{ row, state: 'valid', on, hasVersions }];
    // Older releases revoke a key by removing it. The clock of whoever created it may have been ahead.
    const sinceMs = Math.min(Date.parse(row.created_at), ...holders.map((one) => one.changedMs));
    const isNew = files.every((file) => findRows(file).length > 0 || file.changedMs < sinceMs);
    return [{ row, state: isComplete && isNew ? 'new' : 'undecided', on, hasVersions }];
  });
}

/** Adds or replaces rows, but never a revoked one by a valid one. */
export function putRows(keys: readonly KeyRow[], rows: readonly KeyRow[]): readonly KeyRow[] {
  const byId = new Map(keys.map((row) => [row.id, row]));
  for (const row of rows) {
    const old = byId.get(row.id);
    if (!(old && isRevoked(old)) || isRevoked(row)) byId.set(row.id, row);
  }
  return [...byId.values()];
}

/** For this long after a replacement, a repeat belongs to it. Later, it replaces the new key in turn. */
const repeatMs = 3_600_000;

/** `saved`: the id in the file for the new secret. `next`: the new key, if an earlier call has created it. */
export function planReplacement(
  states: readonly KeyState[],
  name: string,
  saved: string | undefined,
  nowMs: number,
): { readonly old: KeyRow; readonly next?: KeyRow } {
  const named = states.filter(({ row }) => row.name === name || row.id === name);
  const next = states.find(({ row, state }) => row.id === saved && state !== 'revoked')?.row;
  const precedes = ({ row }: KeyState) =>
    row.name === next?.name && Date.parse(row.created_at) < Date.parse(next.created_at);
  const live = named.filter(({ state }) => state !== 'revoked');
  const others = live.filter(({ row }) => row !== next);
  if (next && others.length === 1 && others[0] && precedes(others[0]))
    return { old: others[0].row, next };
  const sinceMs = Math.max(nowMs - repeatMs, Date.parse(next?.created_at ?? ''));
  const ended = named.findLast(
    (one) => precedes(one) && Date.parse(one.row.expires_at ?? '') >= sinceMs,
  );
  if (next && others.length === 0 && ended) return { old: ended.row, next };
  const [only] = live;
  if (only === undefined || live.length > 1)
    throw new Refusal(`refused: ${live.length} valid keys are called ${name}`, {
      hint: 'take the id of the key from `engram-ops key list`, and give it in place of the name',
    });
  if (only.state === 'undecided')
    throw new Refusal(`refused: the nodes disagree about the key ${only.row.id}`, {
      hint: 'it may have been revoked; see `engram-ops key sync --dry-run`',
    });
  return { old: only.row };
}
