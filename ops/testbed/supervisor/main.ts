// The two processes that the lab runs for a test cluster: `engram-ops reap FOLDER` and `engram-ops supervise FOLDER`.
import { dirname } from 'node:path';
import { reap, supervise } from '../../../lab/index.ts';
import { mainProgram } from '../../location.ts';
import { problemOf } from '../state/lab-failure.ts';
import { clusters } from '../state/record.ts';
import { SupervisedCluster } from './supervised-cluster.ts';

/** Returns the exit code of the process. */
export function reapCluster(folder: string): Promise<number> {
  const mark = `ENGRAM_OPS_SUPERVISOR=${dirname(folder)}`;
  return reap(clusters, folder, ['env', mark, process.execPath, mainProgram, 'supervise', folder]);
}

export function superviseCluster(folder: string): Promise<void> {
  return supervise(clusters, folder, { start: SupervisedCluster.start, explain: problemOf });
}
