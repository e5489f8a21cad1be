// The supervisor's control server: HTTP over a unix socket in the state folder, for engram-ops and for curl in the
// stand-ins. Access to the socket means control over the cluster, so only the folder's owner has it.

import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { json } from 'node:stream/consumers';
import type { LabState, Machine } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { ClusterFaults, FaultRequest } from '../faults/cluster-faults.ts';
import type { FaultOutcome, ListedFault } from '../faults/fault.ts';
import type { Cluster } from '../nodes/cluster.ts';
import type { Done, NodeHost } from '../nodes/node-host.ts';
import { asFailure } from '../state/lab-failure.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { ClusterStatus, Ready } from './control-contract.ts';
import { describeCluster } from './status.ts';

const statusOfFailure = {
  'check-failed': 409,
  usage: 400,
  'could-not': 409,
  interrupted: 409,
} as const;

/** What the requests act on. */
export interface Controlled {
  readonly current: { readonly cluster: Cluster; readonly faults: ClusterFaults };
  end(): void;
  /** Ends the cluster and leaves its machines idle. False if they cannot be used again. */
  release(): Promise<boolean>;
  /** Reserves the idle machines for the caller; false if they are in use, or do not fit the spec. */
  takeIdle(spec: ClusterSpec): boolean;
  /** Starts a cluster on the reserved machines. */
  reuse(spec: ClusterSpec): Promise<Ready>;
}

type FaultAnswer =
  { readonly faults: readonly ListedFault[] } | { readonly outcomes: readonly FaultOutcome[] };

type Result = ClusterStatus | Done | FaultAnswer | Ready | LabState;

export class ControlServer {
  readonly #controlled: Controlled;

  constructor(controlled: Controlled) {
    this.#controlled = controlled;
  }

  async listen(socket: string): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const server = createServer((request, response) => void this.#answer(request, response));
    server.once('error', reject);
    server.listen(socket, resolve);
    await promise;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const plain = request.headers.accept === 'text/plain';
    try {
      const result = await this.#route(request, response);
      const text = plain
        ? `${'message' in result ? result.message : ''}\n`
        : JSON.stringify(result);
      response.writeHead(200).end(text);
    } catch (thrown) {
      const error = asFailure(thrown);
      const failure = error instanceof Failure ? error : new Failure('could-not', String(error));
      const { kind, message, details, hint } = failure;
      const lines = [message, ...details, ...(hint === undefined ? [] : [`hint: ${hint}`])];
      const body = plain
        ? `${lines.join('\n')}\n`
        : JSON.stringify({ kind, message, details, hint });
      response.writeHead(statusOfFailure[kind]).end(body);
    }
  }

  async #route(request: IncomingMessage, response: ServerResponse): Promise<Result> {
    const { cluster, faults } = this.#controlled.current;
    const { method = '', url = '' } = request;
    const [, resource, id, verb] = url.split('?')[0]?.split('/') ?? [];
    if (method === 'GET' && resource === 'status')
      return describeCluster(cluster, url.endsWith('?members'));
    if (method === 'POST' && resource === 'end') return this.#end(id);
    if (method === 'POST' && resource === 'reuse')
      return this.#reuse((await json(request)) as ClusterSpec, response);
    if (resource === 'record' && cluster.recordHosts) return cluster.recordHosts();
    if (method === 'GET' && resource === 'faults') return { faults: faults.list() };
    if (resource === 'faults')
      return { outcomes: await faults.change((await json(request)) as FaultRequest) };
    const host = cluster.hosts.find((candidate) => candidate.id === id);
    if (resource !== 'nodes' || host === undefined)
      throw new Failure('usage', `Unexpected request \`${url}\``);
    if (method === 'GET') return { changed: false, message: unitState(host) };
    const machine = cluster.machineOf?.(host.id);
    if (verb === 'boot') return boot(machine);
    if (machine?.isUp === false && verb === 'start')
      throw new Failure('could-not', `The machine \`${id}\` is off`, {
        hint: `run \`engram-ops node boot ${id}\``,
      });
    return act(host, verb ?? '');
  }

  /** `changed` is false if the supervisor lives on. */
  async #end(how: string | undefined): Promise<Done> {
    if (how === 'release' && (await this.#controlled.release()))
      return { changed: false, message: 'idle' };
    setImmediate(() => this.#controlled.end());
    return { changed: true, message: 'ending' };
  }

  async #reuse(spec: ClusterSpec, response: ServerResponse): Promise<Done | Ready> {
    if (!this.#controlled.takeIdle(spec)) return { changed: false, message: 'not available' };
    // A cluster that failed, or whose command is gone, has nobody to stop it.
    response.once('close', () => {
      if (!response.writableFinished || response.statusCode !== 200) this.#controlled.end();
    });
    return await this.#controlled.reuse(spec);
  }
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
