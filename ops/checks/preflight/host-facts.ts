// Facts of a host before a procedure starts: the script that collects them in one login, and the parser for its output.
import { engramWord } from '../../client/ssh.ts';

/** Facts of one host; null if unknown. */
export type PreflightFacts = {
  readonly version: string | null;
  readonly sudo: boolean;
  readonly systemctl: boolean;
  readonly curl: boolean;
  /** Free bytes on the file system of the data directory. */
  readonly freeBytes: number | null;
  /** The folder that was checked: the data directory, or its nearest existing parent. */
  readonly folder: string;
  /** The host's clock in Unix milliseconds, read first. */
  readonly clock: number | null;
  /** Listening sockets, such as `tcp:7432` and `udp:7946`. */
  readonly listening: ReadonlySet<string>;
  /** For each contacted peer, whether its HTTP port and its SWIM port answered this host. */
  readonly peers: ReadonlyMap<string, { readonly http: boolean; readonly swim: boolean }>;
};

/** A read-only POSIX script. Contacts the `peers` over HTTP and SWIM; there are none before the cluster exists. */
export function hostScript(
  peers: readonly string[],
  ports: { readonly http: number; readonly swim: number },
): string {
  // Contacts all peers in parallel: the timeout of two seconds then counts only once.
  const asked = peers.map(
    (peer) => `(
  for scheme in https http; do
    curl -fksS -o /dev/null --max-time 5 $scheme://${peer}:${ports.http}/health/alive 2>/dev/null && echo "http ${peer}" && break
  done
  for root in '' 'sudo -n'; do $root ${engramWord} ping ${peer}:${ports.swim} --node ${peer} --timeout 2s >/dev/null 2>&1 && echo "swim ${peer}" && break; done
) &`,
  );
  return `echo "clock $(date +%s%N)"
for tool in sudo systemctl curl; do command -v $tool >/dev/null 2>&1 && echo "has $tool"; done
sudo -n true >/dev/null 2>&1 && echo 'sudo works'
echo "version $(engram --version 2>/dev/null)"
folder=\${ENGRAM_DATA_DIR:-/var/lib/engram/data}
while [ ! -e "$folder" ]; do folder=$(dirname "$folder"); done
echo "disk $(df -Pk "$folder" | awk 'NR == 2 { print $4 }') $folder"
for kind in tcp tcp6 udp udp6; do
  [ ! -r /proc/net/$kind ] || sed "s/^/socket $kind /" /proc/net/$kind
done
${asked.join('\n')}
wait
echo end`;
}

/** Parses the output of the script; undefined if it is incomplete. */
export function readHostFacts(
  output: string,
  address: string | undefined,
): PreflightFacts | undefined {
  const lines = output.split('\n');
  if (!lines.includes('end')) return undefined;
  const after = (word: string): string | undefined =>
    lines.find((line) => line.startsWith(`${word} `))?.slice(word.length + 1);
  const named = (word: string) =>
    new Set(
      lines
        .filter((line) => line.startsWith(`${word} `))
        .map((line) => line.slice(word.length + 1)),
    );
  const has = named('has');
  const http = named('http');
  const swim = named('swim');
  const disk = /^(\d+) (.+)$/.exec(after('disk') ?? '');
  const clock = /^(\d{13})\d{6}$/.exec(after('clock') ?? '')?.[1];
  return {
    version: /^engram (\S+)$/.exec(after('version') ?? '')?.[1] ?? null,
    sudo: lines.includes('sudo works'),
    systemctl: has.has('systemctl'),
    curl: has.has('curl'),
    freeBytes: disk === null ? null : Number(disk[1]) * 1_024,
    folder: disk?.[2] ?? '',
    clock: clock === undefined ? null : Number(clock),
    listening: new Set(lines.flatMap((line) => listeningSocket(line, address))),
    peers: new Map(
      [...new Set([...http, ...swim])].map((peer) => [
        peer,
        { http: http.has(peer), swim: swim.has(peer) },
      ]),
    ),
  };
}

const listens = '0A';

/**
 * Parses `socket tcp  1: 0A00010A:1D08 00000000:0000 0A …`, a line of /proc/net with local address and port in
 * hexadecimal. With `address`, sockets bound to another address of the machine are ignored.
 */
function listeningSocket(line: string, address: string | undefined): readonly string[] {
  const match =
    /^socket (tcp|udp)6?\s+\d+: ([0-9A-F]+):([0-9A-F]{4}) [0-9A-F]+:([0-9A-F]{4}) ([0-9A-F]{2})/.exec(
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
