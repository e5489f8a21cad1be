// Causes that a service does not log: its own limits, the kernel's tables, a name that has moved, and a job that waits on it.
import { expect, test } from 'vitest';
import { listCalledNames } from '../../host/collect/called-names.ts';
import { readRevocationEnd } from '../../host/collect/read-storage.ts';
import { formatServiceReport, reportService } from '../../host/commands/service-report.ts';
import { config, inspect, job, now, process } from './evidence-hosts.ts';
import { clients, filed, inspectRunning, judge, judgeAll, thrice } from './report-hosts.ts';

const withSettings = (text: string, ...activity: readonly string[]) => ({
  before: { [config]: text },
  activity,
});

test.for([
  ['maxconn 100', clients(90), true],
  ['maxconn 100', clients(89), false],
  ['max_memory = 10mb', `memory\tdb.service\t${9 * 2 ** 20}`, true],
  ['max_memory = 1G', `memory\tdb.service\t${9 * 2 ** 20}`, false],
  ['maxmemory 0', `memory\tdb.service\t${9 * 2 ** 20}`, false],
] as const)('the setting %s with %s is shown as reached: %s', ([setting, row, isShown]) => {
  const { screen, codes } = judgeAll({ 'db-a': withSettings(setting, row) });
  expect(screen.includes(`its settings say: ${setting}`)).toBe(isShown);
  expect(codes).toEqual([]);
});

test('a full table of the kernel is shown', () => {
  const show = (used: number) =>
    judge(`gauge\tused:sem\t${used}`, 'gauge\tsem\t250\t32000\t32\t128').screen;
  expect(show(128)).toContain('100% of the sets of semaphores (kernel.sem)');
  expect(show(100)).not.toContain('semaphores');
});

test.for([
  ['10.0.0.8', true],
  ['10.0.0.7', false],
] as const)(
  'a name that resolves to %s while 10.0.0.7 is called has moved: %s',
  ([address, hasMoved]) => {
    const errors = thrice('[error] connect() to 10.0.0.7:8080 failed (111: Connection refused)');
    const host = withSettings('upstream = stock.example:8080\nother = mail.example:25', ...errors);
    const inspection = inspectRunning('db-a', host);
    expect(listCalledNames(inspection)).toEqual(['stock.example']);
    const report = reportService({
      ...{ unit: 'db', hosts: ['db-a'], examined: [inspection] },
      ...{ failures: [], findings: [], gaps: [] },
      called: new Map([['db-a', { 'stock.example': [address] }]]),
    });
    expect(formatServiceReport(report, false).includes('The best lead is ┆ stock.example')).toBe(
      hasMoved,
    );
  },
);

test('a scheduled job is shown while a program that it has started is connected to the service', () => {
  const rows = [
    ...job({ '/etc/cron.d/dump': '0 3 * * * root /srv/dump', '/srv/dump': '#!/bin/sh\ndb-dump' }),
    process(50, 'cron.service', '/bin/sh /srv/dump'),
    'process\t51 50 60 1 1000 S root cron.service db-dump',
  ];
  expect(judge(...rows, 'caller\t51').screen).toMatch(
    /cron.d\/dump.* calls the service; it is running/,
  );
  expect(judge(...rows).screen).not.toContain('dump');
});

test('a revocation list ends at the second of its times', () => {
  const bytes = Buffer.from(
    '\x17\x0d260101000000Z\x17\x0d260701123000Z\x17\x0d250101000000Z',
    'latin1',
  );
  const pem = `-----BEGIN X509 CRL-----\n${bytes.toString('base64')}\n-----END X509 CRL-----`;
  expect(readRevocationEnd(pem)).toBe(Date.parse('2026-07-01T12:30:00Z'));
  expect(readRevocationEnd('')).toBeUndefined();
});

test.for([
  ['this run', 4711, ['cause-unknown']],
  ['the run before', 4700, []],
] as const)('errors of %s in the very second of the start', ([, pid, codes]) => {
  const error = filed(
    10,
    `[error] ${pid}#${pid}: connect() failed (111: Connection refused), request: "GET / HTTP/1.1"`,
  );
  const inspection = inspect('db-a', {
    isUnrecorded: true,
    facts: [`run\tStarted=${now - 9.6}`],
    activity: [error, error, error, process(4711, 'db.service', 'db')],
  });
  const examination = { unit: 'db', hosts: ['db-a'], failures: [], findings: [], gaps: [] };
  const { findings } = reportService({ ...examination, examined: [inspection] });
  expect(findings.map(({ code }) => code)).toEqual(codes);
});
