/** What operators ask for while it storms. They repeat in the end whatever has an unknown outcome. */
import { randomInteger, shuffle } from '../../../../cluster/io/random.ts';
import type { NodeId, SpaceId } from '../../../../cluster/model/ids.ts';
import { InvariantBroken } from './checker.ts';
import { homesOf, whyNotWhole } from './health.ts';
import { goodWeather } from './network.ts';
import type { SimulatedNode } from './node.ts';
import type { World } from './world.ts';

/** Three copies need so many nodes. */
const nodesMin = 3;
const nodesMax = 6;
/** A decommission that was agreed to so long ago may be called off, milliseconds: nothing of it is on its way any more. */
const settledMs = 2_000;

/** How long the others may take to fill a node that has lost its disk, milliseconds. */
const refilledMsMax = 60_000;

const fencePath = '/api/v1/cluster/force-minority-mode';

type How = {
  /** Who is asked; anyone if left out. */
  readonly node?: SimulatedNode | null;
  readonly method?: 'POST' | 'DELETE';
  readonly body?: unknown;
  readonly onAgreed?: () => void;
  /** Also when no answer came. */
  readonly onAnswered?: () => void;
};

export class Operators {
  /** How often each order was carried out or begun. */
  readonly agreed: Record<string, number> = {};
  /** Nodes whose decommission was asked for. */
  readonly leaving = new Set<NodeId>();
  /** When their decommission was agreed to. */
  readonly #agreedAt = new Map<NodeId, number>();
  /** Those whose decommission is being called off: an operator who does not know the outcome gives no other order. */
  readonly #callingOff = new Set<NodeId>();
  /** Only repetitions follow: orders to the contrary could overtake each other. */
  #isOver = false;
  /** Nodes that were asked to take no writes. */
  readonly #fenced = new Set<NodeId>();
  /** Nodes whose drain was asked for at some time: orders may overtake each other. */
  readonly #drained = new Set<NodeId>();
  readonly #world: World;
  readonly #spaces: readonly SpaceId[];

  constructor(world: World, spaces: readonly SpaceId[]) {
    this.#world = world;
    this.#spaces = spaces;
  }

  drain(): void {
    const node = this.#anyoneStaying();
    if (node === null) return;
    this.#drained.add(node.id);
    this.#order(`/api/v1/cluster/nodes/${node.id}/drain`, 'drain');
  }

  undrain(): void {
    for (const { id } of this.#staying())
      if (this.#drained.has(id)) this.#order(`/api/v1/cluster/nodes/${id}/undrain`, 'undrain');
  }

  decommission(): void {
    const node = this.#anyoneStaying();
    if (node === null || this.#staying().length <= nodesMin) return;
    this.leaving.add(node.id);
    this.#world.votersMin -= 1;
    this.#decommission(node.id);
    const { random, timeline } = this.#world;
    if (random.fraction() < 0.5) {
      timeline.after(settledMs * (1 + random.fraction()), () => this.callOff());
    }
  }

  /** Calls a decommission off. An operator without a confirmation must expect either, and repeats the decommission in the end. */
  callOff(): void {
    const { timeline } = this.#world;
    const node = this.#world.anyoneUp();
    if (node === null || this.#isOver) return;
    for (const id of this.leaving) {
      const agreedAt = this.#agreedAt.get(id) ?? Number.POSITIVE_INFINITY;
      if (this.#world.node(id).isRetired || timeline.now - agreedAt < settledMs) continue;
      if (this.#callingOff.has(id)) continue;
      this.#callingOff.add(id);
      this.#order(`/api/v1/cluster/nodes/${id}/decommission`, 'keep', {
        node,
        method: 'DELETE',
        onAgreed: () => {
          this.leaving.delete(id);
          this.#drained.add(id);
        },
        onAnswered: () => this.#callingOff.delete(id),
      });
      return;
    }
  }

  /** Fences a node by hand, for a while or until someone takes it back. */
  fence(): void {
    const node = this.#world.anyoneUp();
    if (node === null) return;
    this.#fenced.add(node.id);
    const body = this.#world.random.fraction() < 0.5 ? { ttl_seconds: 5 } : {};
    this.#order(fencePath, 'fence', { node, body });
  }

  unfence(): void {
    for (const id of this.#fenced) {
      const node = this.#world.node(id);
      if (node.isUp) this.#order(fencePath, 'unfence', { node, method: 'DELETE' });
    }
  }

  join(): void {
    if (this.#world.nodes.length < nodesMax) this.#world.add().start();
  }

  rebalance(): void {
    this.#order('/api/v1/cluster/rebalance', 'rebalance');
  }

  repair(): void {
    this.#order('/api/v1/cluster/replication/repair', 'repair');
  }

  snapshot(): void {
    this.#order('/api/v1/cluster/backup/snapshot', 'snapshot');
  }

  /** A host burns down while all is well, and is never to be counted on again. */
  async lose(): Promise<void> {
    const { nodes } = this.#world;
    if (this.#staying().length <= nodesMin || this.leaving.size > 0) return;
    if (nodes.some(({ isUp, isLost }) => !isUp && !isLost)) return;
    const node = this.#anyoneStaying();
    if (node === null || (await whyNotWhole(this.#world, this.leaving)) !== null) return;
    this.agreed['lose'] = (this.agreed['lose'] ?? 0) + 1;
    node.isLost = true;
    this.#world.votersMin -= 1;
    node.crash();
  }

  /**
   * A disk breaks, the node starts with an empty one, and the others fill it. Until then the cluster has one copy fewer than
   * it should, so no other disk may be lost; nodes may be away.
   */
  async loseDisk(): Promise<void> {
    const { nodes, network, timeline } = this.#world;
    if (this.leaving.size > 0 || nodes.some(({ isUp, isLost }) => !isUp && !isLost)) return;
    const node = this.#anyoneStaying();
    if (node === null || (await whyNotWhole(this.#world, this.leaving)) !== null) return;
    this.agreed['lose-disk'] = (this.agreed['lose-disk'] ?? 0) + 1;
    network.heal();
    network.weather = goodWeather;
    for (const other of nodes) other.diskFault = null;
    if (this.#world.random.fraction() < 0.7) await this.#loseDiskAmongCrashes(node);
    else {
      node.loseDisk();
      node.start();
    }
    const until = timeline.now + refilledMsMax;
    for (let reason: string | null = ''; reason !== null;) {
      await timeline.run(500);
      reason = await whyNotWhole(this.#world, this.leaving);
      if (reason !== null && timeline.now > until)
        throw new InvariantBroken(`A node has lost its disk, and is not filled: ${reason}`);
    }
  }

  /** One replica of a space misses the last writes, the other loses its disk, and the primary crashes as it begins to fill it. */
  async #loseDiskAmongCrashes(asked: SimulatedNode): Promise<void> {
    const world = this.#world;
    const { random, timeline } = world;
    const space = this.#spaces[randomInteger(random, this.#spaces.length)] ?? '';
    const [primary, ...replicas] = (await homesOf(world, asked, space)).map((id) => world.node(id));
    const [behind, lost = asked] = shuffle(random, replicas);
    behind?.kill();
    await timeline.run(500 + random.fraction() * 1_500);
    lost.loseDisk();
    lost.start();
    await timeline.runUntil(() => lost.opened.has(space), 1_000);
    primary?.kill();
    if (behind?.isGone) behind.start();
    await timeline.run(3_000);
    for (const node of this.#staying()) if (node.isGone) node.start();
  }

  promote(): void {
    const { random } = this.#world;
    const space = this.#spaces[randomInteger(random, this.#spaces.length)];
    const node = this.#anyoneStaying();
    if (node === null) return;
    const body = { new_replica_node: node.id, promote_to_primary: random.fraction() < 0.5 };
    this.#order(`/api/v1/cluster/spaces/${space}/promote-replica`, 'promote', { body });
  }

  /** Every node that stays may be a primary, and every node that leaves is ordered to drain. */
  settle(): void {
    this.#isOver = true;
    this.undrain();
    this.unfence();
    for (const { id, isLost } of this.#world.nodes)
      if (isLost) this.#order(`/api/v1/cluster/nodes/${id}/forget`, 'forget');
    for (const id of this.leaving) {
      if (!this.#world.node(id).isRetired && !this.#callingOff.has(id)) this.#decommission(id);
    }
  }

  #decommission(id: NodeId): void {
    const onAgreed = (): unknown => this.#agreedAt.set(id, this.#world.timeline.now);
    this.#order(`/api/v1/cluster/nodes/${id}/decommission`, 'decommission', { onAgreed });
  }

  #order(url: string, name: string, how: How = {}): void {
    const { node = this.#world.anyoneUp(), method = 'POST' } = how;
    const body = how.body ?? (method === 'POST' ? {} : undefined);
    void node?.request(method, url, body).then((answer) => {
      this.#world.timeline.note(`ordered ${method} ${url} ${answer?.status}`);
      how.onAnswered?.();
      if (answer === null || answer.status >= 300) return;
      this.agreed[name] = (this.agreed[name] ?? 0) + 1;
      how.onAgreed?.();
    });
  }

  #anyoneStaying(): SimulatedNode | null {
    const staying = this.#staying();
    return staying[randomInteger(this.#world.random, staying.length)] ?? null;
  }

  #staying(): readonly SimulatedNode[] {
    return this.#world.nodes.filter(({ id, isLost }) => !isLost && !this.leaving.has(id));
  }
}
