// Keeps the active faults of one cluster. Runs in the supervisor, so faults end with the cluster. Changes are
// serialized: each recomputes the state of every node and link from all faults, and applies it.

import { PacketFilter, Relays } from '../../../lab/index.ts';
import { ports } from '../../client/ports.ts';
import { mainProgram } from '../../location.ts';
import { kindOf } from '../hosts/kinds.ts';
import type { Cluster } from '../nodes/cluster.ts';
import {
  type ActiveFault,
  amountOf,
  type Fault,
  type FaultOutcome,
  type FaultSelector,
  idOf,
  isSelected,
  whereOf,
} from './fault.ts';
import { linkEffects } from './links.ts';
import { NodeEdges } from './node-edges.ts';
import { ProcessFaults } from './processes.ts';

type Kept = Omit<ActiveFault, 'endsAt'> & {
  endsAt: number | null;
  timer: NodeJS.Timeout | undefined;
  flapping: NodeJS.Timeout | undefined;
  /** Flapping links only: whether the links work at the moment. */
  open: boolean;
  /** Torn write and power loss only: whether it has happened. */
  spent: boolean;
};

export type ListedFault = ActiveFault & { readonly state: string | null };

export class FaultRegistry {
  readonly #faults = new Map<string, Kept>();
  readonly #processes: ProcessFaults;
  readonly #edges: NodeEdges;
  readonly #network: { readonly filter: PacketFilter; readonly relays: Relays } | undefined;
  #work: Promise<unknown> = Promise.resolve();

  constructor(cluster: Cluster) {
    const { record, hosts } = cluster;
    const addressOf = (id: string): string =>
      record.hosts.find((host) => host.id === id)?.address ?? id;
    this.#processes = new ProcessFaults(cluster);
    this.#edges = new NodeEdges(cluster);
    const relays = new Relays({
      hosts: hosts.map(({ id }) => id),
      addressOf,
      pidOn: (id) => hosts.find((host) => host.id === id)?.launcherPid,
      ports: { udp: ports.swim, tcp: [ports.http] },
      command: [process.execPath, mainProgram, 'relay'],
    });
    this.#network = kindOf(record).isIsolated
      ? { filter: new PacketFilter(addressOf), relays }
      : undefined;
    for (const host of hosts) host.onChange(() => this.#forgetOver());
  }

  list(): readonly ListedFault[] {
    this.#forgetOver();
    return [...this.#faults.values()].map(({ id, fault, since, endsAt }) => ({
      id,
      fault,
      since,
      endsAt,
      state: this.#processes.stateOf(fault) ?? null,
    }));
  }

  /** Injects all faults or none: if one fails, those before it are undone. */
  inject(faults: readonly Fault[], forMs: number | null): Promise<readonly FaultOutcome[]> {
    return this.#inTurn(async () => {
      this.#forgetOver();
      const before = new Map(this.#faults);
      const begun: Kept[] = [];
      const outcomes: FaultOutcome[] = [];
      try {
        for (const fault of faults) {
          const known = before.get(idOf(fault));
          if (known !== undefined && JSON.stringify(known.fault) === JSON.stringify(fault)) {
            if (forMs !== null) this.#endAfter(known, forMs);
            outcomes.push({ ...outcomeOf(fault, `${known.id} is already active`), changed: false });
            continue;
          }
          const message = await this.#processes.begin(fault);
          const kept = newlyKept(fault, known);
          begun.push(kept);
          this.#faults.set(kept.id, kept);
          outcomes.push(outcomeOf(fault, message ?? sentenceOf(fault)));
        }
        if (begun.length > 0) await this.#apply();
        for (const { fault } of begun) await this.#processes.settle(fault);
      } catch (error) {
        await this.#takeBack(begun, before);
        throw error;
      }
      for (const kept of begun) {
        clearTimeout(before.get(kept.id)?.timer);
        clearInterval(before.get(kept.id)?.flapping);
        if (forMs !== null) this.#endAfter(kept, forMs);
        if (kept.fault.kind === 'flap') this.#flap(kept, kept.fault.periodMs);
      }
      return outcomes;
    });
  }

  /** Clears in reverse order, because faults may overlap. */
  clear(selector: FaultSelector): Promise<readonly FaultOutcome[]> {
    return this.#inTurn(() => {
      this.#forgetOver();
      return this.#end(
        [...this.#faults.values()].filter(({ fault }) => isSelected(fault, selector)).reverse(),
      );
    });
  }

  async #takeBack(begun: readonly Kept[], before: ReadonlyMap<string, Kept>): Promise<void> {
    for (const { id, fault } of begun.toReversed()) {
      const earlier = before.get(id);
      if (earlier === undefined) this.#faults.delete(id);
      else this.#faults.set(id, earlier);
      if (earlier === undefined) await this.#processes.end(fault).catch(() => undefined);
    }
    await this.#apply().catch(() => undefined);
  }

  /** A fault that cannot be cleared stays in the list; the others are cleared anyway. */
  async #end(chosen: readonly Kept[]): Promise<readonly FaultOutcome[]> {
    for (const { id } of chosen) this.#faults.delete(id);
    const outcomes: FaultOutcome[] = [];
    const failures: unknown[] = [];
    if (chosen.length === 0) return outcomes;
    await this.#apply().catch(() => undefined);
    for (const kept of chosen) {
      const { id, fault, timer, flapping } = kept;
      try {
        const message = await this.#processes.end(fault);
        clearTimeout(timer);
        clearInterval(flapping);
        const result = message === undefined ? '' : `: ${message}`;
        outcomes.push(outcomeOf(fault, `${id} is cleared${result}`));
      } catch (error) {
        this.#faults.set(id, kept);
        failures.push(error);
      }
    }
    // Nodes that were paused or stopped missed the update, so it is applied again.
    await this.#apply().catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
    return outcomes;
  }

  async #apply(): Promise<void> {
    const faults = [...this.#faults.values()]
      .filter(({ open, spent }) => !open && !spent)
      .map(({ fault }) => fault);
    if (this.#network !== undefined) {
      const links = faults.flatMap(linkEffects);
      await this.#network.filter.set(links);
      await this.#network.relays.set(links);
    }
    await this.#edges.set(faults);
  }

  #endAfter(kept: Kept, milliseconds: number): void {
    clearTimeout(kept.timer);
    kept.endsAt = Date.now() + milliseconds;
    kept.timer = setTimeout(() => {
      const end = async () => {
        // It may have been cleared or replaced while this call was queued.
        if (this.#faults.get(kept.id) === kept) await this.#end([kept]);
      };
      this.#inTurn(end).catch((error: unknown) => {
        process.stderr.write(`fault ${kept.id} could not be cleared: ${error}\n`);
      });
    }, milliseconds);
  }

  #flap(kept: Kept, periodMs: number): void {
    kept.flapping = setInterval(() => {
      const turn = async () => {
        if (this.#faults.get(kept.id) !== kept) return;
        kept.open = !kept.open;
        await this.#apply();
      };
      this.#inTurn(turn).catch((error: unknown) => {
        process.stderr.write(`fault ${kept.id} could not flap: ${error}\n`);
      });
    }, periodMs / 2);
  }

  /** Drops faults that ended without `clear`, such as after `node start`, and marks one-time faults that happened. */
  #forgetOver(): void {
    for (const kept of this.#faults.values()) {
      const fate = this.#processes.fateOf(kept.fault);
      if (fate === 'over') {
        clearTimeout(kept.timer);
        this.#faults.delete(kept.id);
      } else if (fate === 'spent' && !kept.spent) {
        kept.spent = true;
        void this.#inTurn(() => this.#apply()).catch(() => undefined);
      }
    }
  }

  #inTurn<Value>(work: () => Promise<Value>): Promise<Value> {
    const done = this.#work.then(work, work);
    this.#work = done.catch(() => undefined);
    return done;
  }
}

function newlyKept(fault: Fault, before: Kept | undefined): Kept {
  return {
    id: idOf(fault),
    fault,
    since: before?.since ?? Date.now(),
    endsAt: null,
    timer: undefined,
    flapping: undefined,
    open: false,
    spent: false,
  };
}

function outcomeOf(fault: Fault, message: string): FaultOutcome {
  return { id: idOf(fault), kind: fault.kind, where: whereOf(fault), changed: true, message };
}

function sentenceOf(fault: Fault): string {
  const amount = amountOf(fault);
  return `${idOf(fault)} is active${amount === '' ? '' : `: ${amount}`}`;
}
