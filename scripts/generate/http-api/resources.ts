// Assigns every operation of the HTTP API to a resource, which has a page of its own in the reference.
import { type Endpoint, type EndpointName, endpoints } from '../../../cluster/contract.ts';

export interface Resource {
  /** Last part of the page's URL. */
  readonly slug: string;
  readonly title: string;
  /** A sentence. */
  readonly description: string;
  /** What readers call it who do not know its name here. */
  readonly keywords: readonly string[];
  /** An operation belongs to the resource with the longest of these that its path starts with. */
  readonly paths: readonly string[];
}

/** In the order of the sidebar. */
export const resources: readonly Resource[] = [
  {
    slug: 'memories',
    title: 'Memories',
    description: 'Store, read, list and delete memories, one by one or many in one request.',
    keywords: ['store a memory', 'insert', 'write', 'bulk import', 'delete a memory'],
    paths: [
      '/api/v1/memories/remember',
      '/api/v1/memories',
      '/api/v1/episodes',
      '/api/v1/operations',
    ],
  },
  {
    slug: 'recall',
    title: 'Recall',
    description: 'Find memories by words, by an embedding or by tags.',
    keywords: ['search memories', 'query', 'recall endpoint', 'vector search', 'embedding'],
    paths: ['/api/v1/memories/recall', '/api/v1/query'],
  },
  {
    slug: 'consolidation',
    title: 'Consolidation',
    description:
      'Read the patterns that consolidation found in the memories of a space, and resolve conflicts between nodes about them.',
    keywords: ['patterns', 'conflicts'],
    paths: ['/api/v1/consolidations', '/api/v1/cluster/conflicts'],
  },
  {
    slug: 'spaces-and-copies',
    title: 'Spaces and copies',
    description: 'List and create spaces, see where their copies are, and replace missing copies.',
    keywords: ['replicas', 'primary', 'tenants'],
    paths: [
      '/api/v1/spaces',
      '/api/v1/cluster/spaces',
      '/api/v1/cluster/partitions',
      '/api/v1/cluster/balance',
      '/api/v1/cluster/replication',
    ],
  },
  {
    slug: 'rebalance',
    title: 'Rebalance',
    description: 'Spread copies and primaries evenly over the nodes.',
    keywords: ['move copies', 'balance'],
    paths: ['/api/v1/cluster/rebalance'],
  },
  {
    slug: 'gossip',
    title: 'Gossip',
    description: 'Compare the copies of each space, and synchronize them at once.',
    keywords: ['anti-entropy', 'full sync', 'Merkle'],
    paths: ['/api/v1/cluster/convergence', '/api/v1/cluster/divergence', '/api/v1/cluster/gossip'],
  },
  {
    slug: 'network-partitions',
    title: 'Network partitions',
    description: 'See whether a node reaches a majority, and make a node read-only.',
    keywords: ['majority', 'read-only mode'],
    paths: ['/api/v1/cluster/partition/', '/api/v1/cluster/force-minority-mode'],
  },
  {
    slug: 'members-and-nodes',
    title: 'Members and nodes',
    description: 'Initialize a cluster, list its members and nodes, and stop or forget a node.',
    keywords: ['list nodes', 'cluster status'],
    paths: [
      '/api/v1/cluster/initialize',
      '/api/v1/cluster/clients',
      '/api/v1/cluster/members',
      '/api/v1/cluster/nodes',
      '/api/v1/shutdown',
    ],
  },
  {
    slug: 'drain-and-decommission',
    title: 'Drain and decommission',
    description: 'Prepare a node for maintenance, or remove it from the cluster for good.',
    keywords: ['drain a node', 'maintenance mode'],
    paths: [
      '/api/v1/cluster/nodes/:id/drain',
      '/api/v1/cluster/nodes/:id/undrain',
      '/api/v1/cluster/nodes/:id/decommission',
    ],
  },
  {
    slug: 'upgrade',
    title: 'Upgrade',
    description: 'See which version each node runs, and finalize an upgrade.',
    keywords: ['version', 'finalize'],
    paths: ['/api/v1/cluster/upgrade', '/api/v1/cluster/finalize-upgrade'],
  },
  {
    slug: 'configuration',
    title: 'Configuration',
    description:
      'Read the configuration of a node, and change the replication settings of the cluster.',
    keywords: ['replication factor', 'settings'],
    paths: ['/api/v1/cluster/config', '/api/v1/cluster/replication/config'],
  },
  {
    slug: 'backup',
    title: 'Backup',
    description: 'Create snapshots of all spaces, and follow their progress.',
    keywords: ['snapshot'],
    paths: ['/api/v1/cluster/backup'],
  },
  {
    slug: 'health-and-metrics',
    title: 'Health and metrics',
    description: 'Probes for load balancers and process managers, and metrics for Prometheus.',
    keywords: ['health check', 'liveness probe', 'readiness probe', 'load balancer'],
    paths: ['/health', '/cluster/health', '/metrics'],
  },
];

/** By the order of the resource's paths, then of the contract; on one path, DELETE is last. */
export function operationsOf(resource: Resource): readonly EndpointName[] {
  const rank = (name: EndpointName): number => {
    const { method, path }: Endpoint = endpoints[name];
    return resource.paths.indexOf(longestStart(path)) + (method === 'DELETE' ? 0.5 : 0);
  };
  const names = Object.keys(endpoints) as EndpointName[];
  return names
    .filter((name) => resource.paths.includes(longestStart(endpoints[name].path)))
    .toSorted((one, other) => rank(one) - rank(other));
}

function longestStart(path: string): string {
  const starts = resources
    .flatMap(({ paths }) => paths)
    .filter((start) => path.startsWith(start))
    .toSorted((one, other) => other.length - one.length);
  const [longest] = starts;
  if (longest === undefined)
    throw new Error(`Unexpected path \`${path}\`, expected a resource for it in \`resources\``);
  return longest;
}

/** The anchor that the site gives to the heading `GET /api/v1/memories/:id`: `get-apiv1memoriesid`. */
export function anchorOf({ method, path }: Endpoint): string {
  return `${method} ${path}`
    .toLowerCase()
    .replaceAll(/[^\w -]/g, '')
    .replaceAll(' ', '-');
}
