// When the logs of a running service make a finding, when they are noise, and when their trouble is over.
import { describe, expect, test } from 'vitest';
import { formatServiceReportJson } from '../../host/commands/service-report.ts';
import { createFinding } from '../../host/findings/finding.ts';
import { readLogTimes } from '../../host/model/log-times.ts';
import { config, logged, now } from './evidence-hosts.ts';
import {
  answered,
  clients,
  filed,
  judge,
  judgeAll,
  logFile,
  said,
  startedAgo,
  status,
  thrice,
} from './report-hosts.ts';

const fault = ['cause-unknown'];
const cannotSave = 'Failed to write the snapshot to /srv/db: Permission denied';

describe('an error that keeps coming', () => {
  test('ends the screen with "running, but", its log and the best lead', () => {
    const { screen, report } = judge(...thrice(cannotSave));
    expect(screen).toMatch(/Its log +┆ .*\(3 times\) .*\/srv\/db: Permission denied/);
    expect(screen).toContain(`db.service is running, but it keeps logging an error, last 10 s ago
  See: ssh db-a sudo tail -n 20 ${logFile}`);
    expect(screen).toMatch(
      /The best lead is ┆ the error in \/var\/log\/db\/error.log on db-a\n1 finding on db-a$/,
    );
    expect(formatServiceReportJson(report)).toMatchObject({ ok: false });
  });

  test.each([
    '[proxy:error] [pid 7] (111)Connection refused: attempt to connect to 10.0.0.7:8080 failed',
    '{"level":"error","msg":"cannot renew the lease"}',
    'level=warn msg="write failed" err="Read-only file system"',
    '[CRITICAL] WORKER TIMEOUT (pid:12)',
    'app.db.OperationalError: password authentication failed for user "app"',
  ])('is recognized in %j', (line) => {
    expect(judge(...thrice(line)).codes).toEqual(fault);
  });

  test('is quoted without its secret', () => {
    const { screen } = judge(...thrice('ERROR cannot reach postgres://app:hunter2@store/shop'));
    expect(screen).toContain('cannot reach postgres://[masked]@store');
  });

  test('once, it is shown, but is no finding', () => {
    const { screen } = judge(filed(10, cannotSave));
    expect(screen).toMatch(/Its log.*Permission denied.*^Could not measure/ms);
  });

  test('is a consequence while another host is down', () => {
    const down = createFinding(
      'service-stopped',
      'critical',
      { id: 'db-b' },
      { evidence: [], command: '' },
    );
    const activity = thrice('ERROR peer 4f1c: connection refused');
    expect(judgeAll({ 'db-a': { activity }, 'db-b': {} }, [down]).codes).toEqual([
      'service-stopped',
    ]);
  });
});

describe('noise', () => {
  test.each([
    '[error] open() "/srv/www/a.png" failed (2: No such file or directory), request: "GET /a.png HTTP/1.1"',
    'FATAL: password authentication failed for user "bob"',
    'ERROR: syntax error at or near "selec"',
    '[Warning] Aborted connection 7 to db (Got an error reading communication packets)',
    '[crit] SSL_do_handshake() failed while SSL handshaking',
    'WARNING: this option is deprecated',
    'level=info msg="request failed, as expected"',
    'sync done: 12 files, 0 errors',
  ])('%j is no finding', (line) => {
    expect(judge(...thrice(line)).codes).toEqual([]);
  });

  test('an error that quotes the statement of a client is none', () => {
    const lines = [30, 20, 10].flatMap((ago) => [
      filed(ago, 'ERROR: division by zero'),
      filed(ago, 'STATEMENT: select 1/0'),
    ]);
    expect(judge(...lines).codes).toEqual([]);
  });

  test('warnings of the start, and what PAM says about logins, are not even shown', () => {
    const activity = [
      ...[9, 9, 9].map((ago) =>
        said(ago, 'WARNING could not raise the limit: Operation not permitted'),
      ),
      ...[3, 2, 1].map((ago) => said(ago, 'pam_env(db:session): Unable to open env file')),
    ];
    const { screen } = judgeAll({ 'db-a': { activity, facts: [`run\tStarted=${now - 10}`] } });
    expect(screen).toMatch(/^Could not measure: db.service is running on db-a, but/);
  });
});

describe('an error is over', () => {
  const refused = 'ERROR cannot connect to 127.0.0.1:9000: Connection refused';
  const full = 'ERROR cannot extend the table: No space left on device';
  const connected = 'connections\t1\tESTAB\tout\t9000\t127.0.0.1\tdb.service\tdb\t0\t0\t0\t0\t0';

  test.each([
    ['after a reload', cannotSave, said(5, 'Reloaded db.service.', 'systemd[1]')],
    [
      'once the service has logged its recovery',
      cannotSave,
      filed(5, 'Snapshot written with success'),
    ],
    ['once its path has changed', cannotSave, status('/srv/db', 5)],
    ['once its port is open', refused, 'listening\ttcp\t0.0.0.0:9000\t0\t128\tother'],
    ['once the service is connected there', refused, connected],
    [
      'once its unit has started',
      'ERROR no answer from cache',
      logged(5, 'systemd', 'cache.service', 'Started cache.service.'),
    ],
  ])('%s', (_, error, change) => {
    expect(judge(...thrice(error)).codes).toEqual(fault);
    expect(judge(...thrice(error), change).screen).toMatch(/^Could not measure/);
  });

  test('after a restart', () => {
    const host = { activity: thrice(cannotSave), facts: [`run\tStarted=${now - 5}`] };
    expect(judgeAll({ 'db-a': host }).screen).toMatch(/^Could not measure/);
  });

  test('once the reason beside it is over', () => {
    const lines = [...thrice('[ERROR] The request has failed'), ...thrice(cannotSave)];
    expect(judge(...lines, status('/srv/db', 5)).codes).toEqual([]);
  });

  test('once the disk has room', () => {
    expect(judge(...thrice(full), 'volume\t100 100 0 10 1 /srv').codes).toEqual(fault);
    expect(judge(...thrice(full), 'volume\t100 50 50 10 1 /srv').codes).toEqual([]);
  });

  test('once it has stayed away for some minutes', () => {
    expect(judge(...[420, 410, 400].map((ago) => filed(ago, cannotSave))).codes).toEqual([]);
  });

  test.each([
    ['something else has succeeded', filed(5, 'Login successful')],
    ['the next attempt has only begun', filed(5, 'Snapshot started')],
    ['its path changed before it', status('/srv/db', 60)],
  ])('but not if %s', (_, change) => {
    expect(judge(...thrice(cannotSave), change).codes).toEqual(fault);
  });
});

describe('a last word', () => {
  const stop = (ago: number) => [
    said(ago, "[ERROR] Applier: duplicate key 'k7'"),
    said(ago, '[ERROR] The applier thread has aborted'),
  ];
  const resume = (ago: number) => said(ago, '[Note] Applier thread initialized');

  test('holds however old it is, and is shown with its reason', () => {
    expect(judge(...stop(startedAgo / 2)).screen).toMatch(
      /duplicate key.*has aborted.*running, but it logged a failure 12 h ago, and no recovery/s,
    );
  });

  test('is over once that part has started again, also the second time', () => {
    expect(judge(...stop(900), resume(600)).codes).toEqual([]);
    expect(judge(...stop(900), resume(600), ...stop(300)).codes).toEqual(fault);
    expect(judge(...stop(900), resume(600), ...stop(300), resume(2)).codes).toEqual([]);
  });

  test('may be an error of the start about a file of its settings', () => {
    expect(judge(said(startedAgo, `loading ${config} failed`)).codes).toEqual(fault);
    expect(judge(said(startedAgo, `WARNING ${config} has an invalid option`)).codes).toEqual([]);
  });

  test('may say that the service goes on trying', () => {
    const lost = said(3_600, '[ERROR] Cannot reach store:5000, will retry: Connection refused');
    expect(judge(lost).codes).toEqual(fault);
    expect(judge(lost, said(60, '[Note] Connected to store')).codes).toEqual([]);
  });
});

describe('a limit on clients', () => {
  const reached = filed(1_200, 'WARNING: reached the max_workers setting (5)');
  const refusals = thrice('FATAL: too many clients');
  const queue = ['listening\tu_str\t/run/db.sock\t4\t128\town', 'waiting\tu_str\t/run/db.sock\t4'];

  test('that was logged once holds while its places are taken, or clients wait', () => {
    expect(judge(reached, clients(5)).codes).toEqual(fault);
    expect(judge(reached, ...queue).screen).toMatch(/max_workers.*4 clients wait/s);
    expect(judge(reached, clients(1)).codes).toEqual([]);
  });

  test('is over once the clients have gone', () => {
    const judgeWith = (count: number) =>
      judgeAll({
        'db-a': {
          before: { [config]: 'max_connections = 100' },
          activity: [...refusals, clients(count)],
        },
      }).codes;
    expect(judgeWith(97)).toEqual(fault);
    expect(judgeWith(30)).toEqual([]);
  });

  test('a client that is accepted a moment later has not waited', () => {
    expect(judge(...queue.slice(0, 1)).codes).toEqual([]);
  });
});

describe('an access log', () => {
  const failing = [answered(30, '/cart?id=1', 502), answered(20, '/cart?id=2', 502)];

  test('shows the requests that fail, although others succeed', () => {
    expect(judge(...failing, answered(5, '/', 200)).screen).toMatch(
      /status 502 for \/cart, .*running, but it answers requests with the status 502/s,
    );
  });

  test('ends the trouble, and its errors, with the next success of a failed request', () => {
    const errors = thrice('[error] upstream timed out, request: "GET /pay HTTP/1.1"');
    const other = [answered(11, '/pay', 504), answered(10, '/pay', 504)];
    expect(judge(...errors, ...failing, ...other).codes).toEqual(fault);
    expect(judge(...errors, ...failing, ...other, answered(2, '/cart', 200)).codes).toEqual([]);
  });

  test('decides by the time what an error without a request belongs to', () => {
    const withAnswers = (code: number) => [
      ...thrice('[core:error] [client 10.0.0.9] AH0123: no good'),
      ...[30, 20, 10].map((ago) => answered(ago, '/app', code)),
    ];
    expect(judge(...withAnswers(403)).codes).toEqual([]);
    expect(judge(...withAnswers(503)).codes).toEqual(fault);
    expect(judge(...withAnswers(503), answered(2, '/app', 200)).codes).toEqual([]);
  });

  test.each([499, 404])('does not take the status %d for a recovery', (code) => {
    expect(judge(...failing, answered(2, '/cart', code)).codes).toEqual(fault);
  });

  test('is not calmed by one success of a request that fails every other time', () => {
    const codes = [502, 200, 502, 200, 502, 200, 502, 200];
    expect(judge(...codes.map((code, at) => answered(20 - at, '/', code))).codes).toEqual(fault);
  });

  test('of a busy site may have single failures, and any number of 404s', () => {
    const lines = [
      answered(40, '/item/1', 500),
      answered(30, '/item/2', 500),
      ...[20, 15, 10].map((ago) => answered(ago, '/robots.txt', 404)),
    ];
    expect(judge(...lines).codes).toEqual([]);
  });
});

describe('the times of a log file', () => {
  const at = Date.parse('2026-01-05T09:00:00Z') / 1_000;

  test.each([
    '2026/01/05 10:00:00 [error] x',
    '2026-01-05 09:00:00.000 UTC [7] x',
    '{"time":"2026-01-05T04:00:00-05:00"}',
    '10.0.0.9 - - [05/Jan/2026:11:00:00 +0200] "GET /"',
    '7:M 05 Jan 2026 10:00:00.000 # x',
    '[Mon Jan 05 10:00:00.000000 2026] x',
    'Jan  5 10:00:00 web db[7]: x',
    `${at}: x`,
  ])('%j is read on a host that is an hour ahead', (line) => {
    expect(readLogTimes([line], at + 600, 3_600)).toEqual([at]);
  });

  test('a program with another zone than its host is set right by the time of its file', () => {
    expect(readLogTimes(['2026-01-05 09:00:00 x'], at, 3_600)).toEqual([at]);
  });

  test('a line without a time continues the one before', () => {
    const lines = ['2026-01-05 08:00:00 x', 'more', '2026-01-05 09:00:00 y'];
    expect(readLogTimes(lines, at, 0)).toEqual([at - 3_600, at - 3_600, at]);
  });
});
