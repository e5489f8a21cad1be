/** Taking nodes out of service, for a while or for good. Any node accepts these requests. */
import * as z from 'zod';
import { decommissionStates } from '../placement/decommission.ts';
import { count, endpoint, moment, nodeId, noFields, spaceId } from './endpoint.ts';

const ofNode = z.strictObject({ id: nodeId });

const drainId = z.string().min(1).max(64);
const decommissionId = z.string().min(1).max(64);

export const drainNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/drain',
  summary:
    'Drains a node so that it can be stopped: it transfers its primaries to other nodes and gets no new ones. It keeps its copies and serves reads. A restart does not end the drain.',
  params: ofNode,
  request: noFields,
  status: 202,
  response: z.object({
    status: z.literal('draining'),
    node_id: nodeId,
    /** Follow it with GET …/drain/status. A node that is being drained already gives the id of that drain. */
    drain_id: drainId,
  }),
  errors: ['STATE_CONFLICT'],
});

export const getDrainStatus = endpoint({
  method: 'GET',
  path: '/api/v1/cluster/nodes/:id/drain/status',
  summary:
    'Progress of the newest drain of a node, as the node itself reports it: 409 while it is not alive. With `drain_id`, of that drain: 404 if a newer one has started or the id is unknown.',
  params: ofNode,
  query: z.strictObject({ drain_id: drainId.optional() }),
  request: null,
  response: z.object({
    node_id: nodeId,
    /** The newest drain; null if there never was one. */
    drain_id: drainId.nullable(),
    /** `drained`: it is no primary and works on no operation. `none`: not being drained, since `ended_at` if it was. */
    state: z.enum(['none', 'draining', 'drained']),
    started_at: moment.nullable(),
    /** When an undrain, or the end of a decommission that was called off, ended it; null before that. */
    ended_at: moment.nullable(),
    /** Operations on memories that the node works on at this moment. */
    in_flight_operations: count,
    /** Spaces whose primary it still is. */
    primaries_remaining: count,
    /** Those of them without a target for a leadership transfer now: the drain waits for a copy to come back. */
    spaces_without_heir: z.array(spaceId),
    /** It still is the coordinator. */
    coordinator: z.boolean(),
    /** Writes, in the spaces whose primary it still is, that not even the most advanced other copy has. */
    replication_lag_sequences: count,
    /** It is drained, and without it neither the cluster nor any space is below its majority. */
    safe_to_stop: z.boolean(),
  }),
  errors: ['STATE_CONFLICT'],
});

export const undrainNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/undrain',
  summary: 'Ends a drain: the node may get primaries and new copies again.',
  params: ofNode,
  request: noFields,
  response: z.object({ status: z.literal('active'), node_id: nodeId }),
  errors: ['STATE_CONFLICT'],
});

export const decommissionNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/decommission',
  summary:
    'Removes a node permanently: it is drained, its copies are replaced on other nodes, it leaves, and it is removed from the list of nodes.',
  params: ofNode,
  request: noFields,
  status: 202,
  response: z.object({
    status: z.literal('draining'),
    node_id: nodeId,
    /** Follow it with GET …/decommission. A node that is being decommissioned already gives the id of that. */
    decommission_id: decommissionId,
    /** Copies that have to go elsewhere. */
    copies: count,
  }),
  errors: ['STATE_CONFLICT'],
});

export const cancelDecommission = endpoint({
  method: 'DELETE',
  path: '/api/v1/cluster/nodes/:id/decommission',
  summary:
    'Cancels a decommission, also while the node does not answer. 409 once the node is empty and stopping. Copies that have already moved stay where they are.',
  params: ofNode,
  request: null,
  response: z.object({
    /** `active` also for a node that was not being decommissioned. */
    status: z.literal('active'),
    node_id: nodeId,
    /** True: the node is not alive to end its drain. It does so when it is back and has received this. */
    draining: z.boolean(),
  }),
  errors: ['STATE_CONFLICT'],
});

const failedMove = z.object({ space_id: spaceId, target_node: nodeId, reason: z.string() });

export const getDecommission = endpoint({
  method: 'GET',
  path: '/api/v1/cluster/nodes/:id/decommission',
  summary:
    'Progress of the newest decommission of a node, even after the node has left. With `decommission_id`, of that one. The cluster remembers all that are running and the last 32 that ended.',
  params: ofNode,
  query: z.strictObject({ decommission_id: decommissionId.optional() }),
  request: null,
  response: z.object({
    node_id: nodeId,
    /** Null: none is remembered. */
    decommission_id: decommissionId.nullable(),
    /**
     * `none`: none is remembered. `draining`: it transfers its primary roles. `moving`: its copies move elsewhere.
     * `stuck`: that does not go on, or has failed; it is tried again. `leaving`: it is empty, and about to go. At the
     * end `complete`; `cancelled`: called off, the node stays; `failed`: it was forgotten while it held copies.
     */
    state: z.enum(['none', ...decommissionStates]),
    started_at: moment.nullable(),
    /** Null while it is open. */
    finished_at: moment.nullable(),
    /** Spaces of which it holds a copy. */
    copies_remaining: count,
    /** Up to 100 of them, sorted. */
    spaces_remaining: z.array(spaceId),
    /** The rebalance that takes its copies elsewhere, if that is the newest one. */
    rebalance_id: z.string().nullable(),
    /** Moves of that one which have failed, and why. */
    recent_failures: z.array(failedMove),
  }),
});

export const shutdownNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/shutdown',
  summary:
    'Stops the named node gracefully: it leaves the cluster, finishes its requests, syncs its disk and exits. Refused while it holds copies.',
  params: ofNode,
  query: z.strictObject({
    /** `true`: stop it although it holds copies. */
    force: z.enum(['true', 'false']).optional(),
  }),
  request: noFields,
  status: 202,
  response: z.object({ status: z.literal('shutting_down'), node_id: nodeId }),
  errors: ['STATE_CONFLICT'],
});

export const forgetNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/forget',
  summary:
    'Removes a node that will never come back from the list of nodes, so that it no longer counts for the majority. Refused while it is alive; 404 for a name that the cluster never had. Repeating it changes nothing.',
  params: ofNode,
  request: noFields,
  response: z.object({
    status: z.literal('forgotten'),
    node_id: nodeId,
    /** Nodes with a vote that are left. */
    nodes: count,
  }),
  errors: ['STATE_CONFLICT'],
});

export const admitNode = endpoint({
  method: 'POST',
  path: '/api/v1/cluster/nodes/:id/admit',
  summary:
    'Allows a node that was decommissioned or forgotten to join again, with an empty data directory. Without this, the cluster stops such a node when it starts. For any other name it changes nothing.',
  params: ofNode,
  request: noFields,
  response: z.object({ status: z.literal('admitted'), node_id: nodeId }),
});
