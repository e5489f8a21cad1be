/** Handles all requests to the node, from clients and from other nodes, before it is ready and after. */
import { hostname } from 'node:os';
import type { NodeConfig } from '../config.ts';
import { setFaults } from '../contract/faults.ts';
import { endpoints } from '../contract.ts';
import { ApiError } from '../errors.ts';
import type { Logger } from '../io/logger.ts';
import { RecentClients } from '../metrics/clients.ts';
import type { NodeMetrics } from '../metrics/node-metrics.ts';
import { countClient, countFinished, countOperations, isOperation } from '../metrics/observe.ts';
import { parseAddress } from '../net/address.ts';
import type { Composed } from '../node/compose.ts';
import { requireSameCluster } from '../node/membership/cluster-fence.ts';
import { requireSameEpoch, requireSigned } from '../rpc/request-head.ts';
import type { PeerHandler } from '../rpc/server-connection.ts';
import { Admission, workOf } from './admission.ts';
import { audit, auditComponent } from './audit.ts';
import { parseJsonBody } from './body.ts';
import { createDispatch, type Dispatch, type DispatchDeps, type Finished } from './dispatch.ts';
import { Guard } from './guard.ts';
import { createInternalHandler, requireMember } from './peer-requests.ts';
import { route } from './route.ts';
import { apiGuideRoute } from './routes/api-guide.ts';
import { backupRoutes } from './routes/backup.ts';
import { clusterHealthRoute } from './routes/cluster-health.ts';
import { configurationRoutes } from './routes/configuration.ts';
import { consolidationRoutes } from './routes/consolidation.ts';
import { faultRoutes } from './routes/faults.ts';
import { gossipRoutes } from './routes/gossip.ts';
import { memberRoutes } from './routes/members.ts';
import { memoryRoutes } from './routes/memories.ts';
import { nodeLifeRoutes } from './routes/node-life.ts';
import { operationRoutes } from './routes/operations.ts';
import { rebalanceRoutes } from './routes/rebalance.ts';
import { recallRoutes } from './routes/recall.ts';
import { spaceRoutes } from './routes/spaces.ts';
import { statusRoutes } from './routes/status.ts';
import { upgradeRoutes } from './routes/upgrade.ts';
import { prepareError } from './send.ts';

export type Answering = {
  /** Handles requests from clients, over HTTP. */
  readonly handle: Dispatch;
  /** Handles requests from other nodes. */
  readonly peers: PeerHandler;
};

export function answerRequests(parts: Composed, metrics: NodeMetrics): Answering {
  return { handle: answerClients(parts, metrics), peers: answerPeers(parts) };
}

function answerClients(parts: Composed, metrics: NodeMetrics): Dispatch {
  const currentMetrics = () => metrics.current();
  const log = parts.logger.child('api');
  const auditLog = parts.logger.child(auditComponent);
  const { rate, auditMemories } = parts.config.security;
  const { keyring } = parts.security;
  const clients = new RecentClients(() => parts.clock.monotonicMs());
  const onLimited = (limit: 'node' | 'key'): void => {
    metrics.live.rateLimited.inc({ limit });
    if (limit === 'node') clients.countTrouble('failed');
  };
  return createDispatch({
    routes: [
      ...faultRoutes(parts),
      ...backupRoutes(parts),
      ...memberRoutes(parts),
      ...memoryRoutes(parts),
      ...operationRoutes({
        ...parts,
        onOperations: (done) => {
          countOperations(metrics.live, done);
          if (done.errors.some(({ status }) => status >= 500)) clients.countTrouble('failed');
        },
      }),
      ...recallRoutes(parts),
      ...nodeLifeRoutes(parts),
      ...rebalanceRoutes(parts),
      ...consolidationRoutes(parts),
      ...gossipRoutes(parts),
      ...spaceRoutes(parts),
      ...statusRoutes({ ...parts, currentMetrics }),
      clusterHealthRoute(parts),
      ...configurationRoutes(parts),
      ...upgradeRoutes(parts),
      apiGuideRoute(),
      route(endpoints.getClients, () => ({ body: clients.list() })),
    ],
    guard: new Guard({
      keyring,
      rate,
      clock: parts.clock,
      names: namesOf(parts.config),
      onLimited,
    }),
    nodeId: parts.config.nodeId,
    clock: parts.clock,
    deadlineMs: parts.config.requestDeadlineMs,
    admit: admitOperations(parts, metrics),
    mayWait: isOperation,
    onStarted: (endpoint) => {
      if (isOperation(endpoint)) parts.inFlight.enter();
    },
    onFinished: (finished) => {
      if (isOperation(finished.endpoint)) parts.inFlight.leave();
      // An injected fault stands for a real one, which would not announce itself in the log or the metrics.
      if (finished.endpoint === setFaults && finished.error === null) return;
      countFinished(metrics.live, finished);
      countClient(clients, finished);
      logFinished(log, finished);
      audit(auditLog, { memories: auditMemories }, finished);
    },
  });
}

/** Only operations on memories are shed: health, metrics and the operator's commands always get through. */
function admitOperations({ clock, idleMs }: Composed, metrics: NodeMetrics): DispatchDeps['admit'] {
  const admission = new Admission(clock, idleMs);
  const free = (): void => undefined;
  return (endpoint, bytes) => {
    if (!isOperation(endpoint)) return free;
    const leave = admission.enter(
      workOf(endpoint === endpoints.operate ? 'batch' : 'single', bytes),
    );
    if (leave === null) metrics.live.shedRequests.inc();
    return leave;
  };
}

function answerPeers(parts: Composed): PeerHandler {
  const answer = createInternalHandler(parts);
  return {
    admit(head, address) {
      requireSameCluster(parts.clusterFence.own, head);
      requireSameEpoch(parts.fence.own, head);
      requireMember(parts, head.from, address);
    },
    async answer(head, body) {
      requireSigned(parts.security.signer, head, body);
      return await answer(head.path, parseJsonBody(body, undefined), head.from);
    },
  };
}

/** Handles each request with what `current` returns at that time. */
export function answerBy(current: () => Answering): Answering {
  return {
    handle: (...request) => current().handle(...request),
    peers: {
      admit: (...request) => current().peers.admit(...request),
      answer: (...request) => current().peers.answer(...request),
    },
  };
}

/** The port is bound before the disk is read; until then every request is refused. */
export function refuseRequests(nodeId: string): Answering {
  const starting = new ApiError('MEMORY_CLUSTER_UNAVAILABLE', 'The node is starting.', {
    retryAfterSeconds: 1,
    outcome: 'not_applied',
  });
  const headers = { 'x-engram-node': nodeId };
  // Keeps the connection open, or all clients would reconnect just when the node is slowest.
  const sendRefusal = prepareError(starting);
  const refuse = (): never => {
    throw starting;
  };
  return {
    handle: (request, response) => sendRefusal(request, response, headers),
    peers: { admit: refuse, answer: async () => refuse() },
  };
}

/** Server-side failures are logged for the operator; everything else only at the debug level. */
function logFinished(log: Logger, finished: Finished): void {
  const { endpoint, durationMs, error, space, memoryId } = finished;
  const fields = {
    operation: `${endpoint.method} ${endpoint.path}`,
    duration_ms: Math.round(durationMs * 10) / 10,
    request_id: finished.requestId,
    ...(space === null ? {} : { memory_space: space }),
    ...(space === null || memoryId === null ? {} : { memory_id: memoryId }),
  };
  if (error === null) {
    log.debug('request-finished', fields);
    return;
  }
  const detail = { ...fields, code: error.code, reason: error.message };
  if (error.code === 'MEMORY_SYSTEM_ERROR') {
    log.error('request-failed', { ...detail, cause: error.cause });
  } else log.debug('request-refused', detail);
}

/** Names by which clients may call this node. */
function namesOf({ nodeId, advertise, http }: NodeConfig): readonly string[] {
  const advertised = parseAddress(advertise)?.host ?? advertise;
  return ['localhost', hostname(), nodeId, advertised, ...http.names];
}
