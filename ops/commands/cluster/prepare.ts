// `cluster prepare`: builds the base image of the test machines ahead of time.

import { print, printJson } from '../../cli/output.ts';
import { createHome, provideBase, provideExtraLayers, whyNoMachines } from '../../testbed/index.ts';

export type PrepareOptions = { readonly json?: boolean };

/** Exit code 1 if this system cannot run machines. */
export async function clusterPrepare(options: PrepareOptions): Promise<number> {
  const reason = await whyNoMachines(createHome());
  if (reason === undefined) await provideExtraLayers(await provideBase());
  if (options.json) printJson({ machines: reason === undefined, reason: reason ?? null });
  else if (reason === undefined) print('Machines are ready: `cluster up --hosts machines`');
  else print(`This system cannot run machines: ${reason}`);
  return reason === undefined ? 0 : 1;
}
