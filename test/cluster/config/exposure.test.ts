import { expect, test } from 'vitest';
import { requireStatedAccess } from '../../../cluster/config/exposure.ts';
import { composeConfig, parseConfigFile } from '../../../cluster/config.ts';

function start(lines: readonly string[], env: Record<string, string> = {}): void {
  const file = parseConfigFile(['cluster.node_id = "a"', ...lines].join('\n'), 'engram.toml');
  requireStatedAccess(composeConfig(file, { env, flags: {} }));
}

const clustered = 'cluster.enabled = true';

test.for([
  ['0.0.0.0:7432', [clustered]],
  ['192.0.2.1:7432', ['server.http_bind = "192.0.2.1"']],
  ['[::]:7432', ['server.http_bind = "::"']],
  ['127.example:7432', ['server.http_bind = "127.example"']],
  ['0.0.0.0:7946', [clustered, 'server.http_bind = "127.0.0.1"']],
] as const)('a node on %s starts only if its settings say whether it has keys', (row) => {
  const [address, lines] = row;
  expect(() => start(lines)).toThrow(`the node listens on \`${address}\`, and has no keys`);
  expect(() => start([...lines, 'security.auth_mode = "none"'])).not.toThrow();
  expect(() => start(lines, { ENGRAM_AUTH_MODE: 'none' })).not.toThrow();
});

test.for([
  [[]],
  [['server.http_bind = "::1"']],
  [[clustered, 'cluster.network.swim_bind = "127.0.0.2:7946"']],
] as const)('a node on loopback needs no word about keys: %j', ([lines]) => {
  expect(() => start(lines)).not.toThrow();
});
