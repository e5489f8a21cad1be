// Recognizes a restore that somebody has begun without a maintenance mark. A node that starts then, with its old data
// or with none, spoils it.
import { joinNames } from '../../../host/index.ts';
import { describeReason } from '../../cli/failure.ts';
import type { Connection } from '../connection.ts';
import { runOnHost } from '../host-file.ts';
import { engramWord } from '../ssh.ts';
import { listNodes } from './nodes.ts';

export type DataState =
  /** The old data is moved aside, and the restored data is not in place. */
  | { readonly node: string; readonly kind: 'interrupted' }
  /** `unstarted`: restored, and no node has run with it. `recovery`: the same for all nodes of one restore. */
  | { readonly node: string; readonly kind: 'unstarted' | 'used'; readonly recovery: string };

export const adviseOnRestore =
  'ask who is restoring the cluster; finish the restore or take it back, as under "If a restore is half done" in the runbook `point-in-time-recovery`';

/** A node begins its log before anything else. */
const readScript = `root=$(sudo -n ${engramWord} data --json | sed -n 's/.*"data_root":"\\([^"]*\\)".*/\\1/p')
[ -n "$root" ] && sudo -n sh -c '
  if [ ! -e "$1" ]; then ! ls -d "$1".before-restore-* > /dev/null 2>&1 || echo interrupted; exit; fi
  recovery=$(sed -n "s/.*\\"recovery\\": *\\"\\([0-9a-f]*\\)\\".*/\\1/p" "$1/restored.json" 2> /dev/null)
  if [ -n "$(ls "$1/wal" 2> /dev/null)" ]; then echo "used $recovery"; elif [ -n "$recovery" ]; then echo "unstarted $recovery"; fi' sh "$root"`;

/** Undefined for a host without data, or one that cannot say. */
async function readDataState(
  { environment }: Connection,
  node: string,
): Promise<DataState | undefined> {
  const { out } = await runOnHost({ node, environment }, readScript);
  const [kind, recovery = ''] = out.trim().split(' ');
  if (kind === 'interrupted') return { node, kind };
  return kind === 'unstarted' || kind === 'used' ? { node, kind, recovery } : undefined;
}

/** Returns a sentence if the states are those of a restore that is half done. Pure. */
export function describeHalfRestore(states: readonly DataState[]): string | undefined {
  const interrupted = states.filter(({ kind }) => kind === 'interrupted').map(({ node }) => node);
  if (interrupted.length > 0) return `a restore was interrupted on ${joinNames(interrupted)}`;
  const known = states.filter((state) => state.kind !== 'interrupted');
  const restored = known.find(({ kind }) => kind === 'unstarted');
  if (restored === undefined) return undefined;
  const others = known
    .filter(({ recovery }) => recovery !== restored.recovery)
    .map(({ node }) => node);
  if (others.length === 0) return undefined;
  return `a restore is half done: ${restored.node} has restored data that has never run, unlike ${joinNames(others)}`;
}

/** A restore needs its nodes stopped, so the other hosts are only asked if one of these is. */
export async function findHalfRestore(
  connection: Connection,
  nodes: readonly string[],
): Promise<string | undefined> {
  if (connection.statefulSet) return undefined;
  const isStopped = async (node: string): Promise<boolean> => {
    const { out } = await runOnHost(
      { node, environment: connection.environment },
      'systemctl is-active engram',
    );
    return /^(?:inactive|failed)$/m.test(out);
  };
  if (!(await Promise.all(nodes.map(isStopped))).includes(true)) return undefined;
  const members = await listNodes(connection).catch(describeReason);
  const all = new Set([...nodes, ...(typeof members === 'string' ? [] : members)]);
  const states = await Promise.all([...all].map((node) => readDataState(connection, node)));
  return describeHalfRestore(states.filter((state) => state !== undefined));
}
