// Starts a relay for every node that needs one, and routes the packets through it.
import { once } from 'node:events';
import { createInterface, type Interface } from 'node:readline';
import type { Writable } from 'node:stream';
import { LabError } from '../system/error.ts';
import { loadExeca, longLived } from '../system/run.ts';
import type { LinkEffect } from './link.ts';
import { runNft } from './nft.ts';
import { type RelayPlan, relayPlan, relayRules, type ServicePorts } from './relay-plan.ts';

type Relay = { readonly input: Writable; readonly lines: Interface };

export type RelayOptions = {
  readonly hosts: readonly string[];
  readonly addressOf: (host: string) => string;
  /** A process in the host's network namespace; undefined while the host is off. */
  readonly pidOn: (host: string) => number | undefined;
  readonly ports: ServicePorts;
  /** A program that calls `serveAsRelay`, with its arguments. */
  readonly command: readonly string[];
};

/** Time for a relay to apply a plan, including its start. */
const timeoutMs = 15_000;

export class Relays {
  readonly #options: RelayOptions;
  readonly #relays = new Map<string, Relay>();
  readonly #plans = new Map<string, string>();

  constructor(options: RelayOptions) {
    this.#options = options;
  }

  async set(links: readonly LinkEffect[]): Promise<void> {
    const { hosts, addressOf, ports } = this.#options;
    await Promise.all(hosts.map((id) => this.#setOne(id, relayPlan(id, links, addressOf, ports))));
  }

  async #setOne(id: string, plan: RelayPlan): Promise<void> {
    const text = JSON.stringify(plan);
    const before = this.#plans.get(id);
    if (before === text || (before === undefined && plan.peers.length === 0)) return;
    const pid = this.#options.pidOn(id);
    // The rules are added after the relay has started, and removed before it ends.
    if (plan.peers.length === 0) {
      if (pid !== undefined) await runNft(relayRules(plan), pid);
      this.#end(id);
      return;
    }
    if (pid === undefined) throw new LabError('relay-failed', `\`${id}\` no longer has a host`);
    this.#plans.set(id, text);
    try {
      await this.#send(id, pid, text);
      await runNft(relayRules(plan), pid);
    } catch (error) {
      this.#plans.delete(id);
      this.#end(id);
      throw error;
    }
  }

  async #send(id: string, pid: number, text: string): Promise<void> {
    const relay = this.#relays.get(id) ?? (await this.#start(id, pid));
    const answer = once(relay.lines, 'line', { signal: AbortSignal.timeout(timeoutMs) });
    relay.input.write(`${text}\n`);
    const [line] = (await answer.catch(() => ['it did not answer in time'])) as [string];
    if (line === 'ok') return;
    throw new LabError('relay-failed', `The relay of \`${id}\` failed: ${line}`);
  }

  async #start(id: string, pid: number): Promise<Relay> {
    const args = ['--target', String(pid), '--net', ...this.#options.command];
    const execa = await loadExeca();
    const child = execa('nsenter', args, { ...longLived, stderr: 'inherit' });
    const relay = { input: child.stdin, lines: createInterface({ input: child.stdout }) };
    this.#relays.set(id, relay);
    return relay;
  }

  #end(id: string): void {
    this.#relays.get(id)?.input.end();
    this.#relays.delete(id);
    this.#plans.delete(id);
  }
}
