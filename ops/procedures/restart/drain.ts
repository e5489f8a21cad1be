// The drain of a restart. Its id is kept on the host or in Kubernetes, so that a later call ends this drain and nobody else's.
import type { ResponseOf } from '../../../cluster/contract.ts';
import type { Subject } from '../../checks/restart/assess.ts';
import { describeReason } from '../../cli/failure.ts';
import { waitFor } from '../../client/cluster-client.ts';
import { keptFolder, readHostFile, replaceHostFile } from '../../client/host-file.ts';
import { getPath, send } from '../../client/node-api.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';

const path = `${keptFolder}/restart-drain`;
/** Stands for the id from just before the order until its answer. */
const ordered = 'ordered';
const conflictMs = 10_000;
const drainMs = 30_000;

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
  const readStatus = (url: string) =>
    retryConflicts(
      () => getPath<ResponseOf<'getDrainStatus'>>(url, `${base}/drain/status`),
      conflictMs,
    );
  const order = <Body>(url: string, verb: string) =>
    retryConflicts(() => send<Body>(url, 'POST', `${base}/${verb}`, undefined), conflictMs);
  return {
    isOpen: () => id !== null,
    begin: async (url) => {
      if ((await readStatus(url)).state === 'none') {
        await remember(ordered);
        await remember((await order<ResponseOf<'drainNode'>>(url, 'drain')).drain_id);
      }
      await waitFor(
        async () => (await readStatus(url)).state === 'drained',
        drainMs,
        () => 'it still had primaries or requests',
      );
    },
    end: async (url) => {
      if (id === null) return;
      const { state, drain_id } = await readStatus(url);
      if (state !== 'none' && (id === ordered || id === drain_id)) await order(url, 'undrain');
      await remember(null);
    },
  };
}
