// `cluster down`: ends a cluster in any state and removes all of its files.
import { askToEnd } from '../control.ts';
import { Failure } from '../failure.ts';
import { isInside } from '../isolation/place.ts';
import { print, printJson } from '../output.ts';
import { homeFolder } from '../state/home.ts';
import { allClusters, type Chosen, chooseCluster } from '../state/select.ts';
import { sweep } from '../state/sweep.ts';
import { hasEnded, takeAway } from '../supervisor/launch.ts';

export type DownOptions = {
  readonly cluster?: string;
  readonly all?: boolean;
  readonly json?: boolean;
};

/** Milliseconds that the supervisor has to exit on request before it is killed. */
const askDeadline = 8_000;

export async function clusterDown(options: DownOptions): Promise<void> {
  const swept = sweep(homeFolder());
  const gone = options.cluster !== undefined && swept.includes(options.cluster);
  const chosen = options.all ? allClusters() : gone ? [] : [chooseCluster(options.cluster)];
  for (const { record } of chosen) {
    if (record.place.network === undefined || !isInside(record)) continue;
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
    else if (swept.length === 0) print('No cluster is running');
  }
}

async function endCluster(chosen: Chosen, how: 'now' | 'release'): Promise<void> {
  const { keeper, createdAt } = chosen.record;
  const answer = await askToEnd(chosen, how);
  if (answer === 'stays') return;
  if (answer === 'ends') await hasEnded(keeper, askDeadline);
  await takeAway(chosen.folder, { child: undefined, keeper, createdAt });
}
