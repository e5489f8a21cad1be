// The requests that the supervisor of a test cluster answers, for engram-ops and for curl in the stand-ins.
import type { ControlRequest, Machine } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { ClusterFaults } from '../faults/cluster-faults.ts';
import type { Cluster } from '../nodes/cluster.ts';
import type { Done, NodeHost } from '../nodes/node-host.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { Ready } from './control-contract.ts';
import { describeCluster } from './status.ts';

/** What the requests act on. */
export interface Controlled {
  readonly current: { readonly cluster: Cluster; readonly faults: ClusterFaults };
  end(reason: string): void;
  /** Ends the cluster and leaves its machines idle. False if they cannot be used again. */
  release(): Promise<boolean>;
  /** Reserves the idle machines for the caller; false if they are in use, or do not fit the spec. */
  takeIdle(spec: ClusterSpec): boolean;
  /** Starts a cluster on the reserved machines. */
  reuse(spec: ClusterSpec): Promise<Ready>;
}

export async function answer(controlled: Controlled, request: ControlRequest): Promise<object> {
  const { cluster, faults } = controlled.current;
  const { method, path, body } = request;
  switch (`${method} ${path}`) {
    case 'GET /status':
    case 'GET /status?members':
      return await describeCluster(cluster, path.endsWith('?members'));
    case 'GET /faults':
      return { faults: faults.list() };
    case 'POST /faults/inject':
    case 'POST /faults/clear':
      return { outcomes: await faults.change(JSON.parse(body)) };
    case 'POST /release':
      return { changed: await controlled.release() };
    case 'POST /reuse':
      return await reuse(controlled, request);
    default:
      if (path === '/record' && cluster.recordHosts) return await cluster.recordHosts();
      return await answerForNode(cluster, request);
  }
}

async function reuse(controlled: Controlled, request: ControlRequest): Promise<Done | Ready> {
  const spec = JSON.parse(request.body) as ClusterSpec;
  if (!controlled.takeIdle(spec)) return { changed: false, message: 'not available' };
  // A cluster that failed, or whose command is gone, has nobody to stop it.
  request.onFailure(() => controlled.end('its start on used machines has failed'));
  return await controlled.reuse(spec);
}

/** `GET /nodes/ID` and `POST /nodes/ID/VERB`. */
async function answerForNode(cluster: Cluster, { method, path }: ControlRequest): Promise<Done> {
  const [, resource, id, verb = ''] = path.split('/');
  const host = cluster.hosts.find((candidate) => candidate.id === id);
  if (resource !== 'nodes' || host === undefined)
    throw new Failure('usage', `Unexpected request \`${path}\``);
  if (method === 'GET') return { changed: false, message: unitState(host) };
  const machine = cluster.machineOf?.(host.id);
  if (verb === 'boot') return await boot(machine);
  if (machine?.isUp === false && verb === 'start')
    throw new Failure('could-not', `The machine \`${id}\` is off`, {
      hint: `run \`engram-ops node boot ${id}\``,
    });
  return await act(host, verb);
}

/** Exit codes that systemd considers clean: 0 and SIGHUP, SIGINT, SIGPIPE, SIGTERM; see systemd.service(5). */
const cleanExits: readonly number[] = [0, 129, 130, 141, 143];

/** The state in systemd's terms: a node that exited with an error has `failed`. */
function unitState({ state: { state, exitCode = 0 } }: NodeHost): string {
  return state === 'stopped' && !cleanExits.includes(exitCode) ? 'failed' : state;
}

async function boot(machine: Machine | undefined): Promise<Done> {
  if (machine === undefined)
    throw new Failure('could-not', 'Only machines can be switched off and on', {
      hint: 'use `engram-ops node start`, or a cluster with `--hosts machines`',
    });
  const changed = await machine.switchOn();
  return { changed, message: `${machine.name} is ${changed ? 'on' : 'already on'}` };
}

async function act(host: NodeHost, verb: string): Promise<Done> {
  switch (verb) {
    case 'start':
      return host.start();
    case 'launch':
      return host.launch();
    case 'stop':
      return host.stop();
    case 'kill':
      return host.kill();
    case 'pause':
      return host.pause();
    case 'resume':
      return host.resume();
    default:
      if (/^signal-[A-Z0-9]+$/.test(verb)) return host.signal(verb.slice('signal-'.length));
      throw new Failure('usage', `Unexpected verb \`${verb}\``);
  }
}
