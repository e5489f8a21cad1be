// Which rule, route or queue decides about the packets between two nodes.
import { expect, test } from 'vitest';
import { findRoute } from '../../../host/network/routes.ts';
import { findLimiter } from '../../../host/network/shaping.ts';
import { flows, nft, traceRules, ufw } from './rules.ts';

const listRules = (lines: readonly string[]) => [
  ...new Set(traceRules(lines).map(({ rule, isCertain }) => (isCertain ? rule : `maybe ${rule}`))),
];

test.each([
  'ip saddr @peers drop',
  'ip saddr 10.0.0.2-10.0.0.9 reject with icmp port-unreachable',
  'iifname "eth*" udp dport != { 53, 123 } log prefix "no accept " drop comment "accept"',
  'iif != "lo" tcp sport 7000-8000 drop',
  'ip protocol tcp meta length > 1450 drop',
  'tcp dport vmap { 22 : accept, 7432 : drop }',
  'tcp dport 7432 dnat to 10.0.0.1:9',
])('`%s` is named among other rules that drop', (rule) => {
  expect(listRules(nft(['ip saddr 203.0.113.0/24 drop', rule, 'tcp dport 25 drop']))).toEqual([
    rule,
  ]);
});

test.each([
  'ip saddr != @peers drop',
  'ip6 saddr != ::1 drop',
  'tcp dport 7946 drop',
  'ct state invalid drop',
  'icmp type echo-request drop',
  'tcp dport 22 limit rate over 3/minute drop',
])('`%s` stops no packet of the cluster', (rule) => expect(listRules(nft([rule]))).toEqual([]));

test('the policy decides only if no rule or other chain accepts the packet', () => {
  const known = 'ct state vmap { established : accept, invalid : drop }';
  expect(listRules(nft([known, 'ip saddr @peers jump open'], 'drop'))).toEqual([]);
  expect(listRules(nft([known, 'ip saddr 10.1.0.0/16 goto open'], 'drop'))).toEqual([
    'policy drop',
  ]);
});

test('a rule that depends on something unknown is never blamed for certain', () => {
  expect(listRules(nft(['meta mark 0x1 accept'], 'drop'))).toEqual(['maybe policy drop']);
  for (const rule of [
    'limit rate over 9/second drop',
    'ip saddr . tcp dport { 10.0.0.2 . 22 } drop',
    'tcp dport 7432 redirect to :15001',
  ])
    expect(listRules(nft([rule]))).toEqual([`maybe ${rule}`]);
});

test('ufw is followed through its chains', () => {
  const tcp = '-s 10.0.0.0/25 -p tcp -m multiport --dports 22,7000:7500 -j ACCEPT';
  const udp = '-p udp -m udp --dport 7946 -m comment --comment "not -j DROP" -j ACCEPT';
  const ban = '! -s 10.0.0.9/32 -j REJECT --reject-with icmp-port-unreachable';
  expect(listRules(ufw([tcp, udp, ban]))).toEqual([]);
  expect(listRules(ufw([tcp]))).toEqual(['policy drop']);
  expect(listRules(ufw([ban, tcp, udp]))).toEqual([ban]);
});

test('of several routes that cover a peer, the one that its packets take is named', () => {
  const others = ['blackhole 10.0.0.0/8 ', '10.0.0.0/24 dev eth0 proto kernel scope link'];
  const refusal = 'RTNETLINK answers: No route to host';
  expect(findRoute([refusal, ...others, 'unreachable 10.0.0.2 '], 'eth0')).toMatchObject({
    text: 'unreachable 10.0.0.2',
    isSingle: true,
    alternative: 'dev eth0',
  });
  expect(findRoute([refusal, ...others], 'eth0')).toBeUndefined();
  const tunnel = ['10.0.0.2 dev wg0 table 52', ...others, 'default dev wg0 table 52 linkdown'];
  expect(findRoute(tunnel, 'eth0')?.text).toBe('default dev wg0 table 52');
});

const findFirst = (lines: readonly string[]) =>
  flows.flatMap(({ packet }) => findLimiter(lines, packet) ?? [])[0];

test('a class limits only the packets that its filter matches', () => {
  const shape = (match: string) => [
    'qdisc htb 5: dev eth0 root refcnt 2 r2q 10 default 0',
    'device eth0',
    'class htb 5:1 root prio 0 rate 4Kbit ceil 4Kbit',
    'filter parent 5: protocol ip pref 5 u32 chain 0 fh 800::800 flowid 5:1',
    `  match ${match}`,
  ];
  expect(findFirst(shape('00000369/0000ffff at 20'))).toBeUndefined();
  expect(findFirst(shape('0a000002/ffffffff at 16'))).toMatchObject({
    place: 'dev eth0 parent 5: classid 5:1',
    isHolding: true,
    isShared: false,
  });
  expect(findFirst(shape('0a000000/ff000000 at 16'))?.isShared).toBe(true);
});

test('a rate limit holds packets back only while it has a queue', () => {
  const qdisc = 'qdisc tbf 8001: dev eth0 root refcnt 2 rate 5Mbit burst 4Kb lat 400ms';
  expect(findFirst([qdisc, ' backlog 0b 0p'])?.isHolding).toBe(false);
  expect(findFirst([qdisc, ' backlog 120Kb 80p'])?.isHolding).toBe(true);
});
