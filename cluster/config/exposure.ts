/** Whether other hosts can reach a node, and what it then needs. */
import type { NodeConfig } from '../config.ts';
import { StartError } from '../errors.ts';
import { formatAddress, parseAddress } from '../net/address.ts';

/** The first address beyond loopback on which the node listens. Whoever reaches its SWIM socket can become a member. */
export function findExposedAddress({ http, clustered, swimBind }: NodeConfig): string | undefined {
  if (!isLoopback(http.host)) return formatAddress(http);
  if (clustered && !isLoopback(parseAddress(swimBind)?.host ?? '')) return swimBind;
  return undefined;
}

/** Throws for a node that would be open to the network although nobody has asked for that. */
export function requireStatedAccess(config: NodeConfig): void {
  const address = findExposedAddress(config);
  if (address === undefined || config.security.isModeStated) return;
  throw new StartError(
    `Expected \`security.auth_mode\` to be set: the node listens on \`${address}\`, and has no keys.`,
    {
      hint: 'give it keys with `auth_mode = "api_key"`, or write `auth_mode = "none"` below `[security]` if everyone who reaches it may do everything',
    },
  );
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127(\.\d+){3}$/.test(host);
}
