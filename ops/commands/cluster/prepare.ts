// `cluster prepare`: builds the base image of the test machines ahead of time.

import { statfsSync } from 'node:fs';
import { shortShare } from '../../../host/index.ts';
import { print, printJson } from '../../cli/output.ts';
import { createHome, provideBase, provideExtraLayers, whyNoMachines } from '../../testbed/index.ts';

export type PrepareOptions = { readonly json?: boolean };

/** Exit code 1 if this system cannot run machines. */
export async function clusterPrepare(options: PrepareOptions): Promise<number> {
  const home = createHome();
  const reason = await whyNoMachines(home);
  if (reason === undefined) await provideExtraLayers(await provideBase());
  warnOfFullDisk(home);
  if (options.json) printJson({ machines: reason === undefined, reason: reason ?? null });
  else if (reason === undefined) print('Machines are ready: `cluster up --hosts machines`');
  else print(`This system cannot run machines: ${reason}`);
  return reason === undefined ? 0 : 1;
}

function warnOfFullDisk(home: string): void {
  const { blocks, bfree, bavail } = statfsSync(home);
  if (bavail >= (blocks - bfree + bavail) * shortShare) return;
  process.stderr.write(
    `engram-ops: less than ${100 * shortShare}% of the disk of \`${home}\` is free. Test nodes share that disk and report it as filling up, which fails scenarios
hint: free some space, or set ENGRAM_OPS_HOME and TMPDIR to folders on another disk\n`,
  );
}
