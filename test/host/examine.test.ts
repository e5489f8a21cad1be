// The findings about a service of which nothing is known but its hosts, on made-up hosts.
import { rootCertificates } from 'node:tls';
import { expect, test } from 'vitest';
import { examineUnit } from '../../host/collect/examine.ts';
import { listInstances } from '../../host/collect/instances.ts';
import { listCommands, planHost } from '../../host/collect/plan.ts';
import { readCertificate } from '../../host/collect/read-storage.ts';
import { checkCertificate } from '../../host/findings/certificates.ts';
import { createFinding, formatFinding, readDetails } from '../../host/index.ts';
import { createFleet, type FakeHost, listSettings, stock } from './fleet.ts';

async function examine(...hosts: readonly FakeHost[]) {
  const { fleet, examined } = createFleet(hosts);
  const { findings, gaps } = await examineUnit(fleet, examined);
  return { findings, gaps, heads: findings.map(({ code, node }) => `${code} ${node}`) };
}

function planFirst(...hosts: readonly FakeHost[]) {
  const { examined } = createFleet(hosts);
  const [first] = examined;
  if (first === undefined) throw new Error('No made-up host could be read');
  const plan = planHost('db', first, examined);
  return { ...plan, commands: Object.values(listCommands(plan, first)) };
}

const failed: FakeHost = {
  isActive: false,
  sockets: [],
  unit: ['ActiveState=failed'],
  sections: {
    exits: ["9.0 systemd[1]: db.service: Failed with result 'timeout'."],
    log: ['8.0 db[7]: FATAL:  could not start, password=hunter2'],
    directives: ['/etc/systemd/system/db.service Type Type=notify'],
  },
};

test('a stock service is healthy with few open files, on loopback, and enabled by a generator', async () => {
  const host = { sockets: ['127.0.0.1:5432'], unit: ['UnitFileState=enabled-runtime'] };
  expect((await examine(host, host)).findings).toEqual([]);
});

test('a disabled unit is a finding only if nothing else starts it', async () => {
  const unit = ['UnitFileState=disabled'];
  const { heads } = await examine({ unit }, { unit: [...unit, 'TriggeredBy=db.socket'] });
  expect(heads).toEqual(['service-disabled db-a']);
});

test('a port on loopback is a finding if a peer or a record has it elsewhere, and the host does not', async () => {
  const sockets = ['127.0.0.1:5000'];
  expect((await examine({ sockets }, {})).heads).toEqual(['listens-on-loopback db-a']);
  expect((await examine({ sockets, recorded: stock })).heads).toEqual(['listens-on-loopback db-a']);
  expect((await examine({ sockets: [...sockets, '10.0.0.1:5000'] }, {})).heads).toEqual([]);
});

test('a failure quotes its error without secrets, and a unit that may notify keeps its type', async () => {
  const { findings } = await examine(failed);
  expect(findings).toMatchObject([{ code: 'service-crashing', severity: 'critical' }]);
  expect(findings[0]?.evidence[1]).toMatch(/^Last error: FATAL: {2}could not start/);
  expect(JSON.stringify(findings)).not.toMatch(/hunter2|Type/);
});

test('a port that only the peers know is seen to be taken, which explains the crash', async () => {
  const sockets = ['socket\ttcp\t0.0.0.0:5000\tnc\t99\t'];
  const { findings } = await examine({ ...failed, sections: { ...failed.sections, sockets } }, {});
  expect(findings).toMatchObject([{ code: 'port-taken', node: 'db-a' }]);
  expect(findings[0]?.evidence).toEqual([
    'TCP 0.0.0.0:5000 is held by nc, process 99',
    expect.stringMatching(/^Last error/),
  ]);
});

test('a service that is active and lacks its ports does not respond', async () => {
  const { findings } = await examine({ sockets: [] }, {});
  expect(findings).toMatchObject([
    { code: 'node-not-answering', evidence: [expect.stringContaining('listen on TCP 5000')] },
  ]);
});

test('a suspended process does not respond, although it keeps its ports', async () => {
  const { heads } = await examine({
    sections: { process: [`7 (db) T ${'0 '.repeat(18)}100 0`, '901.00 1.00'] },
  });
  expect(heads).toEqual(['process-frozen db-a']);
});

test('of the rules for two ports, the one for the lost port is named, also on an unhealthy host', async () => {
  const sockets = ['*:2379', '*:2380'];
  const nftables = [
    'table inet site {',
    '\tchain input {',
    '\t\ttype filter hook input priority filter; policy accept;',
    '\t\ttcp dport 2380 drop',
    '\t}',
    '}',
  ];
  const blocked = { sockets, recorded: sockets, isHealthy: false, sections: { nftables } };
  const other = { sockets, facts: listSettings('peer = 10.0.0.1') };
  expect((await examine({ ...blocked, isHealthy: true }, { sockets })).findings).toEqual([]);
  expect((await examine(blocked, other, other)).findings).toMatchObject([
    {
      code: 'packet-filter',
      node: 'db-a',
      evidence: ['TCP 2380 does not answer db-b, db-c', 'Rule: tcp dport 2380 drop'],
    },
  ]);
});

test('lost connections without a rule are one finding with all their ports', async () => {
  const sockets = ['*:2379', '*:2380'];
  const other = { sockets, calls: ['SYN-SENT 10.0.0.1 2379 1', 'ESTAB 10.0.0.1 2380 3'] };
  const { findings } = await examine({ sockets }, other, other);
  expect(findings).toMatchObject([{ code: 'tcp-blocked', node: 'db-a' }]);
  expect(findings[0]?.evidence[0]).toBe('TCP 2379, 2380 does not answer db-b, db-c');
});

test.each([
  ['a connection that has lost two packets', ['ESTAB 10.0.0.1 5000 2']],
  ['a handshake of a busy client', ['SYN-SENT 10.0.0.1 5000 0', 'TIME-WAIT 10.0.0.1 5000 0']],
  [
    'a stuck handshake beside a connection that works',
    ['SYN-SENT 10.0.0.1 5000 2', 'ESTAB 10.0.0.1 5000 0'],
  ],
])('%s is no finding', async (_, calls) => {
  expect((await examine({}, { calls })).findings).toEqual([]);
});

test('no question connects to the service, and a peer is not sought at an address that all have', () => {
  const facts = ['address\t172.17.0.1/16 dev docker0'];
  const { commands } = planFirst({ facts }, { facts, sockets: ['0.0.0.0:80', '127.0.0.1:81'] });
  expect(commands).toEqual(['print_route 10.0.0.1 4', 'print_route 10.0.0.2 4']);
});

test('a wrapper stands for its instances and an alias for its unit, but a service stands for itself', () => {
  const list = (...units: readonly string[][]) =>
    listInstances('db', createFleet(units.map((unit) => ({ unit }))).examined);
  const wrapper = ['Id=db.service', 'Type=oneshot'];
  expect(
    list(
      [...wrapper, 'ConsistsOf=db@b.service db@a.service db.timer'],
      [...wrapper, 'ConsistsOf=db@a.service'],
    ),
  ).toEqual([
    { unit: 'db@a', hosts: ['db-a', 'db-b'] },
    { unit: 'db@b', hosts: ['db-a'] },
  ]);
  expect(list(['Id=db-server.service'])).toEqual([{ unit: 'db-server', hosts: ['db-a'] }]);
  expect(list(['Id=db.service', 'Type=notify', 'ConsistsOf=db-exporter.service'])).toEqual([]);
});

test('the name of a host is resolved where it is an address, and not where it is a label', () => {
  const facts = listSettings('peers = db-b=http://10.0.0.2:1,db-c=https://db-c:5000');
  expect(planFirst({ facts }, {}, {}).peerNames).toEqual(['db-c']);
  expect(
    planFirst({ facts: listSettings('url = https://db-a:5000 https://10.0.0.1:9') }).tlsNames,
  ).toEqual(['db-a']);
});

test('without a profile, the data is in the deepest folders that the settings name', () => {
  const facts = ['/var/lib/db', '/var/lib/db/main', '/srv/www', '/var/log/db'].flatMap((path) => [
    `uses\t${path}`,
    `file\t${path}\td\t755\tother\tother\t1\t-`,
  ]);
  const listChecks = (host: FakeHost) =>
    planFirst({ ...host, facts }).commands.filter((one) =>
      /^print_(volume|denied|closed)/.test(one),
    );
  expect(listChecks({})).toEqual(["print_volume /var/lib/db/main ''", "print_volume /srv/www ''"]);
  expect(listChecks(failed)).toContain('print_denied /var/lib/db/main');
  expect(listChecks(failed)).not.toContain('print_denied /srv/www');
});

test('two folders on a full volume are one finding', async () => {
  const sections = {
    'volume:0': ['/a', '/', '4096 1000 0 500 400'],
    'volume:1': ['/b', '/', '4096 1000 0 500 400'],
  };
  const { heads } = await examine({ facts: ['data\t/a', 'data\t/b'], sections });
  expect(heads).toEqual(['disk-full db-a']);
});

test('a login that fails is a gap, and the other hosts are still examined', async () => {
  const { heads, gaps } = await examine({ isAway: true, facts: ['data\t/a'] }, failed);
  expect(heads).toEqual(['service-crashing db-b']);
  expect(gaps).toContainEqual({ host: 'db-a', what: 'the data volume', why: 'no answer in time' });
});

test('a certificate is judged by its dates first, and then by its names', () => {
  const certificate = readCertificate(rootCertificates[0] ?? '');
  if (certificate === null) throw new Error('Node has no root certificate');
  const { from, until } = certificate;
  const judge = (now: number, ...names: string[]) =>
    checkCertificate({ id: 'a' }, { certificate, names, title: 'It', command: '' }, now)[0]?.code;
  expect([
    judge(from - 1, 'a'),
    judge(from),
    judge(from, 'a'),
    judge(until),
    judge(until + 1),
  ]).toEqual([
    'certificate-not-yet-valid',
    undefined,
    'certificate-wrong-name',
    'certificate-expiring',
    'certificate-expired',
  ]);
});

test('a finding is printed without control characters, and its details stay out of its JSON', () => {
  const finding = createFinding(
    'service-limited',
    'warning',
    { id: 'db-a' },
    {
      object: { kind: 'limit', name: 'TasksMax' },
      evidence: ['Suggestion for db-a: \u001b[2J\n'],
      command: 'true',
      details: { error: 'detail' },
    },
  );
  expect(formatFinding(finding)).toEqual([
    'service-limited  db-a  warning  limit TasksMax',
    '  suggestion for db-a: \\x1b[2J\\x0a',
    '  See: true',
  ]);
  expect(readDetails({ ...finding, severity: 'notice' })).toEqual({ error: 'detail' });
  expect(JSON.stringify(finding)).not.toContain('detail');
});
