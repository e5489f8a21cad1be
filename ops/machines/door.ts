// The folder through which commands on the operator's machine reach the supervisor.
import { chmodSync, copyFileSync, existsSync, linkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { clusterFiles } from '../layout.ts';
import { type ClusterRecord, usesTls, writeRecord } from '../state/record.ts';

/** The supervisor must be listening already. */
export function openDoor(record: ClusterRecord, folder: string): void {
  const { control, ca, door } = clusterFiles(folder);
  const socket = join(door, basename(control));
  chmodSync(control, 0o666);
  if (!existsSync(socket)) linkSync(control, socket);
  if (usesTls(record)) copyFileSync(ca, join(door, basename(ca)));
  writeRecord(door, { ...record, phase: 'running' });
}
