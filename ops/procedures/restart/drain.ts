// The drain of a restart. Its id is kept on the host or in Kubernetes, so that a later call ends this drain and nobody else's.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { describeReason } from '../../cli/failure.ts';
import { waitFor } from '../../client/cluster-client.ts';
import type { Connection } from '../../client/connection.ts';
import { keptFolder, readHostFile, replaceHostFile } from '../../client/host-file.ts';
import { getPath, send } from '../../client/node-api.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import type { Subject } from './assess.ts';

const path = `${keptFolder}/restart-drain`;
/** Stands for the id from just before the order until its answer. */
const ordered = 'ordered';
const conflictMs = 10_000;
const drainMs = 30_000;

type DrainStatus = ResponseOf<'getDrainStatus'>;

export type OwnDrain = {
  isOpen(): boolean;
  /** Both take the URL of any serving node. */
  begin(url: string): Promise<void>;
  end(url: string): Promise<void>;
};

/** The place where the id of the drain is kept. `replace` fails if somebody else has changed it. */
type Keeper = {
  read(): Promise<string | null>;
  replace(from: string | null, to: string | null): Promise<void>;
};

function chooseKeeper(subject: Subject): Keeper {
  const { node, connection } = subject;
  const set = connection.statefulSet;
  if (set)
    return {
      read: async () => (await set.readNote('drain', node)).text ?? null,
      replace: (from, to) => set.replaceNote('drain', node, from ?? undefined, to),
    };
  const encode = (id: string | null) => (id === null ? null : Buffer.from(id));
  return {
    read: async () => (await readHostFile(subject, path)).bytes?.toString() ?? null,
    replace: (from, to) => replaceHostFile(subject, path, encode(from), encode(to)),
  };
}

/** Whether a restart has begun a drain and not seen it end. This needs no node that answers. */
export async function hasOpenDrain(subject: Subject): Promise<boolean> {
  return (await chooseKeeper(subject).read()) !== null;
}

/** Whether the node is drained because a restart has left it so. The next restart ends that drain. */
export async function hasOwnDrain(connection: Connection, node: string): Promise<boolean> {
  const id = await chooseKeeper({ node, connection, environment: connection.environment }).read();
  if (id === null) return false;
  const [{ url }] = await connection.serving();
  return isDrainOf(id, await readStatus(url, node));
}

function readStatus(url: string, node: string): Promise<DrainStatus> {
  const path = `/api/v1/cluster/nodes/${node}/drain/status`;
  return retryConflicts(() => getPath<DrainStatus>(url, path), conflictMs);
}

function isDrainOf(id: string, { state, drain_id }: DrainStatus): boolean {
  return state !== 'none' && (id === ordered || id === drain_id);
}

/** Adds what the operator should know to `notes`. */
export async function openDrain(subject: Subject, notes: string[]): Promise<OwnDrain> {
  const base = `/api/v1/cluster/nodes/${subject.node}`;
  const keeper = chooseKeeper(subject);
  let kept = await keeper.read();
  let id = kept;
  const remember = async (next: string | null): Promise<void> => {
    id = next;
    // A full disk must not prevent a restart.
    const problem = await keeper.replace(kept, next).catch(describeReason);
    if (problem === undefined) kept = next;
    else notes.push(problem);
  };
  const order = <Body>(url: string, verb: string) =>
    retryConflicts(() => send<Body>(url, 'POST', `${base}/${verb}`, undefined), conflictMs);
  return {
    isOpen: () => id !== null,
    begin: async (url) => {
      if ((await readStatus(url, subject.node)).state === 'none') {
        await remember(ordered);
        await remember((await order<ResponseOf<'drainNode'>>(url, 'drain')).drain_id);
      }
      await waitFor(
        async () => (await readStatus(url, subject.node)).state === 'drained',
        drainMs,
        () => 'it still had primaries or requests',
      );
    },
    end: async (url) => {
      if (id === null) return;
      if (isDrainOf(id, await readStatus(url, subject.node))) await order(url, 'undrain');
      await remember(null);
    },
  };
}
