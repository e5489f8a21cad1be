// The addresses, ports and packet filter of a host, as shell/network.sh prints them. The functions are pure.
import { linesOf, type Row, readRows, type Sections } from './sections.ts';

export type Interface = {
  readonly name: string;
  readonly address: string;
  readonly hardware?: string | undefined;
  readonly mtu: number | null;
  /** The queueing discipline that delays, drops or throttles its packets, if it has one. */
  readonly shaping: string | null;
};

export type Listener = {
  readonly protocol: string;
  readonly address: string;
  readonly port: number;
  readonly process: string | null;
  readonly pid: number | null;
  /** Whether the socket belongs to the node's service. */
  readonly isOwn: boolean;
};

export type HostNetwork = {
  readonly interfaces: readonly Interface[];
  readonly listeners: readonly Listener[];
  /** The addresses from which and at which the operator has logged in. */
  readonly login: { readonly from: string | undefined; readonly at: string | undefined };
  /** The rules as each tool prints them, for the readers in network/. Undefined if neither has answered. */
  readonly filter:
    | { readonly nftables: readonly string[]; readonly iptables: readonly string[] }
    | undefined;
  /** The lines of `tc`. */
  readonly shaping: readonly string[];
  /** The static entries of `ip neighbour`. */
  readonly neighbours: readonly string[];
};

// 2: eth0    inet 10.0.0.5/24 brd 10.0.0.255 scope global eth0
const addressLine = /^\d+: (\S+)\s+inet6? ([\da-f.:]+)/;

/** Prints the section `login`. It must run before sudo, which drops the variable. */
export const reportLogin = 'echo; echo "login $SSH_CONNECTION"; echo login @exit 0';

export function readHostNetwork(sections: Sections): HostNetwork {
  const [from, , at] = linesOf(sections, 'login')[0]?.split(' ') ?? [];
  const hasFilter = ['nftables', 'iptables'].some((name) => sections.get(name)?.code === 0);
  return {
    interfaces: linesOf(sections, 'addresses').flatMap((line) => parseInterface(line, sections)),
    listeners: readRows(linesOf(sections, 'sockets'))('socket').map(parseListener),
    login: { from, at },
    filter: hasFilter
      ? { nftables: linesOf(sections, 'nftables'), iptables: linesOf(sections, 'iptables') }
      : undefined,
    shaping: linesOf(sections, 'shaping'),
    neighbours: linesOf(sections, 'neighbours'),
  };
}

function parseInterface(line: string, sections: Sections): readonly Interface[] {
  const [, name, address] = addressLine.exec(line) ?? [];
  if (name === undefined || address === undefined || address.startsWith('fe80:')) return [];
  const device = linesOf(sections, 'devices').find(
    (other) => /^\d+: ([^:@]+)/.exec(other)?.[1] === name,
  );
  const mtu = / mtu (\d+)/.exec(device ?? '')?.[1];
  const shaping = linesOf(sections, 'shaping').find(
    (other) => /^qdisc (netem|tbf|htb) /.test(other) && other.includes(` dev ${name} `),
  );
  return [
    {
      name,
      address,
      hardware: /link\/ether (\S+)/.exec(device ?? '')?.[1],
      mtu: mtu === undefined ? null : Number(mtu),
      shaping: shaping?.trim() ?? null,
    },
  ];
}

function parseListener([protocol = '', end = '', process, pid, own]: Row): Listener {
  return {
    protocol,
    address: end.replace(/:\d+$/, ''),
    port: Number(end.replace(/.*:/, '')),
    process: process || null,
    pid: pid ? Number(pid) : null,
    isOwn: own === 'own',
  };
}
