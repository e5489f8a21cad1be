// `node disk`.
import { Failure } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import type { ConnectOptions } from '../../../client/connection.ts';
import { readHostSettings, runAsRoot } from '../../../client/host-data.ts';
import { connect } from '../../../connect/connect.ts';
import { formatUsage, readUsage, usageScript } from './usage.ts';

export async function showDisk(
  node: string,
  options: ConnectOptions & { readonly spare?: string },
): Promise<void> {
  const { requireNode, environment, statefulSet } = await connect(options);
  if (statefulSet)
    throw new Failure('usage', `${node} is a pod, which has no ssh`, {
      hint: 'run `engram-ops doctor`',
    });
  const host = { node: requireNode(node), environment };
  const { dataRoot, find } = await readHostSettings(host);
  const folders = [dataRoot, find('backup.dir') ?? `${dataRoot}/snapshots`, options.spare ?? '/'];
  const usage = readUsage(await runAsRoot(host, 'measure the volume', usageScript, folders));
  if (options.json) printJson(usage);
  else print(formatUsage(usage));
}
