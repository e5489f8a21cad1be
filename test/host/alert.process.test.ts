// `runbook-alert` against a real Prometheus on loopback, which scrapes an exporter of the test.
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { beforeAll, describe, expect, test } from 'vitest';
import { listenOnLoopback } from '../lab/listen.ts';
import { needsPrograms } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

const program = resolve(import.meta.dirname, '../../host/bin/runbook-alert');
const patience = { timeout: 60_000, interval: 500 };

function runAlert(address: string, ...args: string[]) {
  return execa(program, args, { env: { PROMETHEUS_URL: address }, reject: false, all: true });
}

test('without an address, only `--optional` passes, and it says that nothing was asked', async () => {
  expect(await runAlert('', 'check', 'DiskFull')).toMatchObject({ exitCode: 3, stdout: '' });
  expect(await runAlert('', 'check', 'DiskFull', '--optional')).toMatchObject({
    exitCode: 0,
    stdout: 'Prometheus was not asked, because PROMETHEUS_URL is not set.',
  });
});

test.for([
  ['prometheus:9090', 'DiskFull'],
  ['http://127.0.0.1', 'instance=db-1'],
  ['http://127.0.0.1', 'Disk Full'],
  ['http://127.0.0.1', 'DiskFull', '--within', '5'],
])('`%s` with `%s` is a usage error', async ([address = '', ...args]) => {
  expect((await runAlert(address, 'check', ...args)).exitCode).toBe(2);
});

test('another server is not taken for Prometheus, and the password is sent but not printed', async () => {
  let login: string | undefined;
  const other = await listenOnLoopback(
    createServer(({ headers }, response) => {
      login = headers.authorization;
      response.end('{"data": {}}');
    }),
  );
  const { exitCode, all } = await runAlert(
    `http://ann:p%40ss@${other}`,
    'check',
    'A',
    '--optional',
  );
  expect([exitCode, login]).toEqual([3, `Basic ${btoa('ann:p@ss')}`]);
  expect(all).toContain('not the answer of a Prometheus');
  expect(all).not.toMatch(/p(?:%40|@)ss/);
});

/** Serves one rule. `answer` gives the status and the body for each query. */
async function mockPrometheus(answer: (query: string) => readonly [number, object]) {
  const requests: IncomingMessage[] = [];
  const rules = { data: { groups: [{ rules: [{ name: 'Failed', query: 'failed > 0' }] }] } };
  const server = createServer((request, response) => {
    requests.push(request);
    const query = new URL(`${request.url}`, 'http://mock').searchParams.get('query');
    const [status, body] = query === null ? [200, rules] : answer(query);
    response.writeHead(status).end(JSON.stringify(body));
  });
  return { address: `http://${await listenOnLoopback(server)}`, requests };
}

const oneSeries = { data: { result: [{ metric: { job: 'a', instance: 'b' }, value: [0, '1'] }] } };
const noSeries = { data: { result: [] } };

/** The answers of a Prometheus whose one target is up, and does not fulfill the rule. */
function answerHealthy(query: string): object {
  return /^failed > 0$|up == 0|ALERTS/.test(query) ? noSeries : oneSeries;
}

test.for([
  [{}, 0],
  [{ warnings: ['PromQL info: metric might not be a counter'] }, 0],
  [{ warnings: ['receive series from store: deadline exceeded'] }, 3],
  [{ isPartial: true }, 3],
] as const)('an empty answer with %j has the exit code %i', async ([remark, exitCode]) => {
  const mock = await mockPrometheus((query) => [200, { ...answerHealthy(query), ...remark }]);
  expect((await runAlert(mock.address, 'check', 'Failed')).exitCode).toBe(exitCode);
  for (const { url } of mock.requests) expect(url).toContain('partial_response=false');
});

test('`--within` ends neither at a partial answer nor at an error, and asks less and less often', async () => {
  const troubles = [
    [200, { ...noSeries, warnings: ['a store is slow'] }],
    [503, { error: 'restarting' }],
  ] as const;
  let asked = 0;
  const { address } = await mockPrometheus((query) =>
    query === 'failed > 0' ? (troubles[asked++] ?? [200, oneSeries]) : [200, answerHealthy(query)],
  );
  expect((await runAlert(address, 'check', 'Failed', '--within', '14s')).exitCode).toBe(1);
  expect(asked).toBeLessThanOrEqual(5);
});

test('`show` takes the trend from the series that fires, not from one that it had before it got a label', async () => {
  const before = { metric: { job: 'a' }, values: [[0, '7']] };
  const now = { metric: { job: 'a', instance: 'b' }, values: [[0, '1']] };
  const { address } = await mockPrometheus((query) => [
    200,
    query === 'failed > 0' ? oneSeries : { data: { result: [before, now] } },
  ]);
  expect((await runAlert(address, 'show', 'Failed')).stdout).toContain("The rule's value is 1.");
});

test('`show --optional` says why it has no trend, and passes', async () => {
  const broken = await mockPrometheus(() => [503, { error: 'restarting' }]);
  const slow = await mockPrometheus((query) =>
    query === 'failed > 0' ? [200, oneSeries] : [422, { error: 'too many samples' }],
  );
  for (const [address, alert, reason] of [
    [broken.address, 'Failed', 'restarting'],
    [broken.address, 'Other', 'no rule for Other'],
    [slow.address, 'Failed', 'There is no trend, because .* too many samples'],
    ['prometheus:9090', 'Failed', 'Unexpected PROMETHEUS_URL'],
  ] as const) {
    const { exitCode, stdout } = await runAlert(address, 'show', alert, '--optional');
    expect([exitCode, stdout]).toEqual([0, expect.stringMatching(`^Prometheus [^]*${reason}`)]);
  }
  expect((await runAlert(broken.address, 'show', 'Failed')).exitCode).toBe(3);
});

test('the headers of a file are sent, and a wrong line is not repeated', async () => {
  const { address, requests } = await mockPrometheus((query) => [200, answerHealthy(query)]);
  const file = join(await scratchFolder(), 'headers');
  const env = { PROMETHEUS_URL: address, PROMETHEUS_HEADERS_FILE: file };
  const check = () => execa(program, ['check', 'Failed'], { env, reject: false, all: true });
  writeFileSync(file, 'Authorization: Bearer made-up\r\n\r\nX-Scope-OrgID: shop\n');
  expect((await check()).exitCode).toBe(0);
  const wanted = { authorization: 'Bearer made-up', 'x-scope-orgid': 'shop' };
  for (const { headers } of requests) expect(headers).toMatchObject(wanted);
  writeFileSync(file, 'Bearer made-up\n');
  expect(await check()).toMatchObject({ exitCode: 2, all: expect.not.stringContaining('made-up') });
});

describe('with Prometheus', needsPrograms('prometheus'), () => {
  const free = { '/a.b': 90, '/axb': 10 };
  /** Lines that the exporter has besides. */
  let more = '';
  let status = 200;
  let address = '';
  const ask = (...args: string[]) => runAlert(address, ...args);
  const about = ['Filling', 'NoSuchAlert', 'instance=127.0.0.1', 'mountpoint=/a.b'];

  beforeAll(async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'alert-'));
    const exporter = createServer((_, response) => {
      const lines = Object.entries(free).map(
        ([at, value]) => `free{mountpoint="${at}"} ${value}\n`,
      );
      response.writeHead(status, { 'content-type': 'text/plain' }).end(lines.join('') + more);
    });
    const spare = createServer();
    const [target, prometheus = ''] = await Promise.all([exporter, spare].map(listenOnLoopback));
    spare.close();
    writeFileSync(
      join(cwd, 'rules.yml'),
      `groups: [{ name: all, rules: [{ alert: Filling, for: 1h, expr: '(free{job="node",} < 40 and free > 0)' }, { alert: JobFailed, expr: kube_job_failed > 0 }] }]`,
    );
    writeFileSync(
      join(cwd, 'prometheus.yml'),
      `global: { scrape_interval: 1s, evaluation_interval: 1s }
rule_files: [rules.yml]
scrape_configs: [{ job_name: node, static_configs: [{ targets: ['${target}'] }] }]`,
    );
    const child = execa({
      cwd,
      reject: false,
    })`prometheus --config.file=prometheus.yml --storage.tsdb.path=p --web.listen-address=${prometheus}`;
    address = `http://${prometheus}/`;
    return async () => child.kill('SIGKILL') && (await child);
  });

  test('the condition is judged for the named series alone, at its threshold', async () => {
    free['/a.b'] = 40;
    await expect
      .poll(async () => (await ask('check', ...about)).all, patience)
      .toBe('Prometheus finds that the condition is over for Filling.');
    free['/a.b'] = 39;
    await expect.poll(async () => (await ask('check', ...about)).exitCode, patience).toBe(1);
    expect((await ask('check', ...about, '--within', '1s')).exitCode).toBe(1);
  });

  test('`show` says since when the value has been falling', async () => {
    // The range is read in steps of five seconds, so the value keeps falling until two of them differ.
    const showLower = async () => {
      free['/a.b'] -= 0.125;
      return (await ask('show', ...about)).stdout;
    };
    await expect
      .poll(showLower, patience)
      .toMatch(
        /true for .*mountpoint=\/a\.b\.\n.*value is 3.* at \d\d:\d\d UTC, and has been lower/,
      );
  });

  test('`--within` waits for the end', async () => {
    const waiting = ask('check', ...about, '--within', '1m');
    free['/a.b'] = 90;
    expect((await waiting).exitCode).toBe(0);
  });

  test.for([
    [['Filing'], 'no rule for Filing'],
    [['Filling', 'mountpoint=/a"} or up{a="'], 'no samples'],
    [['Filling', 'instance=127.0.0'], 'no samples'],
  ] as const)('%j is not measured', async ([args, reason]) => {
    expect(await ask('check', ...args)).toMatchObject({
      exitCode: 3,
      all: expect.stringContaining(reason),
    });
  });

  test('a file system that vanishes is not measured, but a Job may vanish', async () => {
    more = 'free{mountpoint="/lost"} 1\nkube_job_failed{job_name="report"} 1\n';
    const countAlerts = async () => {
      const query = 'ALERTS{mountpoint="/lost"} or ALERTS{job_name="report"}';
      const response = await fetch(`${address}api/v1/query?${new URLSearchParams({ query })}`);
      return ((await response.json()) as { data: { result: unknown[] } }).data.result.length;
    };
    await expect.poll(countAlerts, patience).toBe(2);
    more = '';
    await expect.poll(async () => (await ask('check', 'JobFailed')).exitCode, patience).toBe(0);
    free['/axb'] = 90;
    for (const label of ['mountpoint=/lost', 'instance=127.0.0.1'])
      await expect
        .poll(() => ask('check', 'Filling', label), patience)
        .toMatchObject({
          exitCode: 3,
          all: expect.stringMatching(/no current sample of free for .*mountpoint=\/lost/),
        });
    expect((await ask('check', ...about)).exitCode).toBe(0);
  });

  test('an exporter that is down does not pass for the end of the condition', async () => {
    status = 500;
    await expect
      .poll(() => ask('check', 'Filling', 'mountpoint=/axb'), patience)
      .toMatchObject({ exitCode: 3, all: expect.stringContaining('cannot scrape 127.0.0.1') });
    expect((await ask('check', 'JobFailed')).exitCode).toBe(3);
  });
});
