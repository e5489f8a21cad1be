// The calls of the shell functions that collect a service's facts, by the name of the section that each prints.
import { isIP } from 'node:net';
import { quoteWords } from '../model/change.ts';
import { shortShare } from '../model/disk-usage.ts';
import { firewallCommands } from '../network/host.ts';
import { collectorScript } from './scripts.precomputed.ts';

export type Commands = Readonly<Record<string, string>>;

/** Defines the functions, reads the clock, and asks systemd about the unit. */
export function writeUnitPrelude(unit: string): string {
  return `${collectorScript}\nreport_clock\n${quoteWords('load_unit', unit)}`;
}

type UnitTerms = {
  readonly controlGroup: string;
  /** The variables that hold no secret, so that their lines may leave the host. */
  readonly variables?: readonly string[];
  /** An option of the runtime. A line that sets it is named after it. */
  readonly option?: string;
};

/** These need the prelude above, and no privileges but those to read the journal. */
export function listUnitCommands({ controlGroup, variables = [], option = '' }: UnitTerms) {
  return {
    process: 'print_main_process',
    unit: 'print_properties',
    enabled: 'print_enabled',
    active: 'print_active',
    directives: quoteWords('print_directives', variables.join('|'), option),
    usage: quoteWords('print_usage', controlGroup),
    log: 'print_log',
    exits: 'print_exits',
  };
}

/** With `processName`, only the sockets of processes with that name count as the unit's. */
export function listHostCommands(unit: string, processName = '') {
  return {
    ...firewallCommands,
    devices: 'ip -o link',
    shaping: 'print_shaping',
    neighbours: 'ip neighbour show nud permanent',
    sockets: quoteWords('print_sockets', unit, processName),
    mounts: 'print_mounts',
    fstab: 'print_fstab',
  };
}

/** `suffix` tells the sections of several folders apart. */
export function listVolumeCommands(folder: string, suffix = ''): Commands {
  const percent = String(shortShare * 100);
  return {
    [`volume${suffix}`]: quoteWords('print_volume', folder),
    [`largest${suffix}`]: quoteWords('print_largest', folder, percent),
    [`files${suffix}`]: quoteWords('print_most_files', folder, percent),
    [`held${suffix}`]: quoteWords('print_held', folder, percent),
  };
}

export function listNameCommands(names: readonly string[]): Commands {
  return Object.fromEntries(
    names.map((name) => [`name:${name}`, quoteWords('getent', 'ahosts', name)]),
  );
}

/** `probe` is a call of `probe_tcp` or `probe_http` for the peer with that index. */
export function listLinkCommands(index: number, address: string, probe: string): Commands {
  const family = isIP(address);
  const route = quoteWords('print_route', address, String(family));
  return { ...(family !== 0 && { [`route:${index}`]: route }), [`tcp:${index}`]: probe };
}
