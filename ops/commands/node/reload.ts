// `node reload`.
import { print, printJson } from '../../cli/output.ts';
import { readPendingEdits, refuseOthersEdits, reloadSystemd } from '../../client/reload.ts';
import { requireHost } from '../../client/ssh.ts';

type Options = { readonly dryRun?: boolean; readonly json?: boolean };

/** It needs no cluster, because a host that is being installed belongs to none yet. */
export async function reloadNode(node: string, { dryRun = false, json }: Options): Promise<void> {
  const host = { node: requireHost(node), environment: process.env };
  refuseOthersEdits(host, await readPendingEdits(host));
  if (!dryRun) await reloadSystemd(host);
  if (json) printJson({ node, reloaded: !dryRun });
  else print(dryRun ? `systemd on ${node} can be reloaded` : `systemd on ${node} reloaded`);
}
