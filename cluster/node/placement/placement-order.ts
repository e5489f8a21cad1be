/** The orders and questions about placement that the coordinator handles, and the result of each. */
import type { NodeId, SpaceId } from '../../model/ids.ts';
import type { Decommission } from '../../placement/decommission.ts';
import type { RebalanceRun } from '../../placement/rebalance-run.ts';
import type { Started } from './rebalancer.ts';

export type PlacementChange =
  | { readonly kind: 'rebalance' }
  | { readonly kind: 'retry' }
  /** Gives the node a copy of the space, and with `toPrimary` makes it the primary. */
  | {
      readonly kind: 'promote';
      readonly space: SpaceId;
      readonly node: NodeId;
      readonly toPrimary: boolean;
    }
  | { readonly kind: 'decommission'; readonly node: NodeId }
  /** Cancels a decommission. */
  | { readonly kind: 'keep'; readonly node: NodeId }
  | { readonly kind: 'forget'; readonly node: NodeId }
  /** Lets a removed node join again. */
  | { readonly kind: 'admit'; readonly node: NodeId };

/** Answered from the coordinator's catalog, which is the newest there is. */
export type PlacementQuestion =
  | { readonly kind: 'find-rebalance'; readonly id: string }
  | { readonly kind: 'find-decommission'; readonly id: string };

export type PlacementOrder = PlacementChange | PlacementQuestion;

/** The result of each order; null for a rebalance that was not needed. */
export type OrderResults = {
  readonly rebalance: Started | null;
  readonly retry: { readonly retried: number; readonly id: string | null };
  readonly promote: { readonly id: string | null; readonly replaces: NodeId | null };
  readonly decommission: { readonly id: string; readonly copies: number };
  readonly keep: null;
  readonly forget: { readonly nodes: number };
  readonly admit: null;
  readonly 'find-rebalance': RebalanceRun | null;
  readonly 'find-decommission': Decommission | null;
};
