// `config pin`: saves the id of the cluster that the configured nodes belong to.
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import { applySettings, writeSetting } from '../../cli/settings.ts';
import { findClusterId } from '../../client/cluster-id.ts';
import { connect } from '../../connect/connect.ts';

export async function pinCluster(options: { readonly json?: boolean }): Promise<number> {
  applySettings(process.env);
  const { CLUSTER_NODES: nodes, ENGRAM_CLUSTER_ID: pinned, ENGRAM_OPS_POD: pod } = process.env;
  if (pod)
    throw new Failure('usage', '`config pin` cannot reach the nodes from outside Kubernetes', {
      hint: 'run `engram-ops api GET /cluster/members | jq -r .cluster_id | engram-ops config set ENGRAM_CLUSTER_ID -`',
    });
  if (!nodes)
    throw new Failure('usage', 'CLUSTER_NODES is not set', {
      hint: 'run `engram-ops config set CLUSTER_NODES NODES` first',
    });
  const connection = await connect({ nodes, seesOtherClusters: true });
  const id = await findClusterId({ ...connection, clusterId: undefined });
  if (id === undefined)
    throw new Failure('could-not', 'No node reports the id of its cluster', {
      hint: 'the cluster must be running and initialized, and accept your key: run `engram-ops doctor`',
    });
  if (pinned && pinned !== id)
    throw new Failure(
      'check-failed',
      `The nodes are in cluster ${id}, but ENGRAM_CLUSTER_ID is ${pinned}`,
      {
        hint: 'if you mean to switch clusters, run `engram-ops config unset ENGRAM_CLUSTER_ID` first',
      },
    );
  const file = writeSetting(process.env, 'ENGRAM_CLUSTER_ID', id);
  if (options.json) printJson({ cluster_id: id, file });
  else print(`ENGRAM_CLUSTER_ID is set to ${id} in ${file}`);
  return 0;
}
