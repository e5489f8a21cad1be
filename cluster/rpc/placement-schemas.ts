/** Schemas of other nodes' requests about placement, and about draining and stopping this node. See `schemas.ts`. */
import * as z from 'zod';
import { nodeId, spaceId } from '../contract/endpoint.ts';
import { moveStates } from '../placement/rebalance-run.ts';

/** Sent by a primary that carries out a move. */
export const noteMoveCommand = z.strictObject({
  kind: z.literal('note-move'),
  run: z.string().max(64),
  move: z.int().nonnegative(),
  note: z.strictObject({
    state: z.enum(moveStates),
    progressPct: z.number().min(0).max(100),
    bytes: z.int().nonnegative(),
    error: z.string().max(500).nullable(),
  }),
});

export const markRequest = z.strictObject({ space: spaceId });

/** Queries work that was ordered at the node, by its id. */
export const rememberedRequest = z.strictObject({ id: z.string().max(128) });

/** To the coordinator. */
export const placementOrder = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('rebalance') }),
  z.strictObject({ kind: z.literal('retry') }),
  z.strictObject({
    kind: z.literal('promote'),
    space: spaceId,
    node: nodeId,
    toPrimary: z.boolean(),
  }),
  z.strictObject({ kind: z.literal('decommission'), node: nodeId }),
  z.strictObject({ kind: z.literal('keep'), node: nodeId }),
  z.strictObject({ kind: z.literal('forget'), node: nodeId }),
  z.strictObject({ kind: z.literal('admit'), node: nodeId }),
  z.strictObject({ kind: z.literal('find-rebalance'), id: z.string().max(64) }),
  z.strictObject({ kind: z.literal('find-decommission'), id: z.string().max(64) }),
]);

/** To the node that the order is for. */
export const nodeOrder = z.strictObject({
  order: z.union([
    z.enum(['drain', 'undrain', 'drain-status', 'stop', 'dismiss']),
    z.strictObject({ retire: z.string().max(64) }),
  ]),
});
