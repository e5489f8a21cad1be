// `cluster down`: ends a cluster in any state and removes all of its files.

import { endLab } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import {
  allClusters,
  asFailure,
  clusters,
  describeNoClusters,
  homeFolder,
  isInside,
  requestRelease,
  type SelectedCluster,
  selectCluster,
} from '../../testbed/index.ts';

export type DownOptions = {
  readonly cluster?: string;
  readonly all?: boolean;
  readonly json?: boolean;
};

export async function clusterDown(options: DownOptions): Promise<void> {
  const swept = clusters.sweep(homeFolder());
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
  await Promise.all(chosen.map((cluster) => endCluster(cluster, !options.all)));
  const ended = chosen.map(({ record }) => record.name);
  if (options.json) printJson({ ended, swept });
  else {
    for (const name of swept) print(`Removed what was left of ${name}: its supervisor had died`);
    if (ended.length > 0) print(`Stopped ${ended.join(', ')}`);
    else if (swept.length === 0) print(describeNoClusters());
  }
}

async function endCluster(chosen: SelectedCluster, mayStay: boolean): Promise<void> {
  if (mayStay && (await requestRelease(chosen))) return;
  await endLab(clusters, chosen).catch((error: unknown) => Promise.reject(asFailure(error)));
}
