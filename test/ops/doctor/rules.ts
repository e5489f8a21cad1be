// Rulesets as nft and iptables print them, on a host at 10.0.0.1 with one peer.
import { type Block, findBlocks, listFlows, parseChains } from '../../../host/network/blocks.ts';

const toEnd = (address: string) => ({ address, port: 7432, swimPort: 7946 });

export const flows = listFlows(toEnd('10.0.0.1'), toEnd('10.0.0.2'), 'eth0');

export function nft(rules: readonly string[], policy = 'accept', table = 'inet site'): string[] {
  return [
    `table ${table} {`,
    ...[
      '\tset peers {',
      '\t\telements = { 10.9.0.0/16,',
      '\t\t\t     10.0.0.2 timeout 1h }',
      '\t}',
    ],
    ...['\tchain open {', '\t\tth dport { 7432, 7946 } accept', '\t}'],
    '\tchain input {',
    `\t\ttype filter hook input priority filter; policy ${policy};`,
    ...rules.map((rule) => `\t\t${rule}`),
    ...['\t}', '}'],
  ];
}

export function ufw(rules: readonly string[]): string[] {
  return [
    ...['*filter', ':INPUT DROP [0:0]', ':ufw-not-local - [0:0]', ':ufw-user-input - [0:0]'],
    '-A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT',
    '-A INPUT -m conntrack --ctstate INVALID -j DROP',
    '-A INPUT -j ufw-not-local',
    '-A INPUT -j ufw-user-input',
    '-A INPUT -m limit --limit 3/min -j LOG --log-prefix "[UFW BLOCK] "',
    '-A ufw-not-local -m addrtype --dst-type LOCAL -j RETURN',
    '-A ufw-not-local -j DROP',
    ...rules.map((rule) => `-A ufw-user-input ${rule}`),
    'COMMIT',
  ];
}

/** Nothing listens on port 9. */
export function traceRules(lines: readonly string[], peers: readonly string[] = ['db-b']): Block[] {
  const blocks = findBlocks(parseChains(lines, lines), flows, (target) => target.endsWith(':9'));
  return peers.flatMap((peer) => blocks.map((block) => ({ ...block, peer })));
}
