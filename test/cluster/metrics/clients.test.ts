import { expect, test } from 'vitest';
import { RecentClients } from '../../../cluster/metrics/clients.ts';

test('a heavy client is first among thousands, and is forgotten after a minute', () => {
  let now = 0;
  const clients = new RecentClients(() => now);
  for (; now < 20_000; now += 4) {
    clients.countRequest({ keyId: null, name: '', address: `host-${now}`, durationMs: 1 });
    if (now >= 8_000)
      clients.countRequest({ keyId: 'k', name: 'report', address: 'a', durationMs: 2 });
  }
  expect(clients.list().clients).toHaveLength(50);
  expect(clients.list().clients[0]).toMatchObject({
    key_id: 'k',
    requests: 3_000,
    duration_ms: 6_000,
  });
  now += 60_000;
  expect(clients.list().clients).toEqual([]);
});
