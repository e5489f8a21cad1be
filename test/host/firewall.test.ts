// The service listens on the TCP port 5000 of 10.0.0.1, and reaches its peer 10.0.0.2 by eth0.
import { expect, test } from 'vitest';
import { ties } from '../../host/model/change.ts';
import { examineFacts } from './hosts.ts';

type Tie = keyof typeof ties;

function writeSet(name: string, element: string): readonly string[] {
  return [`\tset ${name} {`, `\t\telements = { ${element} }`, '\t}'];
}

function writeNft(hook: string, rule?: string, table = 'inet site'): readonly string[] {
  return [
    `table ${table} {`,
    ...writeSet('peers', '10.0.0.2'),
    ...writeSet('banned', '192.0.2.7'),
    '\tchain main {',
    `\t\ttype filter hook ${hook} priority filter; policy accept;`,
    ...(rule ? [`\t\t${rule}`] : []),
    '\t}',
    '}',
  ];
}

const writeIptables = (...lines: readonly string[]) => ['*filter', ...lines, 'COMMIT'];
const listTies = (before: readonly string[], now: readonly string[]) =>
  examineFacts('firewall', before, now).changes.map(({ tie }) => tie);

test.each<[string, string, Tie]>([
  ['input', 'tcp dport 5000 drop', 'blocking'],
  ['input', 'tcp dport { 22, 4000-6000 } counter reject with tcp reset', 'blocking'],
  ['input', 'ip saddr 10.0.0.0/24 drop', 'blocking'],
  ['input', 'ip daddr 10.0.0.1 drop', 'blocking'],
  ['input', 'ip saddr @peers drop', 'blocking'],
  ['input', 'ip saddr != 10.0.0.0/8 tcp dport 5000 drop', 'blocking'],
  ['input', 'tcp dport vmap { 22 : accept, 5000 : drop }', 'blocking'],
  ['input', 'tcp dport 5000 limit rate over 5/second drop', 'blocking'],
  ['input', 'meta l4proto tcp tcp dport 5000 counter xt target "REJECT"', 'blocking'],
  ['prerouting', 'tcp dport 5000 notrack', 'blocking'],
  ['prerouting', 'tcp dport 5000 redirect to :81', 'blocking'],
  ['postrouting', 'oifname "eth0" ip protocol tcp snat to 192.0.2.9', 'blocking'],
  ['output', 'meta skuid 998 drop', 'applied'],
  ['output', 'meta mark set 0x00000001', 'applied'],
  ['input', 'meta length > 1000 drop', 'applied'],
  ['input', 'tcp dport 5000 limit rate 5/second accept', 'remote'],
  ['input', 'tcp flags fin,syn / fin,syn drop', 'remote'],
  ['input', 'tcp dport 5000 accept', 'none'],
  ['input', 'tcp dport 22 drop comment "not 5000"', 'none'],
  ['input', 'udp dport 5000 drop', 'none'],
  ['input', 'ip saddr 192.0.2.7 tcp dport 5000 drop', 'none'],
  ['input', 'ip saddr @banned tcp dport 5000 drop', 'none'],
  ['input', 'ip daddr 10.0.0.2 drop', 'none'],
  ['input', 'iifname "docker0" drop', 'none'],
  ['input', 'ct state invalid drop', 'none'],
  ['input', 'ct original ip daddr 192.0.2.7 drop', 'none'],
  ['forward', 'tcp dport 5000 drop', 'none'],
  ['postrouting', 'ip saddr 172.17.0.0/16 snat to 10.0.0.1', 'none'],
])('on the hook %s, the new rule `%s` has the tie %s', (hook, rule, tie) => {
  expect(listTies(writeNft(hook), writeNft(hook, rule))).toEqual([ties[tie]]);
});

test.each<[string, Tie]>([
  ['tcp dport 5000 accept', 'blocking'],
  ['ct state established,related accept', 'applied'],
  ['tcp dport 22 accept', 'none'],
  ['tcp dport 5000 drop', 'none'],
])('the loss of `%s` has the tie %s', (rule, tie) => {
  expect(listTies(writeNft('input', rule), writeNft('input'))).toEqual([ties[tie]]);
});

test.each<[string, Tie]>([
  ['-A INPUT -p tcp -m multiport --dports 22,5000 -j REJECT', 'blocking'],
  ['-A OUTPUT -d 10.0.0.2/32 -j LOGDROP', 'blocking'],
  ['-A PREROUTING -p tcp -m tcp --dport 5000 -j CT --notrack', 'blocking'],
  ['-A INPUT -p tcp -m tcp --dport 5000 -m limit --limit 1/sec -j ACCEPT', 'blocking'],
  [':INPUT DROP', 'applied'],
  [':FORWARD DROP', 'none'],
  ['-A ufw-user-forward -j DROP', 'none'],
  ['-A ufw-user-input -s 10.0.0.1/32 -j DROP', 'none'],
  ['-A INPUT -p udp -m udp --dport 5000 -j DROP', 'none'],
  ['-A INPUT -s 192.0.2.7/32 -j DROP', 'none'],
  ['-A INPUT -p tcp -m tcp --dport 5000 -j LOG', 'none'],
])('the new line `%s` of iptables has the tie %s', (line, tie) => {
  expect(listTies(writeIptables(), writeIptables(line))).toEqual([ties[tie]]);
});

test('a table for IPv6 does not meet peers that have IPv4', () => {
  const write = (rule?: string) => writeNft('input', rule, 'ip6 site');
  expect(listTies(write(), write('tcp dport 5000 drop'))).toEqual([ties.none]);
});

test('a chain that now drops by its policy is tied', () => {
  const closed = writeNft('input').map((line) => line.replace('accept', 'drop'));
  expect(listTies(writeNft('input'), closed)).toEqual([ties.applied]);
});

test('a set is tied if a peer has come into it', () => {
  const ban = (address: string) =>
    writeNft('input').map((one) => one.replace('192.0.2.7', address));
  expect(listTies(writeNft('input'), ban('10.0.0.2'))).toEqual([ties.likely, ties.none]);
  expect(listTies(writeNft('input'), ban('192.0.2.8'))).toEqual([ties.none]);
});

test('an IPsec policy for a peer is left to its owner, with the command that shows it', () => {
  const policy = 'src 10.0.0.1/32 dst 10.0.0.2/32 dir out priority 0 tmpl proto esp';
  expect(examineFacts('firewall', ['table xfrm'], ['table xfrm', policy])).toMatchObject({
    offered: [],
    asked: 'it guards access',
    shown: [{ what: 'rules for the service', command: 'sudo ip xfrm policy' }],
  });
});

test("the service's rules are listed apart from the others, and a comment is no change", () => {
  const now = writeIptables(
    '-A INPUT -s 192.0.2.7/32 -j DROP',
    '-A INPUT -s 10.0.0.2/32 -j DROP',
    '-A INPUT -m comment --comment "new" -j DROP',
  );
  const before = writeIptables('-A INPUT -m comment --comment "old" -j DROP');
  expect(examineFacts('firewall', before, now).shown).toMatchObject([
    { diff: ['+ *filter : -A INPUT -s 10.0.0.2/32 -j DROP'], command: 'sudo iptables-save' },
    { diff: ['+ *filter : -A INPUT -s 192.0.2.7/32 -j DROP'], what: 'other rules' },
  ]);
});
