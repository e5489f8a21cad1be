// Facts of a host before a procedure starts: the commands that ask for them, and the reader of their answers.
import {
  linesOf,
  type Offset,
  readBasics,
  readRoom,
  sectionScript,
  type Transcript,
  writeProbesPrelude,
} from '../../../host/index.ts';
import { engramWord } from '../../client/ssh.ts';

/** Facts of one host; null if unknown. */
export type PreflightFacts = {
  readonly version: string | null;
  readonly sudo: boolean;
  readonly systemctl: boolean;
  /** Free bytes on the file system of the data directory. */
  readonly freeBytes: number | null;
  /** The folder that was checked: the data directory, or its nearest existing parent. */
  readonly folder: string;
  /** How far its clock is ahead of the operator's. */
  readonly clock: Offset | null;
  /** Listening sockets, such as `tcp:7432` and `udp:7946`. */
  readonly listening: ReadonlySet<string>;
  /** For each contacted peer, whether its HTTP port and its SWIM port answered this host. */
  readonly peers: ReadonlyMap<string, { readonly http: boolean; readonly swim: boolean }>;
};

type Ports = { readonly http: number; readonly swim: number };

/** A peer that does not answer takes up to ten seconds. */
const limitSeconds = 15;

/** The script extends its own PATH, so `LOGIN_PATH` has the one in which the operator's commands are looked up. */
const ownCommands = {
  sudo: 'sudo -n true',
  systemctl: 'PATH=$LOGIN_PATH; command -v systemctl',
  version: 'PATH=$LOGIN_PATH; engram --version 2>/dev/null',
  folder: 'echo "$near"',
  // `print_volume` also asks for the mount point, which needs the right to enter the folder.
  room: 'stat -f -c "%S %b %a %c %d %f" "$near"',
  // The examination of `host/` asks `ss`, which a new host or a pod may not have.
  'proc-net': `for kind in tcp tcp6 udp udp6; do
  [ ! -r /proc/net/$kind ] || sed "s/^/$kind /" /proc/net/$kind
done`,
};

/** Returns a read-only script that runs as the operator. There are no `peers` before the cluster exists. */
export function hostScript(peers: readonly string[], ports: Ports): string {
  const prelude = [
    'read_clock',
    'report clock 0 "$NOW"',
    writeProbesPrelude('root'),
    `locate_folder "\${ENGRAM_DATA_DIR:-/var/lib/engram/data}"`,
  ].join('\n');
  const probes = Object.fromEntries(peers.flatMap((peer) => listProbes(peer, ports)));
  return `export LOGIN_PATH="$PATH"\n${sectionScript({ ...ownCommands, ...probes }, limitSeconds, prelude)}`;
}

/** Returns the commands that succeed if the peer answers over HTTP and over SWIM, each with the name of its section. */
function listProbes(peer: string, ports: Ports): readonly (readonly [string, string])[] {
  const get = (scheme: string) =>
    `curl -fksS -o /dev/null --max-time 5 ${scheme}://${peer}:${ports.http}/health/alive`;
  const ping = `${engramWord} ping ${peer}:${ports.swim} --node ${peer} --timeout 2s`;
  return [
    [`http:${peer}`, `${get('https')} || ${get('http')}`],
    // Only root may read the cluster's secret.
    [`swim:${peer}`, `${ping} || sudo -n ${ping}`],
  ];
}

/** Reads the answers to the script. Returns undefined if they are incomplete. */
export function readHostFacts(
  transcript: Omit<Transcript, 'ending'>,
  peers: readonly string[],
  address: string | undefined,
): PreflightFacts | undefined {
  const { sections } = transcript;
  if (!Object.keys(ownCommands).every((name) => sections.has(name))) return undefined;
  const { clock } = readBasics(transcript);
  const [room] = linesOf(sections, 'room');
  const hasPassed = (name: string) => sections.get(name)?.code === 0;
  return {
    version: /^engram (\S+)$/.exec(linesOf(sections, 'version')[0] ?? '')?.[1] ?? null,
    sudo: hasPassed('sudo'),
    systemctl: hasPassed('systemctl'),
    freeBytes: room === undefined ? null : readRoom(room).bytes.free,
    folder: linesOf(sections, 'folder')[0] ?? '',
    clock: clock?.offset ?? null,
    listening: new Set(
      linesOf(sections, 'proc-net').flatMap((line) => listeningSocket(line, address)),
    ),
    peers: new Map(
      peers.map((peer) => [
        peer,
        { http: hasPassed(`http:${peer}`), swim: hasPassed(`swim:${peer}`) },
      ]),
    ),
  };
}

const listens = '0A';

/**
 * Parses `tcp  1: 0A00010A:1D08 00000000:0000 0A …`, a line of /proc/net with local address and port in
 * hexadecimal. With `address`, sockets bound to another address of the machine are ignored.
 */
function listeningSocket(line: string, address: string | undefined): readonly string[] {
  const match =
    /^(tcp|udp)6?\s+\d+: ([0-9A-F]+):([0-9A-F]{4}) [0-9A-F]+:([0-9A-F]{4}) ([0-9A-F]{2})/.exec(
      line,
    );
  if (match === null) return [];
  const [, kind = '', local = '', port = '', remotePort, state] = match;
  // A connected UDP socket belongs to a client, not to a server.
  if (kind === 'tcp' ? state !== listens : remotePort !== '0000') return [];
  const everywhere = /^0+$/.test(local);
  if (!everywhere && address !== undefined && local.length === 8 && local !== hexOf(address)) {
    return [];
  }
  return [`${kind}:${Number.parseInt(port, 16)}`];
}

/** An IPv4 address in the format of /proc/net on little-endian machines. */
function hexOf(address: string): string {
  return address
    .split('.')
    .reverse()
    .map((part) => Number(part).toString(16).padStart(2, '0'))
    .join('')
    .toUpperCase();
}
