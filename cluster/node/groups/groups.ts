/** All replicated logs of this node: the catalog, and the spaces of which it holds a copy. */
import type { GroupImage } from '../../backup/image.ts';
import { Alarm } from '../../io/alarm.ts';
import type { Logger } from '../../io/logger.ts';
import type { Random } from '../../io/random.ts';
import { catalogGroup, type GroupId, type NodeId, type SpaceId } from '../../model/ids.ts';
import { parseSpaceId, type ReplicaSet } from '../../model/space.ts';
import { type Catalog, createCatalog } from '../../placement/catalog.ts';
import { replicationAckMode, replicationBatchSize } from '../../placement/settings.ts';
import { createGroup } from '../../replication/group.ts';
import type { MemberView } from '../../replication/input.ts';
import type { GroupMessage } from '../../replication/message.ts';
import { newState, type PersistentState, tombstoneOf } from '../../replication/state.ts';
import {
  defaultLimits,
  type ReplicationLimits,
  type ReplicationTiming,
} from '../../replication/timing.ts';
import { createStore, type Store } from '../../store/store.ts';
import { requireApplicable } from './applicable.ts';
import { Dormant } from './dormant.ts';
import { GroupHost } from './group-host.ts';
import type { HostDeps } from './host-deps.ts';
import type { StateMachine } from './state-machine.ts';

export type CatalogHost = GroupHost<Catalog>;
export type SpaceHost = GroupHost<Store>;

export type GroupsDeps = Omit<
  HostDeps,
  'onApplied' | 'onCopyAcknowledged' | 'onDue' | 'onIgnored'
> & {
  readonly self: NodeId;
  readonly timing: ReplicationTiming;
  readonly random: Random;
  readonly logger: Logger;
  /** The state of the groups, recovered from disk. */
  readonly recovered: ReadonlyMap<GroupId, PersistentState>;
  readonly limits?: ReplicationLimits;
  /** Called when the catalog has changed. */
  readonly onCatalogApplied: () => void;
  /** True while no space may take a write here, even where this node is the primary. */
  readonly isReadOnly: () => boolean;
};

export class Groups {
  /** Null until the cluster is initialized, here or on another node. */
  catalog: CatalogHost | null = null;
  readonly spaces = new Map<SpaceId, SpaceHost>();
  /** Called when copies acknowledge entries that were written here. */
  onCopyAcknowledged: HostDeps['onCopyAcknowledged'] = () => undefined;
  readonly #deps: GroupsDeps;
  readonly #dormant: Dormant;
  readonly #alarm: Alarm;
  #members: MemberView = new Map();
  #limits: ReplicationLimits;

  constructor(deps: GroupsDeps) {
    this.#deps = deps;
    this.#limits = deps.limits ?? defaultLimits;
    this.#dormant = new Dormant(deps.recovered, deps.persist);
    this.#alarm = new Alarm({
      clock: deps.clock,
      apartMs: deps.timing.tickMs,
      ring: () => {
        const soon = deps.clock.monotonicMs() + deps.timing.keepAliveMs / 2;
        for (const host of this.hosts()) host.tickIfDue(soon);
      },
    });
  }

  /** Opens the recovered groups. They send messages from here on, so the sender must be ready. */
  start(): void {
    // The catalog last: it opens the spaces that it names, if they are not open.
    const ids = this.#dormant.withLog();
    for (const id of ids) if (id !== catalogGroup) this.#open(id, newState());
    if (ids.includes(catalogGroup)) this.#open(catalogGroup, newState());
  }

  hosts(): readonly (CatalogHost | SpaceHost)[] {
    return this.catalog === null
      ? [...this.spaces.values()]
      : [this.catalog, ...this.spaces.values()];
  }

  /** Everything that this node needs after a restart: its copies, and its votes in groups of which it has no log. */
  images(): readonly GroupImage[] {
    return [...this.hosts().map((host) => host.image()), ...this.#dormant.images()];
  }

  /** The groups that count on a vote of this node which it cannot give until its copy is filled. */
  unfilled(): readonly GroupId[] {
    const { self } = this.#deps;
    const isFilling = (id: GroupId) =>
      this.#find(id)?.group.isFilling ?? this.#dormant.isFilling(id);
    const named = (this.catalog?.machine.spaces() ?? []).filter(({ copies }) =>
      copies.voters.includes(self),
    );
    const own = this.catalog?.copies.voters.includes(self) === true ? [catalogGroup] : [];
    return [...own, ...named.map(({ id }) => id)].filter(isFilling);
  }

  /** Starts leadership transfer in all groups whose primary is this node, as far as another copy can take over. */
  handOver(): void {
    for (const host of this.hosts()) if (host.status().role === 'primary') host.handOver();
  }

  noteStateOnWay(group: GroupId, to: NodeId): void {
    this.#find(group)?.noteStateOnWay(to);
  }

  setMembers(members: MemberView): void {
    this.#members = members;
    for (const host of this.hosts()) host.setMembers(members);
  }

  /** Makes this node one of the copies that found a group; does nothing if it holds the group already. */
  found(id: GroupId, copies: ReplicaSet): void {
    if (this.#find(id) !== null) return;
    this.#open(id, newState(copies));
    this.#find(id)?.tick();
  }

  /**
   * A message for a group that is not known here makes this node a copy of it, if it comes from the primary. Throws an
   * `ImpossibleMessage` for one that violates the protocol; nothing has changed then.
   */
  deliver(message: GroupMessage): void {
    const known = this.#find(message.group);
    if (known === null && !this.#opens(message)) return;
    requireApplicable(message);
    if (known === null && this.#mayHaveLostData) this.#dormant.markFilling(message.group);
    const host = known ?? this.#open(message.group, newState());
    host.deliver(message);
  }

  /**
   * Removes a copy that the space no longer counts on, with its content. The vote and the end of the log stay: they
   * bind this node as a voter, should the group be opened here again.
   */
  async drop(id: SpaceId): Promise<void> {
    const host = this.spaces.get(id);
    if (host === undefined) return;
    host.stop();
    this.spaces.delete(id);
    await this.#dormant.keepVote(id, tombstoneOf(host.group.retained()));
  }

  stop(): void {
    this.#alarm.stop();
    for (const host of this.hosts()) host.stop();
  }

  /**
   * A node cannot tell whether it is new or has lost its disk, unless it founds the cluster. So every group is suspect
   * that it hears of before its catalog is filled; those that are created later cannot have been here before.
   */
  get #mayHaveLostData(): boolean {
    return this.catalog?.group.isFilling ?? true;
  }

  /** Only a primary sends entries, so the group exists. One of two copies cannot become primary without the other. */
  #opens(message: GroupMessage): boolean {
    const { group, kind } = message;
    if (group !== catalogGroup && parseSpaceId(group).kind === 'invalid') return false;
    if (kind !== 'canvass') return kind === 'append' || kind === 'install';
    return (
      message.position.sequence > 0 && (this.#mayHaveLostData || this.#dormant.isFilling(group))
    );
  }

  #find(id: GroupId): CatalogHost | SpaceHost | null {
    return id === catalogGroup ? this.catalog : (this.spaces.get(id) ?? null);
  }

  #open(id: GroupId, founding: PersistentState): CatalogHost | SpaceHost {
    const state = this.#dormant.take(id, founding);
    const host = id === catalogGroup ? this.#openCatalog(state) : this.#openSpace(id, state);
    this.#deps.logger.info('group-opened', { memory_space: id, entries: state.entries.length });
    host.setMembers(this.#members);
    return host;
  }

  #openCatalog(state: PersistentState): CatalogHost {
    const host = this.#host(catalogGroup, state, createCatalog(), () => this.#followCatalog());
    this.catalog = host;
    return host;
  }

  #openSpace(id: SpaceId, state: PersistentState): SpaceHost {
    const host = this.#host(id, state, createStore(), () => undefined);
    this.spaces.set(id, host);
    return host;
  }

  #host<Driven extends StateMachine<unknown>>(
    id: GroupId,
    state: PersistentState,
    machine: Driven,
    onApplied: () => void,
  ): GroupHost<Driven> {
    const { clock, self, timing, random, logger } = this.#deps;
    const now = { monotonicMs: clock.monotonicMs(), wallMs: clock.wallMs() };
    const group = createGroup({
      group: id,
      self,
      state,
      // Nodes follow the catalog by its committed entries, so they are notified of commits at once.
      timing: id === catalogGroup ? { ...timing, commitNoticeMs: 0 } : timing,
      limits: this.#limits,
      random,
      now,
    });
    // The catalog stays writable: the cluster needs it to manage a node that is read-only.
    const isReadOnly = id === catalogGroup ? () => false : this.#deps.isReadOnly;
    return new GroupHost(group, machine, {
      ...this.#deps,
      onApplied,
      onDue: (at) => this.#alarm.noLaterThan(at),
      onCopyAcknowledged: (group, effect) => this.onCopyAcknowledged(group, effect),
      onIgnored: (group, { sequence, type }) =>
        logger.error('entry-ignored', { memory_space: group, sequence, type }),
      isReadOnly,
    });
  }

  /** The current limits of replication. */
  get limits(): ReplicationLimits {
    return this.#limits;
  }

  #followCatalog(): void {
    this.#followLimits();
    this.#followPlacement();
    this.#deps.onCatalogApplied();
  }

  #followLimits(): void {
    const { machine } = this.catalog ?? {};
    if (machine === undefined) return;
    const before = this.#limits;
    const batchEntriesMax = replicationBatchSize(machine) ?? before.batchEntriesMax;
    const ackMode = replicationAckMode(machine) ?? before.ackMode;
    if (batchEntriesMax === before.batchEntriesMax && ackMode === before.ackMode) return;
    this.#limits = { ...before, batchEntriesMax, ackMode };
    for (const host of this.hosts()) host.group.setLimits(this.#limits);
    const { logger } = this.#deps;
    logger.info('replication-limits-changed', { batch_size: batchEntriesMax, ack_mode: ackMode });
    // After a loss of writes the log must show why.
    if (ackMode === 'async' && before.ackMode !== 'async')
      logger.warn('acknowledged-writes-may-be-lost', { ack_mode: ackMode });
  }

  /** The catalog has named this node as one of the first copies of a space: open the group. */
  #followPlacement(): void {
    const { self } = this.#deps;
    for (const { id, copies, version } of this.catalog?.machine.spaces() ?? []) {
      if (this.#mayHaveLostData && !this.spaces.has(id)) this.#dormant.markFilling(id);
      // A later version has other copies than the founding ones; a copy that joins then learns of it from the primary.
      if (version === 1 && copies.voters.includes(self)) this.found(id, copies);
    }
  }
}
