// The commands that `doctor` runs on a host with systemd: calls of the functions in host/shell/ and in node.sh.
import { isIP } from 'node:net';
import {
  type Addition,
  type Commands,
  listNameCommands,
  listRouteCommands,
  quoteWords,
  type Storage,
  withPort,
  writeProbesPrelude,
  writeVolumeCommand,
} from '../../../../host/index.ts';
import { markPath } from '../../../client/maintenance/mark.ts';
import type { NodeSettings } from '../facts.ts';
import { heapOption } from '../findings/traits.ts';
import type { LookOrder } from '../next-look.ts';
import { nodeScript } from './node.precomputed.ts';
import { type NodeVariables, nodeVariables } from './settings.ts';

/** What the examination of a node's host also collects. It needs no knowledge of the host. */
export const nodeAddition: Addition = {
  script: nodeScript,
  command: quoteWords('report_node', markPath, nodeVariables.join('|')),
  variables: ['NODE_OPTIONS', ...nodeVariables],
  option: heapOption,
};

export type Peer = {
  readonly id: string;
  readonly address: string;
  readonly scheme: string;
  readonly port: number;
  readonly swimPort: number;
};

export type Installation = {
  readonly program: string;
  readonly user: string;
  readonly config: string;
  readonly variables: NodeVariables;
  readonly settings: NodeSettings | null;
};

/** The entries of the data directory that the node uses. Other people's files there do not matter. */
const dataEntries = ['node.json', 'wal', 'wal-archive', 'checkpoints', 'patterns'];

export function writeFurtherPrelude({ user, program }: Installation): string {
  return `${writeProbesPrelude(user)}\n${nodeScript}\n${quoteWords('locate_program', program)}`;
}

/** Says which commands run one after the other. Those of one turn hang together, if a volume or the network does. */
export function listTurns(
  commands: Commands,
  { reason }: LookOrder,
): readonly (readonly string[])[] {
  const routes = Object.keys(commands).filter((name) => name.startsWith('route:'));
  return [
    // In later looks these run side by side, so that a check that hangs does not hide the version.
    ...(reason === 'first' ? [['check', 'program']] : []),
    [...routes, 'release', 'changed', 'secret', 'keys', 'certificate'],
    ['identity', 'segments', 'access', 'volume'],
  ];
}

/** What depends on the unit and the configuration, as root. `salt` makes the checksums of secrets useless to others. */
export function listFurtherCommands(
  installation: Installation,
  storage: Storage,
  peers: readonly Peer[],
  salt: string,
): Commands {
  const { program, config, settings } = installation;
  const engram = listProgramWords(installation);
  const ofProgram = {
    program: quoteWords('print_version', program, ...engram),
    release: 'print_release',
    check: quoteWords('check_configuration', ...engram),
  };
  if (settings === null) return ofProgram;
  return {
    ...ofProgram,
    ...listFileCommands(config, settings, salt),
    volume: writeVolumeCommand(settings.data, storage),
    identity: quoteWords('print_identity', settings.data),
    segments: quoteWords('print_log_files', settings.data),
    access: quoteWords('print_denied', settings.data, 'wal/*', ...dataEntries),
    ...listNetworkCommands(installation, settings, peers),
  };
}

/** These start the program, or read all of its release. Together they cost a host as much as its whole survey. */
const costly = ['program', 'release', 'check', 'udp'];

export function dropCostly(commands: Commands): Commands {
  return Object.fromEntries(Object.entries(commands).filter(([name]) => !costly.includes(name)));
}

/** Returns the words that run the program as the service does. */
function listProgramWords(
  { program, config, variables }: Installation,
  more: NodeVariables = {},
): readonly string[] {
  const assigned = Object.entries({ ...variables, ...more, ENGRAM_CONFIG: config });
  return ['as_user', 'env', ...assigned.map(([name, value]) => `${name}=${value}`), program];
}

function listFileCommands(config: string, settings: NodeSettings, salt: string): Commands {
  const { secretFile, keysFile, certificateFile } = settings;
  const files = [config, secretFile, certificateFile].filter((file) => file !== null);
  const commands: Record<string, string> = { changed: quoteWords('print_changed', ...files) };
  if (secretFile !== null) commands['secret'] = quoteWords('sum_secret', secretFile, salt);
  if (keysFile !== null) commands['keys'] = quoteWords('sum_keys', keysFile, salt);
  if (certificateFile !== null)
    commands['certificate'] = quoteWords('print_certificates', certificateFile);
  return commands;
}

function listNetworkCommands(
  installation: Installation,
  { clustered, seeds, advertised, secretFile, authorityFile }: NodeSettings,
  peers: readonly Peer[],
): Commands {
  const commands: Record<string, string> = {};
  if (clustered && peers.length > 0) {
    const sockets = peers.map(({ address, swimPort }) => withPort(address, swimPort));
    // A ping that is told the secret's file need not load the configuration.
    const secret = secretFile ? { ENGRAM_CLUSTER_SECRET_FILE: secretFile } : {};
    const engram = listProgramWords(installation, secret);
    commands['udp'] = quoteWords('ping_peers', sockets.join(' '), ...engram);
  }
  const names = [...seeds, advertised ?? []].flat().filter((name) => !isIP(name));
  for (const [index, peer] of peers.entries())
    commands[`tcp:${index}`] = connectCommand(peer, authorityFile);
  const routes = listRouteCommands(peers.map(({ address }) => address));
  return { ...commands, ...listNameCommands(names), ...routes };
}

export function connectCommand(
  { address, scheme, port }: Pick<Peer, 'address' | 'scheme' | 'port'>,
  authorityFile: string | null,
): string {
  const target = `${withPort(address, port)}/health/alive`;
  return quoteWords('probe_http', scheme, target, authorityFile ?? '');
}
