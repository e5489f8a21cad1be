// `cluster down`: ends a cluster in any state and removes all of its files.

import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import {
  allClusters,
  describeNoClusters,
  destroyCluster,
  hasEnded,
  homeFolder,
  isInside,
  requestEnd,
  type SelectedCluster,
  selectCluster,
  sweep,
} from '../../testbed/index.ts';

export type DownOptions = {
  readonly cluster?: string;
  readonly all?: boolean;
  readonly json?: boolean;
};

/** Time that the supervisor has to exit on request before it is killed. */
const askTimeoutMs = 8_000;

export async function clusterDown(options: DownOptions): Promise<void> {
  const swept = sweep(homeFolder());
  const gone = options.cluster !== undefined && swept.includes(options.cluster);
  const chosen = options.all ? allClusters() : gone ? [] : [selectCluster(options.cluster)];
  for (const { record } of chosen) {
    if (record.sandbox.network === undefined || !isInside(record)) continue;
    throw new Failure(
      'usage',
      `This command runs inside \`${record.name}\`, the cluster that it would stop`,
      {
        hint: 'run it again outside that cluster',
      },
    );
  }
  await Promise.all(chosen.map((cluster) => endCluster(cluster, options.all ? 'now' : 'release')));
  const ended = chosen.map(({ record }) => record.name);
  if (options.json) printJson({ ended, swept });
  else {
    for (const name of swept) print(`Removed what was left of ${name}: its supervisor had died`);
    if (ended.length > 0) print(`Stopped ${ended.join(', ')}`);
    else if (swept.length === 0) print(describeNoClusters());
  }
}

async function endCluster(chosen: SelectedCluster, how: 'now' | 'release'): Promise<void> {
  const { supervisor, createdAt } = chosen.record;
  const answer = await requestEnd(chosen, how);
  if (answer === 'stays') return;
  if (answer === 'ends') await hasEnded(supervisor, askTimeoutMs);
  await destroyCluster(chosen.folder, { child: undefined, supervisor, createdAt });
}
