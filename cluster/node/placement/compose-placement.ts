/** Creates the parts that move copies, drain nodes and decommission them, and connects them. */
import type { NodeConfig } from '../../config.ts';
import type { Clock } from '../../io/clock.ts';
import type { Logger } from '../../io/logger.ts';
import type { MemberView } from '../../replication/input.ts';
import type { IdentityKeeper } from '../disk/identity.ts';
import type { BulkLane } from '../groups/bulk-lane.ts';
import type { Groups } from '../groups/groups.ts';
import type { NodeStatus } from '../membership/node-status.ts';
import type { Peers } from '../membership/peers.ts';
import type { Upgrade } from '../membership/upgrade.ts';
import { repairEverywhere } from '../reports/cluster-view.ts';
import type { Signal } from '../signal.ts';
import { InFlight } from '../spaces/in-flight.ts';
import type { SpaceView } from '../spaces/space-view.ts';
import type { CatalogClient } from './catalog-client.ts';
import { CopiesRecord } from './copies-record.ts';
import { Decommissioner } from './decommissioner.ts';
import { Drain } from './drain.ts';
import { FormerCopies } from './former-copies.ts';
import { Maintenance } from './maintenance.ts';
import { Mover } from './mover.ts';
import { NodeOrders } from './node-orders.ts';
import { PlacementClient } from './placement-client.ts';
import { PlacementDecisions } from './placement-handler.ts';
import { PlacementRecords } from './placement-records.ts';
import { countedNodes } from './placement-view.ts';
import { Rebalancer } from './rebalancer.ts';
import { Repairs } from './repairs.ts';
import { ReturningNodes } from './returning-nodes.ts';
import { StuckWatch } from './stuck-watch.ts';

export type PlacementNeeds = {
  readonly config: NodeConfig;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly groups: Groups;
  readonly peers: Peers;
  readonly catalogClient: CatalogClient;
  readonly changed: Signal;
  readonly condition: NodeStatus;
  readonly upgrade: Upgrade;
  readonly bulk: BulkLane;
  readonly identity: IdentityKeeper;
  /** Announces to the other members whether this node is being drained. */
  readonly announceDraining: (draining: boolean) => void;
  readonly viewSpaces: () => Promise<readonly SpaceView[]>;
  readonly requestStop: () => void;
};

export type PlacementParts = {
  readonly drain: Drain;
  readonly inFlight: InFlight;
  readonly maintenance: Maintenance;
  readonly mover: Mover;
  readonly nodeOrders: NodeOrders;
  readonly placementClient: PlacementClient;
  readonly placementRecords: PlacementRecords;
  readonly repairs: Repairs;
  readonly rebalancer: Rebalancer;
  readonly decommissioner: Decommissioner;
  readonly returningNodes: ReturningNodes;
  readonly stuck: StuckWatch;
};

export function composePlacement(needs: PlacementNeeds): PlacementParts {
  const { groups, peers, catalogClient, clock, identity, viewSpaces } = needs;
  const logger = needs.logger.child('placement');
  const { announceDraining: announce } = needs;
  const drain = new Drain({ self: peers.self, identity, clock, logger, announce });
  const inFlight = new InFlight();
  const nodeOrders = new NodeOrders({
    groups,
    peers,
    drain,
    inFlight,
    partition: () => needs.condition.partition(),
    viewSpaces,
    requestStop: needs.requestStop,
    logger,
  });
  const ordering = { groups, peers, orders: nodeOrders, clock, logger };
  const record = new CopiesRecord({ self: peers.self, groups, catalogClient });
  const moving = composeMoving({ ...needs, logger }, record);
  return {
    drain,
    inFlight,
    nodeOrders,
    decommissioner: new Decommissioner(ordering),
    returningNodes: new ReturningNodes({ ...ordering, upgrade: needs.upgrade }),
    ...moving,
    ...composeRepairing(needs, { record, mover: moving.mover, logger }),
  };
}

type Moving = 'mover' | 'stuck' | 'rebalancer' | 'placementClient' | 'placementRecords';

/** Creates the parts that move copies and primary roles to other nodes. */
function composeMoving(needs: PlacementNeeds, record: CopiesRecord): Pick<PlacementParts, Moving> {
  const { config, clock, logger, groups, peers, catalogClient, changed, condition, viewSpaces } =
    needs;
  const copies = copiesOf(config);
  const { rebalance } = config;
  const { movesAtOnce } = rebalance;
  const { bulk } = needs;
  const members = patientView(needs);
  const shared = { groups, peers, clock, logger, copies };
  const mover = new Mover({ ...shared, catalogClient, record, bulk, movesAtOnce, members });
  const stuck = new StuckWatch(clock, rebalance.stuckAfterMs);
  const rebalancer = new Rebalancer({ ...shared, config: rebalance });
  const decisions = new PlacementDecisions({
    peers,
    rebalancer,
    stuck,
    clock,
    copies,
    viewSpaces,
    admits: (member) => needs.upgrade.admits(member),
  });
  const requireWritable = (): void => condition.requireWritable();
  const deps = { groups, peers, changed, decisions, requireWritable };
  const placementClient = new PlacementClient(deps);
  const placementRecords = new PlacementRecords({ groups, orders: placementClient });
  return { mover, stuck, rebalancer, placementClient, placementRecords };
}

/** Creates the parts that replace lost copies. */
function composeRepairing(
  needs: PlacementNeeds,
  {
    record,
    mover,
    logger,
  }: { readonly record: CopiesRecord; readonly mover: Mover; readonly logger: Logger },
): Pick<PlacementParts, 'maintenance' | 'repairs'> {
  const { config, clock, groups, peers, catalogClient, upgrade, viewSpaces } = needs;
  const maintenance = new Maintenance({
    groups,
    peers,
    catalogClient,
    upgrade,
    logger: needs.logger,
    copies: copiesOf(config),
    patientView: patientView(needs),
    isMoving: (space) => mover.isMoving(space),
    formerCopies: new FormerCopies(groups, logger),
    record,
  });
  const repairs = new Repairs({
    peers,
    clock,
    logger,
    stuckAfterMs: config.rebalance.stuckAfterMs,
    repairAll: (deadline) => repairEverywhere({ peers, maintenance }, deadline),
    viewSpaces,
  });
  return { maintenance, repairs };
}

function copiesOf({ replicationFactor }: NodeConfig): number {
  return replicationFactor + 1;
}

/** The members, where one that is gone only for a moment still counts. */
function patientView({ groups, peers, clock, config }: PlacementNeeds): () => MemberView {
  const expected = () => (groups.catalog === null ? [] : countedNodes(groups.catalog.machine));
  return () => peers.patientView(clock.monotonicMs(), config.repairAfterMs, expected());
}
