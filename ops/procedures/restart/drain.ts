// The drain of a restart. Its id is kept on the host, so that a later call ends this drain and nobody else's.
import type { ResponseOf } from '../../../cluster/contract.ts';
import { describeReason } from '../../cli/failure.ts';
import { waitFor } from '../../client/cluster-client.ts';
import { type Host, keptFolder, readHostFile, replaceHostFile } from '../../client/host-file.ts';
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

/** Adds what the operator should know to `notes`. */
export async function openDrain(host: Host, notes: string[]): Promise<OwnDrain> {
  const { node } = host;
  const base = `/api/v1/cluster/nodes/${node}`;
  let { bytes } = await readHostFile(host, path);
  let id = bytes?.toString() ?? null;
  const remember = async (next: string | null): Promise<void> => {
    id = next;
    const wanted = next === null ? null : Buffer.from(next);
    // A full disk must not prevent a restart.
    const problem = await replaceHostFile(host, path, bytes, wanted).catch(describeReason);
    if (problem === undefined) bytes = wanted;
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
