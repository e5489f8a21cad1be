// `secret status`: whether all nodes run with one and the same secret. Only reads.
import { print, printJson, table } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { listNodes } from '../../client/maintenance/nodes.ts';
import { connect } from '../../connect/connect.ts';
import { readSecretFiles, refusePods } from './files.ts';

export async function showSecrets(options: ConnectOptions): Promise<number> {
  const connection = await connect(options);
  refusePods(connection);
  const nodes = await listNodes(connection);
  const hosts = await Promise.all(
    nodes.map((node) => readSecretFiles({ node, environment: connection.environment })),
  );
  // Eight digits of a checksum tell secrets apart, and reveal nothing about a random one.
  const rows = hosts.map(({ node, signs, accepts, isRunning, needsRestart }) => ({
    node,
    signs: signs.slice(0, 8),
    accepts: accepts.slice(0, 8),
    loaded: isRunning && !needsRestart,
  }));
  const isUniform = hosts.every(
    ({ signs, accepts }) => signs === hosts[0]?.signs && accepts === 'none',
  );
  const passed = isUniform && rows.every(({ loaded }) => loaded);
  if (options.json) printJson({ passed, nodes: rows });
  else {
    print(
      table(
        ['NODE', 'SIGNS WITH', 'ALSO ACCEPTS', 'IN USE'],
        rows.map(({ node, signs, accepts, loaded }) => [
          node,
          signs,
          accepts,
          loaded ? 'yes' : 'no',
        ]),
      ),
    );
    print(
      passed
        ? 'All nodes use the same secret, and accept no other'
        : 'The nodes do not all run with one secret',
    );
  }
  return passed ? 0 : 1;
}
