// `upgrade status|wait`: shows which versions the nodes run.
import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import { dim, print, printJson, table } from '../../cli/output.ts';
import { waitUntil } from '../../cli/wait.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { get } from '../../client/node-api.ts';
import { connect } from '../../connect/connect.ts';

export type UpgradeOptions = ConnectOptions;
export type UpgradeWaitOptions = UpgradeOptions & {
  readonly state: string;
  readonly timeout: string;
};

type Status = Awaited<ReturnType<typeof get<'/api/v1/cluster/upgrade/status'>>>;

const pollIntervalMs = 100;

export async function upgradeStatus(options: UpgradeOptions): Promise<number> {
  return await onServingNode(options, async (url) => {
    const status = await get(url, '/api/v1/cluster/upgrade/status');
    if (options.json) printJson(status);
    else print(asText(status));
  });
}

export async function upgradeWait(options: UpgradeWaitOptions): Promise<number> {
  const timeoutMs = parseDuration(options.timeout, '--timeout');
  return await onServingNode(options, async (url) => {
    let last: Status | undefined;
    const reached = await waitUntil(
      async () => {
        last = await get(url, '/api/v1/cluster/upgrade/status');
        // `finalized` comes after `ready`, so it also satisfies a wait for `ready`.
        return last.state === options.state || last.state === 'finalized';
      },
      { timeoutMs, intervalMs: pollIntervalMs },
    );
    if (!reached) {
      throw new Failure(
        'check-failed',
        `The upgrade is not ${options.state} after ${options.timeout}`,
        {
          details: last?.obstacles ?? [],
        },
      );
    }
    if (last === undefined) return;
    if (options.json) printJson(last);
    else print(asText(last));
  });
}

function asText({ state, cluster_version, target_version, nodes, obstacles }: Status): string {
  const rows = nodes.map((node) => [node.id, node.version ?? undefined, node.state ?? undefined]);
  const where = `cluster ${cluster_version ?? 'not initialized'} · newest node ${target_version}`;
  return [
    `Upgrade: ${state}  ${dim(where)}`,
    table(['NODE', 'VERSION', 'STATE'], rows),
    ...obstacles.map((obstacle) => `  ${obstacle}`),
  ].join('\n');
}

async function onServingNode(
  options: UpgradeOptions,
  work: (url: string) => Promise<void>,
): Promise<number> {
  const connection = await connect(options);
  const [{ url }] = await connection.serving();
  await work(url);
  return 0;
}
