// What `conformance` finds on other servers.
import { expect, test } from 'vitest';
import { endpoints, metricCatalog } from '../../../cluster/contract.ts';
import { askServer } from '../../../ops/commands/conformance/ask.ts';
import { judgeMetric } from '../../../ops/commands/conformance/metrics.ts';
import { summarize } from '../../../ops/commands/conformance/summary.ts';
import { summaryText } from '../../../ops/commands/conformance/text.ts';
import {
  type Behavior,
  firstEngram,
  htmlPage,
  serve,
  withOperations,
} from '../support/foreign-server.ts';

async function examine(behavior: Behavior, mayWrite = false) {
  const { url, asked } = await serve(behavior);
  const summary = summarize(url, await askServer(url, mayWrite));
  const { operations, metrics, commands, alerts, pages } = summary;
  const rows = [...operations, ...metrics, ...commands, ...alerts, ...pages];
  return { summary, asked, row: (wanted: string) => rows.find(({ name }) => name === wanted) };
}

test('the first release of Engram lacks what the pages and alerts need', async () => {
  const { summary, row } = await examine(firstEngram);
  expect(summary.verdict).toBe('differs');
  expect(row('GET /health')).toMatchObject({
    state: 'wrong-shape',
    detail: '`reasons` is missing',
  });
  expect(row('GET /health/alive')?.state).toBe('ok');
  expect(row('POST /api/v1/spaces')?.state).toBe('present');
  expect(row('GET /cluster/health')).toMatchObject({
    state: 'missing',
    detail: '501 with an empty body',
  });
  expect(summary.metrics.filter(({ state }) => state !== 'missing')).toEqual([]);
  expect(row('EngramNodeDown')?.state).toBe('broken');
  expect(row('cluster-management/end-a-drain')).toMatchObject({
    state: 'broken',
    lacks: expect.arrayContaining(['POST /api/v1/cluster/nodes/:id/undrain']),
  });
  expect(summaryText(summary)).toMatch(/\nMOST NEEDED .*\nGET \/\S+ +\d+\n/);
});

test('a command works as soon as the server has its operations', async () => {
  const { row } = await examine(withOperations(['getMembers', 'getPartitionStatus'], firstEngram));
  expect(row('partition status')?.state).toBe('works');
  expect(row('balance check')).toMatchObject({
    state: 'broken',
    lacks: ['GET /api/v1/cluster/balance'],
  });
});

test('without consent only reads are sent, and even with it nothing that disturbs a node', async () => {
  const all = withOperations(Object.keys(endpoints), () => [204, '']);
  const changes = async (mayWrite: boolean) =>
    (await examine(all, mayWrite)).asked.filter((line) => !/^(GET|OPTIONS) /.test(line));
  expect(await changes(false)).toEqual(['POST /api/v1/memories/recall', 'POST /api/v1/query']);
  expect((await changes(true)).join('\n')).not.toMatch(
    /nodes|shutdown|rebalance|promote|repair|minority|initialize|finalize/,
  );
});

test('a proxy that has no node behind it proves nothing, and a login page is no API', async () => {
  const down = await examine(() => [502, htmlPage('Bad Gateway')]);
  expect(down.summary.verdict).toBe('unknown');
  const login = await examine(() => [200, htmlPage('Sign in')]);
  expect(login.summary.operations.filter(({ state }) => ['ok', 'present'].includes(state))).toEqual(
    [],
  );
});

test('a write is not called missing on a server that answers every wrong method with 404', async () => {
  const terse: Behavior = (method, path) =>
    method === 'POST' && path === '/api/v1/spaces' ? [201, {}] : [404, ''];
  expect((await examine(terse)).row('POST /api/v1/spaces')?.state).toBe('unknown');
  expect((await examine(terse, true)).row('POST /api/v1/spaces')?.state).toBe('wrong-shape');
});

test('a metric needs its type and its labels', () => {
  const judge = (type: string, labels: string) =>
    judgeMetric(
      metricCatalog.operations,
      `# TYPE engram_operations_total ${type}\nengram_operations_total{${labels}} 1\n`,
    );
  expect(judge('counter', 'zone="a",operation="store"').state).toBe('ok');
  expect(judge('gauge', 'operation="store"').detail).toBe('type gauge, expected counter');
  expect(judge('counter', 'sub_operation="store"').detail).toBe('no label operation');
});
