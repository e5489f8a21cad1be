// What the queries of both dashboards have in common. `$cluster` and `$node` are variables of the dashboards.

/** Selects the nodes of the cluster. */
export const nodes = 'job="engram", cluster="$cluster"';

/** The members that at least half of the nodes do not see alive. */
export const missed = `avg by (member) (engram_cluster_member_state{${nodes}} > bool 0) >= 0.5`;

/** Selects the chosen nodes, whatever port their exporter has. */
export const chosen = 'instance=~"$node(:[0-9]+)?"';

/** Selects what may lack the label `cluster`: exporters of hosts, and alerts that something is absent. */
export const here = 'cluster=~"|$cluster"';

/** Firing alerts. EngramWatchdog always fires, so it says only that alerts are evaluated. */
export const firing = `alertstate="firing", alertname=~"Engram.+", alertname!="EngramWatchdog", ${here}`;

/** Adds the label `node`: the instance without its port. */
export function byNode(expression: string): string {
  return `label_replace(${expression}, "node", "$1", "instance", "([^:]+).*")`;
}
