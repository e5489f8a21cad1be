// Cut and lossy links as packet filters on the bridge between the nodes. Traffic of the operator does
// not pass the bridge's forward hook, so the operator can still reach every node.

import { beforePortOpens, listPorts } from '../machines/network.ts';
import { LabError } from '../system/error.ts';
import type { LinkEffect } from './link.ts';
import { runNft } from './nft.ts';

/**
 * The complete rule set for these links, loaded atomically. Addresses are IPv4. With `ports`, it filters where packets
 * enter the bridge: some kernels, such as that of WSL2, have no tables for the bridge itself.
 */
export function bridgeRules(
  links: readonly LinkEffect[],
  addressOf: (node: string) => string,
  ports?: readonly string[],
): string {
  const table = `table ${ports ? 'netdev' : 'bridge'} lab_faults`;
  const hook = ports ? `ingress devices = { ${ports.join(', ')} }` : 'forward';
  const pair = ({ from, to }: LinkEffect, between: string): string =>
    `${addressOf(from)}${between}${addressOf(to)}`;
  const cut = new Set(links.filter(({ drop = 0 }) => drop >= 1).map((link) => pair(link, ' . ')));
  const lossy = links.filter(({ drop = 0 }) => drop > 0 && drop < 1);
  // Creates the table first, because deleting a missing table fails.
  const clean = `${table}\ndelete ${table}\n`;
  if (cut.size + lossy.length === 0 || ports?.length === 0) return clean;
  const elements = cut.size === 0 ? '' : `elements = { ${[...cut].join(', ')} }; `;
  const losses = lossy.map(
    (link) =>
      `    ip saddr ${pair(link, ' ip daddr ')} numgen random mod 1000 < ${Math.round((link.drop ?? 0) * 1_000)} drop`,
  );
  return [
    `${clean}${table} {`,
    `  set cut { type ipv4_addr . ipv4_addr; ${elements}}`,
    '  chain pass {',
    `    type filter hook ${hook} priority 0; policy accept;`,
    '    ip saddr . ip daddr @cut drop',
    ...losses,
    '  }',
    '}',
    '',
  ].join('\n');
}

/** Loads the rules in the operator's network namespace. */
export class PacketFilter {
  #loaded: string;
  #links: readonly LinkEffect[] = [];
  #isOnPorts: boolean | undefined;
  #turn: Promise<unknown> = Promise.resolve();
  readonly #addressOf: (node: string) => string;

  constructor(addressOf: (node: string) => string) {
    this.#addressOf = addressOf;
    this.#loaded = bridgeRules([], addressOf);
  }

  async set(links: readonly LinkEffect[]): Promise<void> {
    const rules = bridgeRules(links, this.#addressOf);
    if (rules === this.#loaded) return;
    this.#isOnPorts ??= !(await hasBridgeTables());
    await (this.#isOnPorts ? this.#loadOnPorts(links) : runNft(rules));
    this.#loaded = rules;
  }

  /** Without links, loads the last ones again: a machine gets a new port at every boot. */
  readonly #loadOnPorts = (links?: readonly LinkEffect[]): Promise<void> => {
    beforePortOpens.add(this.#loadOnPorts);
    const result = this.#turn.then(async () => {
      await loadForPorts((ports) => bridgeRules(links ?? this.#links, this.#addressOf, ports));
      this.#links = links ?? this.#links;
    });
    this.#turn = result.catch(() => undefined);
    return result;
  };
}

async function loadForPorts(rulesFor: (ports: readonly string[]) => string): Promise<void> {
  const ports = await listPorts();
  try {
    await runNft(rulesFor(ports));
  } catch (error) {
    if ((await listPorts()).join() === ports.join()) throw error;
    // A machine has gone off in the meantime.
    await loadForPorts(rulesFor);
  }
}

async function hasBridgeTables(): Promise<boolean> {
  const table = 'table bridge lab_trial';
  try {
    await runNft(
      `${table} { chain pass { type filter hook forward priority 0; }; }\ndelete ${table}\n`,
    );
    return true;
  } catch (error) {
    if (error instanceof LabError && error.code === 'filter-refused') return false;
    throw error;
  }
}
