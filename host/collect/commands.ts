// The calls of the functions in shell/probes.sh, by the name of the section that each prints.
import { isIP } from 'node:net';
import { quoteWords } from '../model/change.ts';
import type { Storage } from '../model/storage.ts';
import type { Commands } from '../shell/script.ts';

export function writeVolumeCommand(folder: string, { volumes }: Storage): string {
  return quoteWords('print_volume', folder, volumes.map(({ mountPoint }) => mountPoint).join('\n'));
}

/** `kind` begins the names of the sections. */
export function listNameCommands(names: readonly string[], kind = 'name'): Commands {
  return Object.fromEntries(
    names.map((name) => [`${kind}:${name}`, quoteWords('exec', 'getent', 'ahosts', name)]),
  );
}

/** The sections have the index of their address. A name has no route. */
export function listRouteCommands(addresses: readonly string[]): Commands {
  return Object.fromEntries(
    addresses.flatMap((address, index) =>
      isIP(address) ? [[`route:${index}`, `print_route ${address} ${isIP(address)}`]] : [],
    ),
  );
}
