// The address to which errors point is a page on the node itself.
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { runKeyCommand } from '../../../cluster/cli/key.ts';
import { endpoints, errorEnvelope, errorStatus } from '../../../cluster/contract.ts';
import { parseCommand } from '../cli/command-line.ts';
import { makeCluster } from '../node/live-cluster.ts';

test('a client without a key can follow an error to the explanation of every code', async () => {
  const cluster = await makeCluster(1, {
    more: async ({ folder }) => {
      const [keys, secret] = [join(folder, 'api_keys.json'), join(folder, 'cluster-secret')];
      const words = ['create', '--file', keys, '--name', 'ops', '--scope', 'admin'];
      const command = parseCommand('key', words, {});
      if (command.kind !== 'create') throw new Error(JSON.stringify(command));
      await runKeyCommand(command, Date.now());
      await writeFile(secret, 'e'.repeat(64), { mode: 0o600 });
      return `[security]
auth_mode = "api_key"
api_keys.storage_path = "${keys}"
cluster_secret_file = "${secret}"`;
    },
  });
  onTestFinished(() => cluster.destroy());
  await cluster.start();
  const node = cluster.node(0);
  const refusal = await node.ask('GET', endpoints.getMembers.path);
  const { error, documentation } = errorEnvelope.parse(refusal.body);
  expect([error.code, documentation.api_guide]).toEqual(['UNAUTHORIZED', '/docs/api']);

  const response = await fetch(node.url + documentation.api_guide);
  expect(response.status).toBe(200);
  expect(response.headers.get('content-type')).toBe('text/html; charset=utf-8');
  const page = await response.text();
  for (const [code, status] of Object.entries(errorStatus))
    expect(page).toContain(`<h2 id="${code}">${code} (${status})</h2>`);
  expect(page).toContain(error.educational_context);
  expect(page).toContain('<code>Content-Type: application/json</code>');
});
