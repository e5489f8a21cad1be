// The file in a node's folder with the faults that it starts with.
import { mkdirSync, renameSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { nodeFiles } from '../state/layout.ts';

/** What a test node reads if its configuration names no file. It is far from where an operator looks. */
export const defaultFaultsFile = '/var/lib/misc/.test-node/faults.json';

/** Body of `POST /__test__/faults` for a node without faults. */
export const noFaults = JSON.stringify({ links: [], disk: [], clock_offset_ms: 0, rot: [] });

/** Writes atomically, because the node may be reading the file. */
export function writeFaultsFile(folder: string, id: string, text: string = noFaults): void {
  const { faults } = nodeFiles(folder, id);
  mkdirSync(dirname(faults), { recursive: true });
  writeFileSync(`${faults}.new`, text);
  renameSync(`${faults}.new`, faults);
  // A search for recently changed files must not lead to the fault.
  for (const path of [faults, dirname(faults)]) utimesSync(path, 0, 0);
}
