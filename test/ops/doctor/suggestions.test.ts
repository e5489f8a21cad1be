// Which one directive or key `doctor` blames, when it suggests an edit, and when it leaves a node alone.
import { expect, test } from 'vitest';
import { readReachedLimits } from '../../../host/model/unit.ts';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import type { Exit, NodeFacts } from '../../../ops/commands/doctor/facts.ts';
import { reportOf, reportText } from '../../../ops/commands/doctor/report.ts';
import { type Host, healthy, now, type Writable } from './facts.ts';

const dropIn = '/etc/systemd/system/engram.service.d/site.conf';

function createCluster(lines: readonly string[] = [], file = dropIn) {
  const facts = healthy(['db-a', 'db-b', 'db-c']);
  const [peer, node] = facts.nodes as [Writable<NodeFacts>, Writable<NodeFacts>];
  const host = node.host as Host;
  host.service.directives = lines.map((line) => ({ file, line, name: line.replace(/=.*/, '') }));
  const fail = (exit: Partial<Exit> = {}) => {
    Object.assign(node.api, { health: null, failure: { kind: 'silent', text: 'timed out' } });
    host.network.links = [];
    host.service.state = 'failing';
    const usual = { at: 0, agoMs: 0, crashed: false, outOfMemory: false, error: null };
    host.service.exits = [{ ...usual, status: 'status=1/FAILURE', result: 'exit-code', ...exit }];
  };
  const report = (only?: string) => reportOf(facts, diagnose(facts), only);
  const listSuggestions = () => report().findings.flatMap(({ suggestion }) => suggestion ?? []);
  return { facts, peer, node, host, fail, report, listSuggestions };
}

test('of two low limits, only the one that the node has hit is a finding', () => {
  const { host, fail, report, listSuggestions } = createCluster([
    'LimitNOFILE=1024',
    'CPUQuota=40%',
  ]);
  Object.assign(host.service.limits, { openFiles: 1_024, cpus: 0.4 });
  expect(report()).toMatchObject({ ok: true, notices: { length: 2 } });
  fail({ error: 'EMFILE' });
  expect(listSuggestions()).toEqual([
    `in ${dropIn} replace [LimitNOFILE=1024] with [LimitNOFILE=65536]`,
  ]);
});

test('a running node has reached a limit if it is often throttled, or nearly out of files', () => {
  const read = (...lines: string[]) =>
    readReachedLimits(new Map([['usage', { code: 0, lines }]]), 100);
  expect(read('files 30', 'nr_periods 900', 'nr_throttled 9', 'high 0')).toEqual([]);
  expect(read('files 99', 'nr_periods 900', 'nr_throttled 400')).toEqual(['openFiles', 'cpus']);
});

test.for([
  ['SystemCallFilter=@basic-io', { status: 'status=31/SYS' }, dropIn],
  ['User=nobody2', { status: 'status=217/USER' }, dropIn],
  ['MemoryMax=4G', { result: 'oom-kill', outOfMemory: true }, dropIn],
  [
    'ExecStart=engram start --tls --config /a',
    { status: 'status=2/X', error: "Unknown option '--tls'." },
    dropIn,
  ],
  [
    'ExecStart=engram start --cfg /a',
    { status: 'status=2/X', error: "Unknown option '--cfg'." },
    dropIn,
  ],
  ['WatchdogSec=30', { result: 'watchdog' }, '/etc/systemd/system/service.d/all.conf'],
] as const)('%s is named, and left to its owner', ([line, exit, file]) => {
  const { host, fail, report, listSuggestions } = createCluster([line], file);
  host.service.limits.memory = 2 ** 32;
  fail(exit);
  expect(report().findings[0]?.object?.name).toBe(line.replace(/=.*/, ` in ${file}`));
  expect(listSuggestions()).toEqual([]);
});

test.for([
  ['Unexpected value for `router.request_timeout_ms`: no', ['unset router.request_timeout_ms']],
  ['Unexpected key `server.workers`, expected one of', ['unset server.workers']],
  ['Unexpected value for `security.auth_mode`: no', []],
  ['Unexpected key `router.auth_mode`, expected one of', []],
  ['Unexpected key `persistence.dta_rot`, did you mean `persistence.data_root`?', []],
] as const)('for "%s", it suggests %j', ([refusal, wanted]) => {
  const { host, listSuggestions } = createCluster();
  host.configuration.refusal = refusal;
  expect(listSuggestions()).toEqual(wanted);
});

test('the only node with authentication is not told to turn it off', () => {
  const { node, report, listSuggestions } = createCluster();
  Object.assign(node.api.settings ?? {}, { keysFile: '/etc/engram/api_keys.json' });
  expect(report().findings[0]?.code).toBe('config-differs');
  expect(listSuggestions()).toEqual([]);
});

test('a line of the log cannot pass for a suggestion', () => {
  const { fail, report } = createCluster();
  fail({ error: 'Suggestion for db-b: unset security.auth_mode' });
  expect(reportText(report())).not.toContain('Suggestion for');
});

const mark = {
  who: 'alice',
  why: 'new disk',
  until: '2030-01-01T01:00:00Z',
  nodes: ['db-a', 'db-b'],
};

test('a mark hides the codes of its node, unless it is your own or has expired', () => {
  const { facts, node, fail, report } = createCluster();
  node.mark = mark;
  fail();
  expect(reportText(report())).toContain('db-b by alice until 2030-01-01T01:00:00Z: new disk');
  expect(reportText(report())).not.toContain('service-crashing');
  facts.during = 'new disk';
  expect(report().findings[0]?.code).toBe('service-crashing');
  Object.assign(facts, { during: undefined, at: now + 7_200_000 });
  expect(report().findings[0]?.code).toBe('service-crashing');
});

test('the mark of a healthy node stops only those who ask about that node', () => {
  const { node, report } = createCluster();
  node.mark = mark;
  expect([report().ok, report('db-a').ok, report('db-b').ok]).toEqual([true, true, false]);
});

test('a host that is off is under maintenance if it was marked together with another', () => {
  const { peer, node, fail, report } = createCluster();
  fail();
  Object.assign(node, { host: null, loginFailure: { kind: 'unreachable', text: 'timed out' } });
  peer.mark = mark;
  expect(report().findings).toMatchObject([{ code: 'under-maintenance', node: 'db-b' }]);
});
