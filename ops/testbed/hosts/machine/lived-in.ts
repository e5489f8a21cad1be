// What `--lived-in` adds to the machines of a cluster.
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  drawHabits,
  type Furnishing,
  firewallPackages,
  type Machine,
  providePackages,
} from '../../../../lab/index.ts';
import { ports } from '../../../client/ports.ts';
import { asFailure } from '../../state/lab-failure.ts';
import type { Base, LivedIn } from '../../state/spec.ts';
import { dataVolume } from './node-files.ts';

/** Builds those that are missing. */
export async function provideExtraLayers([, debian]: Base): Promise<LivedIn['layers']> {
  const provide = async ([name, packages]: readonly [string, readonly string[]]) => {
    const layers = await providePackages(debian, packages, () =>
      process.stderr.write(
        `engram-ops: installing ${packages.join(', ')} for the test machines; this happens once\n`,
      ),
    ).catch((error: unknown) => Promise.reject(asFailure(error)));
    return [name, layers.slice(0, -1)];
  };
  return Object.fromEntries(
    await Promise.all(Object.entries({ ...firewallPackages, operator: ['zsh'] }).map(provide)),
  );
}

export function planFurnishing(
  { seed, firewall }: LivedIn,
  host: string,
  hasVolume: boolean,
): Furnishing {
  return {
    ...drawHabits(seed, host),
    ...(firewall && { firewall }),
    unit: 'engram.service',
    tcp: [ports.http],
    udp: [ports.swim],
    volume: hasVolume ? dataVolume.path : undefined,
  };
}

/** ssh knows the hosts by other names, so the operator has an alias for each node. */
export function writeSshNames(operator: Machine, nodes: readonly Machine[]): void {
  const knownHosts = 'home/ops/.ssh/known_hosts';
  const names = new Map(nodes.map(({ name }, index) => [name, `srv${4_101 + index}.mgmt.example`]));
  for (const { name, address } of nodes) {
    appendFileSync(join(operator.root, 'etc/hosts'), `${address} ${names.get(name)}\n`);
    appendFileSync(
      join(operator.root, 'home/ops/.ssh/config'),
      `Host ${name}\n  HostName ${names.get(name)}\n`,
    );
  }
  const keys = readFileSync(join(operator.root, knownHosts), 'utf8');
  operator.write(
    knownHosts,
    keys.replaceAll(/^\S+/gm, (name) => names.get(name) ?? name),
  );
}
