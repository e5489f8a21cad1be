/**
 * Runs automatic maintenance: the coordinator adds new members, and primaries repair the copies of their spaces and
 * report them to the catalog. Every step is a proposal, so doing it twice or on two nodes does no harm.
 */
import type { Logger } from '../../io/logger.ts';
import { catalogGroup, compareIds, type NodeId, type SpaceId } from '../../model/ids.ts';
import type { CopyChange, MemberView } from '../../replication/input.ts';
import { isUnderReplicated } from '../../replication/missing-copies.ts';
import { planRepair, type RepairPlan } from '../../replication/repair.ts';
import type { GroupStatus } from '../../replication/status.ts';
import type { CatalogHost, Groups, SpaceHost } from '../groups/groups.ts';
import type { Peers } from '../membership/peers.ts';
import type { Upgrade } from '../membership/upgrade.ts';
import { Turns } from '../turns.ts';
import type { CatalogClient } from './catalog-client.ts';
import type { CopiesRecord } from './copies-record.ts';
import type { FormerCopies } from './former-copies.ts';
import { formerNodes } from './former-nodes.ts';
import { nodeLoads } from './placement-view.ts';

export type MaintenanceDeps = {
  readonly groups: Groups;
  readonly peers: Peers;
  readonly catalogClient: CatalogClient;
  readonly upgrade: Upgrade;
  readonly logger: Logger;
  /** Copies of each space, the primary included. */
  readonly copies: number;
  /** The members, where one that is gone only for a moment still counts. */
  readonly patientView: () => MemberView;
  /** True while a rebalance moves a copy of the space: maintenance must not change its copies then. */
  readonly isMoving: (space: SpaceId) => boolean;
  readonly formerCopies: FormerCopies;
  readonly record: CopiesRecord;
};

const spacesInRound = 500;

export type Repaired = {
  readonly affected: readonly SpaceId[];
  readonly waiting: readonly SpaceId[];
};

/** The repairs started on all nodes together. */
export type RepairedEverywhere = Repaired & {
  /** Nodes that did not answer: what their spaces lack is not known. */
  readonly silent: readonly NodeId[];
};

export class Maintenance {
  readonly #deps: MaintenanceDeps;
  readonly #turns = new Turns(spacesInRound);
  /** Groups with a step in progress. */
  readonly #busy = new Set<string>();
  /**
   * Spaces that were ordered to be repaired at once, until they have all their copies: a repair has many steps, and
   * after the first one a round with the patient view of the members would undo it.
   */
  readonly #hurried = new Set<SpaceId>();

  constructor(deps: MaintenanceDeps) {
    this.#deps = deps;
  }

  /** One round; called about once a second. */
  run(): void {
    const { groups, peers, upgrade, patientView, formerCopies } = this.#deps;
    upgrade.run();
    if (groups.catalog !== null) this.#keepCatalog(groups.catalog);
    const patient = patientView();
    const hurried = this.#hurried.size === 0 ? patient : this.#hurriedView(patient);
    const spares = this.#spares();
    for (const host of this.#turns.next(groups.spaces.values())) {
      this.#keepSpace(host, this.#hurried.has(host.id) ? hurried : patient, spares);
    }
    formerCopies.run(peers.self);
  }

  /** Repairs the spaces whose primary is here at once, without waiting for nodes that are gone to come back. */
  repairNow(): Repaired {
    const { groups, patientView } = this.#deps;
    const view = this.#hurriedView(patientView());
    const affected: SpaceId[] = [];
    const waiting: SpaceId[] = [];
    const spares = this.#spares();
    for (const host of groups.spaces.values()) {
      this.#hurried.add(host.id);
      const plan = this.#keepSpace(host, view, spares);
      if (plan?.kind === 'change' || plan?.kind === 'waiting') affected.push(host.id);
      if (plan?.kind === 'under-replicated') waiting.push(host.id);
    }
    return { affected, waiting };
  }

  #keepCatalog(catalog: CatalogHost): void {
    const status = catalog.status();
    if (status.role !== 'primary' || !status.settled || catalog.machine.clusterId() === null)
      return;
    const { peers, catalogClient, upgrade } = this.#deps;
    const nodes = catalog.machine.nodes();
    const retired = this.#retired(catalog);
    const wanted = nodes.filter((node) => !retired.includes(node));
    // `ReturningNodes` decides about the former ones.
    const known = [...nodes, ...formerNodes(catalog)];
    const newcomer = peers
      .members()
      .find((member) => !known.includes(member.id) && upgrade.admits(member));
    if (newcomer !== undefined) catalogClient.submit({ kind: 'add-node', node: newcomer.id });
    const members = peers.view();
    // A forgotten node keeps its vote until it is removed from the voters, whether SWIM still knows the node or not.
    const leaving = status.copies.voters.filter(
      (node) => node !== peers.self && !wanted.includes(node),
    );
    const needs = { status, members, copies: wanted.length, spares: wanted, leaving };
    this.#step(catalogGroup, planRepair(needs), (change) => catalog.changeCopies(change));
  }

  /** Decommissioned nodes that are empty, with only a vote on the catalog left. Never this node, the coordinator. */
  #retired({ machine }: CatalogHost): readonly NodeId[] {
    const { self } = this.#deps.peers;
    return machine.decommissioning().filter((node) => node !== self && !machine.holds(node));
  }

  #keepSpace(host: SpaceHost, members: MemberView, spares: readonly NodeId[]): RepairPlan | null {
    const { record } = this.#deps;
    if (!host.isSettledPrimary) return null;
    const status = host.status();
    record.keep(host.id, status);
    if (this.#deps.isMoving(host.id)) return null;
    const plan = planRepair({ status, members, copies: this.#deps.copies, spares });
    if (plan.kind === 'nothing-to-do' && this.#isWhole(status)) this.#hurried.delete(host.id);
    // The catalog on a new primary may not know yet of the rebalance that has added one copy too many for a while.
    if (isRemoval(plan) && !record.isCurrent(host.id, status)) return plan;
    this.#step(host.id, plan, (change) => host.changeCopies(change));
    return plan;
  }

  /** The current states of the members; one that SWIM does not know yet keeps its patient state. */
  #hurriedView(patient: MemberView): MemberView {
    return new Map([...patient, ...this.#deps.peers.view()]);
  }

  #isWhole(status: GroupStatus): boolean {
    const { peers, copies } = this.#deps;
    return !isUnderReplicated({ ...status, members: peers.view(), wanted: copies });
  }

  #step(group: string, plan: RepairPlan, change: (change: CopyChange) => Promise<unknown>): void {
    if (plan.kind !== 'change' || this.#busy.has(group)) return;
    this.#busy.add(group);
    this.#deps.logger.info('copies-changing', {
      operation: plan.change.kind,
      memory_space: group,
      member: plan.change.kind === 'mark' ? null : plan.change.node,
    });
    void change(plan.change).finally(() => this.#busy.delete(group));
  }

  /** Nodes that could take a copy, those with the fewest copies first. */
  #spares(): readonly NodeId[] {
    const { groups, peers } = this.#deps;
    if (groups.catalog === null) return [];
    const loads = [...nodeLoads(groups.catalog.machine, peers.members())];
    loads.sort((one, other) => one.copies - other.copies || compareIds(one.node, other.node));
    return loads.map(({ node }) => node);
  }
}

function isRemoval(plan: RepairPlan): boolean {
  return plan.kind === 'change' && plan.change.kind === 'remove';
}
