// `node address`: a node's id need not resolve in DNS.
import { lookup } from 'node:dns/promises';
import { describeReason, Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { runProgram } from '../../cli/run-program.ts';
import type { Connection, ConnectOptions } from '../../client/connection.ts';
import { listedAddress } from '../../client/hosts-file.ts';
import { adviseOnLogin, requireHost } from '../../client/ssh.ts';
import { membersOf } from '../../client/targets.ts';
import { connect } from '../../connect/connect.ts';

async function askCluster(connection: Connection, node: string): Promise<string | undefined> {
  const members = await membersOf(await connection.targets('named')).catch(describeReason);
  if (typeof members === 'string') return undefined;
  return members.find(({ id }) => id === node)?.swim_address.replace(/^\[|\]?:\d+$/g, '');
}

async function askSsh(environment: NodeJS.ProcessEnv, node: string): Promise<string> {
  const { out } = await runProgram(['ssh', '-G', node], environment, 5_000);
  const name = /^hostname (\S+)$/m.exec(out)?.[1] ?? node;
  try {
    return listedAddress(name) ?? (await lookup(name, { order: 'ipv4first' })).address;
  } catch {
    throw new Failure('could-not', `Found no address of ${node}: \`${name}\` does not resolve`, {
      hint: adviseOnLogin(node),
    });
  }
}

export async function printAddress(
  node: string,
  options: ConnectOptions & { readonly ssh?: boolean },
): Promise<void> {
  requireHost(node);
  const connection = options.ssh ? undefined : await connect(options);
  const known = connection && (await askCluster(connection, node));
  const address = known || (await askSsh(connection?.environment ?? process.env, node));
  if (options.json) printJson({ node, address, source: known ? 'cluster' : 'ssh' });
  else print(address);
}
