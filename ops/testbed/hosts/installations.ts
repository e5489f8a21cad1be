// How Engram gets onto each of the lab's three kinds of host.
import type { Isolation } from '../../../lab/index.ts';
import type { Installation } from '../nodes/cluster.ts';
import { onLoopback } from './loopback/install.ts';
import { onMachines } from './machine/install.ts';
import { inNamespaces } from './namespace/install.ts';

const installations: Readonly<Record<Isolation, Installation>> = {
  machine: onMachines,
  namespace: inNamespaces,
  loopback: onLoopback,
};

export function installationOf({ isolation }: { readonly isolation: Isolation }): Installation {
  return installations[isolation];
}
