// Records all machines of a lab, in the format that the runner's audit compares.
import { basename, dirname } from 'node:path';
import type { Machine } from '../machines/machine.ts';
import { FileRecorder } from './files.ts';
import { type HostRecord, MachineRecorder } from './machine-recorder.ts';
import { addOutsider } from './outsider.ts';

export type LabState = { readonly format: 1; readonly hosts: Readonly<Record<string, HostRecord>> };

/** `share`: the folder that all machines have mounted. Only records of one recorder can be compared. */
export function createRecorder(
  machines: readonly Machine[],
  share: { readonly folder: string; readonly mount: string },
): () => Promise<LabState> {
  const recorders = machines.map((machine) => ({
    machine,
    recorder: new MachineRecorder(machine, share.mount),
  }));
  const shared = new FileRecorder([]);
  const top = `/${basename(share.folder)}`;
  let outsider: Promise<void> | undefined;
  return async () => {
    outsider ??= addOutsider(machines[0]?.address ?? '');
    await outsider;
    const hosts = await Promise.all(
      recorders.map(async ({ machine, recorder }) => [machine.name, await recorder.record()]),
    );
    const files = Object.entries(shared.record(dirname(share.folder), undefined, [top]));
    const objects = Object.fromEntries(
      files.map(([path, lines]) => [share.mount + path.slice(top.length), lines]),
    );
    return {
      format: 1,
      hosts: { ...Object.fromEntries(hosts), 'the share': { objects, base: {} } },
    };
  };
}
