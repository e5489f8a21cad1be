// Compares the nodes and the clients over a period that was watched.
import type { Connection } from '../../client/connection.ts';
import { ports } from '../../client/ports.ts';
import type { Target } from '../../client/targets.ts';
import type { Look } from '../condition/look.ts';
import { type ClientFigures, measureClients, measureNode, type NodeFigures } from './figures.ts';
import { askHostLoad } from './hosts.ts';
import { findOutliers, type Outlier } from './outliers.ts';

export type Comparison = {
  readonly nodes: readonly NodeFigures[];
  readonly clients: readonly ClientFigures[];
  readonly outliers: readonly Outlier[];
};

/** Logs in to the hosts of `visited`, which takes some seconds. */
export async function compareNodes(
  looks: readonly Look[],
  connection: Connection,
  visited: readonly Target[],
): Promise<Comparison> {
  const readings = looks.at(-1)?.readings ?? [];
  const nodes = await Promise.all(
    readings.map(async (reading) => {
      const target = visited.find(({ node }) => node === reading.node);
      const port = target && (Number(new URL(target.url).port) || ports.http);
      return measureNode(
        looks,
        reading,
        port ? await askHostLoad(connection, reading.node, port) : null,
      );
    }),
  );
  const clients = measureClients(readings);
  return { nodes, clients, outliers: findOutliers(nodes, clients) };
}
