// Finds the units that do the work of one that is only a name for them. The functions are pure.

import { groupBy } from '../model/change.ts';
import type { HostBasics } from '../model/host.ts';
import type { Properties } from '../model/unit.ts';

export type Instance = {
  /** Without `.service`. */
  readonly unit: string;
  readonly hosts: readonly string[];
};

/** `postgresql` is a wrapper that starts and stops `postgresql@15-main`, and `redis` is an alias of `redis-server`. */
export function listInstances(unit: string, hosts: readonly HostBasics[]): readonly Instance[] {
  const found = hosts.flatMap(({ host, properties }) =>
    listStandIns(unit, properties).map((name) => ({ name, host })),
  );
  return [...groupBy(found, ({ name }) => name)].map(([name, places]) => ({
    unit: name.replace(/\.service$/, ''),
    hosts: places.map(({ host }) => host),
  }));
}

function listStandIns(unit: string, properties: Properties): readonly string[] {
  const { Id: id = '', Type: type, ConsistsOf: parts = '' } = properties;
  if (id.endsWith('.service') && id !== `${unit}.service`) return [id];
  // Other units may be part of a service that has a process of its own.
  if (type !== 'oneshot') return [];
  return parts
    .split(' ')
    .filter((name) => name.endsWith('.service'))
    .toSorted();
}
