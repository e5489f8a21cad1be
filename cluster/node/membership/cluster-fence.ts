/**
 * Keeps nodes of different clusters apart. A cluster gets its id when it is initialized, the catalog keeps it on every
 * node, and nodes of two clusters exchange nothing: otherwise a host that still has the data of another cluster would
 * bring it in.
 */
import { ApiError } from '../../errors.ts';
import type { Clock } from '../../io/clock.ts';
import type { Logger } from '../../io/logger.ts';
import { clusterIdIn, type RecoveredCatalog } from '../../placement/cluster-id.ts';
import type { IdentityKeeper } from '../disk/identity.ts';

export type ClusterFenceDeps = {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly dataRoot: string;
  /** Keeps the id on disk: after a crash a node needs it before it knows which entries of its catalog are committed. */
  readonly identity: Pick<IdentityKeeper, 'current' | 'change'>;
};

/** A refusal by another cluster is reported for this long after its last answer, milliseconds. */
const rememberMs = 30_000;
const warnedMax = 100;

export class ClusterFence {
  readonly #deps: ClusterFenceDeps;
  /** Cluster of each foreign node that a warning was logged for, by address; the oldest are forgotten. */
  readonly #warned = new Map<string, string>();
  #refusedBy: { readonly address: string; readonly cluster: string; readonly at: number } | null =
    null;

  constructor(deps: ClusterFenceDeps) {
    this.#deps = deps;
  }

  /** Short id of this node's cluster, as it is sent to other nodes; null while there is none. */
  get own(): string | null {
    return this.#deps.identity.current.clusterId?.slice(0, 8) ?? null;
  }

  /**
   * Called before the node sends anything: data of a program that did not store the cluster id still has the catalog.
   */
  async recover(catalog: RecoveredCatalog | undefined): Promise<void> {
    if (this.own === null && catalog !== undefined) await this.note(clusterIdIn(catalog));
  }

  /** Called with the cluster id of the catalog; null while it has none. Never rejects: the next call tries again. */
  async note(clusterId: string | null): Promise<void> {
    const { identity, logger } = this.#deps;
    if (clusterId === null || clusterId === identity.current.clusterId) return;
    await identity
      .change({ clusterId })
      .catch((cause: unknown) => logger.error('identity-not-written', { cause }));
  }

  /** A node of another cluster was heard. `isAnswer`: it answered this node's request for members, sent to seeds. */
  meet(address: string, cluster: string, isAnswer: boolean): void {
    const { clock, logger } = this.#deps;
    if (isAnswer) this.#refusedBy = { address, cluster, at: clock.monotonicMs() };
    if (this.#warned.get(address) === cluster) return;
    this.#warned.set(address, cluster);
    const [oldest] = this.#warned.keys();
    if (this.#warned.size > warnedMax && oldest !== undefined) this.#warned.delete(oldest);
    const fields = { address, cluster, own: this.own };
    if (isAnswer) logger.error('refused-by-cluster', { ...fields, reason: this.refusal() });
    else logger.warn('other-cluster-refused', fields);
  }

  /** Why the seeds refuse this node; null if there is no reason. */
  refusal(): string | null {
    const { clock, dataRoot } = this.#deps;
    const by = this.#refusedBy;
    if (by === null || by.cluster === this.own || clock.monotonicMs() - by.at > rememberMs)
      return null;
    return (
      `The data in \`${dataRoot}\` belongs to cluster ${this.own}, but the seed \`${by.address}\` belongs to cluster ${by.cluster}: ` +
      'the node cannot join. Find out whose data this is, and never empty the folder by hand: `engram-ops node rebuild NODE` keeps it, and gives the node its copies from the cluster.'
    );
  }
}

/** Throws if the sender of a request belongs to another cluster. One that names none is new, or an older program. */
export function requireSameCluster(
  own: string | null,
  { cluster, from }: { readonly cluster?: string; readonly from: string },
): void {
  if (own === null || cluster === undefined || cluster === own) return;
  throw new ApiError(
    'STATE_CONFLICT',
    `Unexpected cluster \`${cluster}\` of \`${from}\`, expected \`${own}\`.`,
    {
      hint: `Move the data directory of \`${from}\` aside: its data belongs to another cluster.`,
      outcome: 'not_applied',
    },
  );
}
