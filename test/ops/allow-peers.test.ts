// Which exceptions `node allow-peers` plans, where it saves them, and when it leaves them to another owner.
import { assert, expect, test } from 'vitest';
import {
  type FirewallSurvey,
  planExceptions,
  saveLines,
} from '../../ops/commands/node/allow-peers/plan.ts';
import { nft, traceRules, ufw } from './doctor/rules.ts';

function plan(lines: readonly string[], survey: Partial<FirewallSurvey> = {}) {
  const [block, ...more] = traceRules(lines);
  assert(block);
  const { exceptions, ...rest } = planExceptions([block, ...more], {
    ...{ nftables: lines.join('\n'), iptables: lines.join('\n'), hasIptables: true },
    ...{ manager: undefined, mention: undefined, file: '', saved: '', ...survey },
  });
  const added = exceptions.flatMap(({ line }) => line ?? []);
  const save = (text: string) => saveLines(text, block, added);
  return { ...rest, save, commands: exceptions.map(({ add }) => add) };
}

const gossip = ['udp dport 7946 drop'];

test('an exception names one address and port, and a reply must belong to a connection', () => {
  expect(plan(nft(['tcp sport 7432 drop']))).toMatchObject({
    file: null,
    foreignOwner: undefined,
    commands: [
      `nft 'insert rule inet site input ip saddr 10.0.0.2 tcp sport 7432 ct state established accept comment "engram"'`,
    ],
  });
});

test('a folder that the chain includes gets the exception, unless a rule could come first', () => {
  const survey = {
    file: '/etc/nftables.conf',
    saved: nft(['include "/etc/in.d/*.nft"']).join('\n'),
  };
  expect(plan(nft([], 'drop'), survey).file).toBe('/etc/in.d/engram-peers.nft');
  expect(plan(nft(gossip), survey).file).toBe('/etc/nftables.conf');
  expect(plan(nft(gossip, 'accept', 'inet bans'), survey).file).toBeNull();
});

test('the saved rules of iptables keep every line, and gain one in the right table', () => {
  const rules = [
    '*filter',
    ':INPUT ACCEPT [0:0]',
    '# Why.',
    '-A INPUT -p udp --dport 7946 -j DROP',
  ];
  const saved = ['*nat', ':INPUT ACCEPT [0:0]', 'COMMIT', ...rules, 'COMMIT', ''].join('\n');
  const line = '-A INPUT -s 10.0.0.2 -p udp --dport 7946 -m comment --comment engram -j ACCEPT';
  expect(plan(rules, { file: '/rules', saved }).save(saved)).toBe(saved.replace('#', `${line}\n#`));
});

test('the rules of ufw are changed with ufw', () => {
  expect(plan(ufw(['-p tcp -j ACCEPT'])).commands).toEqual([
    'ufw prepend allow in proto udp from 10.0.0.2 to 10.0.0.1 port 7946 comment engram',
  ]);
});

test.each([
  ['firewalld', nft(gossip, 'accept', 'inet firewalld'), {}],
  ['fail2ban', nft(gossip, 'accept', 'inet f2b-table'), {}],
  ['whoever wrote its comment', nft(['ip saddr 10.0.0.2 drop comment "SEC-41"']), {}],
  ['shorewall', nft(gossip), { manager: 'shorewall' }],
  ['/usr/local/sbin/wall', nft(gossip), { mention: '/usr/local/sbin/wall' }],
  ['iptables', nft(gossip, 'accept', 'ip filter').map((l) => l.replace('n input', 'n INPUT')), {}],
])('a rule of %s is left to its owner', (owner, lines, survey) => {
  expect(plan(lines, survey).foreignOwner).toBe(owner);
});
