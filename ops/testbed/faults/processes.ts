// Faults that act on a node's process or files, not on its network traffic.
import { readFileSync, writeFileSync } from 'node:fs';
import { Throttle } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { ports } from '../../client/ports.ts';
import type { Cluster } from '../nodes/cluster.ts';
import type { NodeHost } from '../nodes/node-host.ts';
import { nodeFiles } from '../state/layout.ts';
import type { ClusterFault } from './fault.ts';
import { Impostor } from './impostor.ts';

/** Time that a node may take to exit on power loss: it truncates its files first. */
const powerLossTimeoutMs = 10_000;

/** Last number of an IP address that is not in use. */
const unused = 251;

export class ProcessFaults {
  readonly #cluster: Cluster;
  readonly #throttles = new Map<string, Throttle>();
  readonly #impostors = new Map<string, Impostor>();
  readonly #seeds = new Map<string, string>();

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Starts the fault and returns what was done; undefined if the fault needs no action here. */
  async begin(fault: ClusterFault): Promise<string | undefined> {
    switch (fault.kind) {
      case 'kill':
        return (await this.#host(fault.host).kill()).message;
      case 'pause':
        return this.#host(fault.host).pause().message;
      case 'slow-node':
        return this.#slowDown(fault.host, fault.share);
      case 'duplicate-id':
        return this.#addImpostor(fault.host);
      case 'wrong-seeds':
        return this.#spoilSeeds(fault.host);
      case 'torn-write':
      case 'power-loss':
      case 'failing-fsync':
      case 'full-disk':
      case 'slow-disk':
        requireRunning(this.#host(fault.host));
        return undefined;
      default:
        return undefined;
    }
  }

  /** Waits for faults that make the node exit by itself. */
  async confirm(fault: ClusterFault): Promise<void> {
    if (fault.kind !== 'power-loss') return;
    if (await this.#host(fault.host).ended(powerLossTimeoutMs)) return;
    throw new Failure('could-not', `\`${fault.host}\` still runs, without power`);
  }

  /** Ends the fault. Starts the node if the fault stopped it. */
  async end(fault: ClusterFault): Promise<string | undefined> {
    switch (fault.kind) {
      case 'kill':
      case 'torn-write':
      case 'power-loss':
      case 'failing-fsync':
      case 'full-disk':
        return this.#startIfStopped(fault.host);
      case 'pause':
        return this.#resume(fault.host);
      case 'slow-node':
        this.#throttles.get(fault.host)?.end();
        this.#throttles.delete(fault.host);
        return undefined;
      case 'duplicate-id':
        return this.#endImpostor(fault.host);
      case 'wrong-seeds':
        return this.#mendSeeds(fault.host);
      default:
        return undefined;
    }
  }

  /** State to show in the list besides the fault itself. */
  stateOf(fault: ClusterFault): string | undefined {
    if (fault.kind === 'duplicate-id') return this.#impostors.get(fault.host)?.state;
    if (!('host' in fault)) return undefined;
    const { state } = this.#host(fault.host).state;
    return state === 'serving' ? undefined : `${fault.host} is ${state}`;
  }

  /** Whether the fault was ended in another way, or cannot happen again. */
  fateOf(fault: ClusterFault): 'there' | 'over' | 'spent' {
    if (!('host' in fault)) return 'there';
    const { state } = this.#host(fault.host).state;
    if (fault.kind === 'kill') return state === 'serving' ? 'over' : 'there';
    if (fault.kind === 'pause') return state === 'paused' ? 'there' : 'over';
    const happensOnce = fault.kind === 'torn-write' || fault.kind === 'power-loss';
    return happensOnce && state === 'stopped' ? 'spent' : 'there';
  }

  #host(id: string): NodeHost {
    const host = this.#cluster.hosts.find((candidate) => candidate.id === id);
    if (host !== undefined) return host;
    throw new Failure('usage', `Unexpected node \`${id}\``);
  }

  async #startIfStopped(id: string): Promise<string | undefined> {
    const host = this.#host(id);
    if (host.state.state !== 'stopped') return undefined;
    // systemd may have begun an attempt while the fault was still there, whose end looks like that of this one.
    return (await host.start().catch(() => host.start())).message;
  }

  #resume(id: string): string | undefined {
    const host = this.#host(id);
    return host.state.state === 'paused' ? host.resume().message : undefined;
  }

  #slowDown(id: string, share: number): string {
    const host = requireRunning(this.#host(id));
    const throttle = this.#throttles.get(id);
    const signal = (name: string): void => {
      if (host.state.pid !== undefined && host.state.state !== 'paused') host.signal(name);
    };
    if (throttle === undefined) this.#throttles.set(id, new Throttle(signal, share));
    else throttle.setShare(share);
    return `${id} runs for ${Math.round(share * 100)} % of the time`;
  }

  async #addImpostor(id: string): Promise<string> {
    const impostor = await Impostor.start(this.#cluster, id);
    this.#impostors.set(id, impostor);
    return `a second process with the id ${id} started at ${impostor.address}`;
  }

  async #endImpostor(id: string): Promise<string> {
    await this.#impostors.get(id)?.end();
    this.#impostors.delete(id);
    return `the second process with the id ${id} is gone`;
  }

  async #spoilSeeds(id: string): Promise<string> {
    const { config } = nodeFiles(this.#cluster.folder, id);
    const address = this.#cluster.record.hosts[0]?.address.replace(/\d+$/, String(unused));
    const before = readFileSync(config, 'utf8');
    const line = seedLine(before);
    if (line === undefined) {
      throw new Failure('could-not', `\`${config}\` has no line \`seed_nodes = [ … ]\` to change`);
    }
    this.#seeds.set(id, line);
    writeFileSync(config, before.replace(line, `seed_nodes = ["${address}:${ports.swim}"]`));
    await this.#restart(id);
    return `${id} was restarted with ${address}:${ports.swim}, where no node listens, as its only seed`;
  }

  async #mendSeeds(id: string): Promise<string | undefined> {
    const line = this.#seeds.get(id);
    if (line === undefined) return undefined;
    const { config } = nodeFiles(this.#cluster.folder, id);
    const before = readFileSync(config, 'utf8');
    writeFileSync(config, before.replace(seedLine(before) ?? '', line));
    this.#seeds.delete(id);
    await this.#restart(id);
    return `${id} was restarted with its original seeds`;
  }

  async #restart(id: string): Promise<void> {
    const host = this.#host(id);
    await host.stop();
    await host.start();
  }
}

function seedLine(config: string): string | undefined {
  return /^seed_nodes = \[.*\]$/m.exec(config)?.[0];
}

function requireRunning(host: NodeHost): NodeHost {
  if (host.state.pid !== undefined) return host;
  throw new Failure('could-not', `\`${host.id}\` is not running`, {
    hint: `run \`engram-ops node start ${host.id}\` first`,
  });
}
