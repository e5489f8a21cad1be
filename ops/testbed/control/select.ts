// Selects the cluster for a command.
import { isRunByRoot } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { homeFolder } from '../state/home.ts';
import { clusterFiles } from '../state/layout.ts';
import { clusters, type SelectedCluster, usesTls } from '../state/record.ts';

/** All clusters with a living supervisor. Removes dead ones first. */
export function allClusters(): readonly SelectedCluster[] {
  return clusters.list(homeFolder());
}

/** Only root can read the folders of its clusters. */
export function describeNoClusters(): string {
  return !process.env['ENGRAM_OPS_HOME'] && isRunByRoot(/ supervise .*\/engram-ops-0\/\S+$/)
    ? 'No cluster is running for you, but root has one: repeat this command with `sudo`'
    : 'No cluster is running';
}

const startOne = 'start one with `engram-ops cluster up`';

/** The named cluster, or the only running one. Puts its key and CA file into the environment. */
export function selectCluster(name: string | undefined, hint: string = startOne): SelectedCluster {
  const chosen = findCluster(name, hint);
  if (chosen.record.apiKey !== undefined) process.env['ENGRAM_API_KEY'] = chosen.record.apiKey;
  if (usesTls(chosen.record)) process.env['ENGRAM_CA_FILE'] = clusterFiles(chosen.folder).ca;
  return chosen;
}

function findCluster(name: string | undefined, hint: string): SelectedCluster {
  const running = allClusters().filter(({ record }) => record.phase === 'running');
  const names = running.map(({ record }) => `\`${record.name}\``).join(', ');
  if (name !== undefined) {
    const chosen = running.find(({ record }) => record.name === name);
    if (chosen !== undefined) return chosen;
    throw new Failure(
      'usage',
      `Unexpected cluster \`${name}\`, expected ${names || 'a running one, but none is running'}`,
      {
        hint:
          running.length === 0
            ? 'start one with `engram-ops cluster up`'
            : 'see `engram-ops cluster list`',
      },
    );
  }
  const [only, second] = running;
  if (only !== undefined && second === undefined) return only;
  if (only === undefined) {
    throw new Failure('usage', describeNoClusters(), {
      hint,
    });
  }
  throw new Failure('usage', `Several clusters are running: ${names}`, {
    hint: 'select one with --cluster NAME or ENGRAM_CLUSTER',
  });
}
