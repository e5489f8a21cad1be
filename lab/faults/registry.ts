// The active faults of one lab. It lives in the supervisor, so faults end with the lab. Changes take turns: each
// applies the whole set of faults again.
import type { AnyFault } from './fault.ts';

/** Carries faults out on the hosts of one lab. `begin` and `end` may say what they have done. */
export interface Injector<F> {
  /** A lab has at most one fault with each id. */
  idOf(fault: F): string;
  /** Does what the fault does once, such as sending a signal. */
  begin(fault: F): Promise<string | undefined>;
  /** Sets up what depends on all faults together, such as a packet filter. */
  apply(faults: readonly F[]): Promise<void>;
  /** Throws unless the fault is seen to act. */
  confirm(fault: F): Promise<void>;
  end(fault: F): Promise<string | undefined>;
  /** `over`: it was ended in another way. `spent`: it has happened, and must not happen again. */
  fateOf?(fault: F): 'there' | 'over' | 'spent';
}

/** Times are Unix milliseconds. */
export type ActiveFault<F> = {
  readonly id: string;
  readonly fault: F;
  readonly since: number;
  /** When the registry clears it; null for never. */
  readonly endsAt: number | null;
};

/** The result of injecting or clearing one fault. */
export type FaultChange<F> = ActiveFault<F> & {
  /** False if the fault was active already. */
  readonly changed: boolean;
  /** What the injector has said. */
  readonly message: string | undefined;
};

type Entry<F> = Omit<ActiveFault<F>, 'endsAt'> & {
  endsAt: number | null;
  timer?: NodeJS.Timeout;
  flapping?: NodeJS.Timeout;
  /** It is listed, but not applied: a flapping link that works at the moment, or a spent fault. */
  isDormant: boolean;
};

export class FaultRegistry<F extends AnyFault> {
  readonly #injector: Injector<F>;
  readonly #entries = new Map<string, Entry<F>>();
  #turn: Promise<unknown> = Promise.resolve();

  constructor(injector: Injector<F>) {
    this.#injector = injector;
  }

  /** Does not wait for a change that is under way. */
  list(): readonly ActiveFault<F>[] {
    this.review();
    return [...this.#entries.values()].map(toActive);
  }

  /** Resolves when the changes that were asked for until now are done. */
  async settled(): Promise<void> {
    await this.#turn;
  }

  /** Injects all faults or none. One that is active stays as it is, or gets the new numbers. */
  inject(faults: readonly F[], forMs: number | null): Promise<readonly FaultChange<F>[]> {
    return this.#inTurn(() => this.#inject(faults, forMs));
  }

  /** Clears the fault with the same id first, because somebody may have mended its effect. */
  injectAnew(fault: F, forMs: number | null): Promise<readonly FaultChange<F>[]> {
    return this.#inTurn(async () => {
      const earlier = this.#entries.get(this.#injector.idOf(fault));
      if (earlier !== undefined) await this.#end([earlier]);
      return await this.#inject([fault], forMs);
    });
  }

  /** Clears in reverse order, because faults may overlap. */
  clear(matches: (fault: F) => boolean): Promise<readonly FaultChange<F>[]> {
    return this.#inTurn(() => {
      this.review();
      return this.#end([...this.#entries.values()].filter(({ fault }) => matches(fault)).reverse());
    });
  }

  /** Asks the injector for the fate of each fault. To be called when a host has changed. */
  review(): void {
    for (const entry of this.#entries.values()) {
      const fate = this.#injector.fateOf?.(entry.fault);
      if (fate === 'over') {
        stopTimers(entry);
        this.#entries.delete(entry.id);
      } else if (fate === 'spent' && !entry.isDormant) {
        entry.isDormant = true;
        this.#later(entry, 'be withdrawn', () => this.#apply());
      }
    }
  }

  async #inject(faults: readonly F[], forMs: number | null): Promise<readonly FaultChange<F>[]> {
    this.review();
    const before = new Map(this.#entries);
    const results: { entry: Entry<F>; changed: boolean; message: string | undefined }[] = [];
    const begun: Entry<F>[] = [];
    try {
      for (const fault of faults) {
        const id = this.#injector.idOf(fault);
        const known = before.get(id);
        if (known !== undefined && JSON.stringify(known.fault) === JSON.stringify(fault)) {
          results.push({ entry: known, changed: false, message: undefined });
          continue;
        }
        const message = await this.#injector.begin(fault);
        const since = known?.since ?? Date.now();
        const entry = { id, fault, since, endsAt: null, isDormant: false };
        begun.push(entry);
        this.#entries.set(id, entry);
        results.push({ entry, changed: true, message });
      }
      if (begun.length > 0) await this.#apply();
      for (const { fault } of begun) await this.#injector.confirm(fault);
    } catch (error) {
      await this.#takeBack(begun, before);
      throw error;
    }
    for (const entry of begun) {
      stopTimers(before.get(entry.id));
      this.#startFlapping(entry);
    }
    if (forMs !== null) for (const { entry } of results) this.#endAfter(entry, forMs);
    return results.map(({ entry, ...result }) => ({ ...toActive(entry), ...result }));
  }

  async #takeBack(
    begun: readonly Entry<F>[],
    before: ReadonlyMap<string, Entry<F>>,
  ): Promise<void> {
    for (const { id, fault } of begun.toReversed()) {
      const earlier = before.get(id);
      if (earlier === undefined) this.#entries.delete(id);
      else this.#entries.set(id, earlier);
      if (earlier === undefined) await this.#injector.end(fault).catch(() => undefined);
    }
    await this.#apply().catch(() => undefined);
  }

  /** A fault that cannot be cleared stays in the list; the others are cleared anyway. */
  async #end(chosen: readonly Entry<F>[]): Promise<readonly FaultChange<F>[]> {
    if (chosen.length === 0) return [];
    for (const { id } of chosen) this.#entries.delete(id);
    const changes: FaultChange<F>[] = [];
    const failures: unknown[] = [];
    await this.#apply().catch(() => undefined);
    for (const entry of chosen) {
      try {
        const message = await this.#injector.end(entry.fault);
        stopTimers(entry);
        changes.push({ ...toActive(entry), changed: true, message });
      } catch (error) {
        this.#entries.set(entry.id, entry);
        failures.push(error);
      }
    }
    // Services that were paused or stopped have missed the update, so it is applied again.
    await this.#apply().catch((error: unknown) => failures.push(error));
    if (failures.length > 0) throw failures[0];
    return changes;
  }

  #apply(): Promise<void> {
    const awake = [...this.#entries.values()].filter(({ isDormant }) => !isDormant);
    return this.#injector.apply(awake.map(({ fault }) => fault));
  }

  #endAfter(entry: Entry<F>, milliseconds: number): void {
    clearTimeout(entry.timer);
    entry.endsAt = Date.now() + milliseconds;
    const end = () => this.#later(entry, 'be cleared', () => this.#end([entry]));
    entry.timer = setTimeout(end, milliseconds);
  }

  #startFlapping(entry: Entry<F>): void {
    const fault: AnyFault = entry.fault;
    if (!('periodMs' in fault)) return;
    const flap = (): Promise<void> => {
      entry.isDormant = !entry.isDormant;
      return this.#apply();
    };
    entry.flapping = setInterval(() => this.#later(entry, 'flap', flap), fault.periodMs / 2);
  }

  /** Queues work that nobody waits for. It is skipped if the fault is cleared or replaced in the meantime. */
  #later(entry: Entry<F>, verb: string, work: () => Promise<unknown>): void {
    this.#inTurn(async () => {
      if (this.#entries.get(entry.id) === entry) await work();
    }).catch((error) => process.stderr.write(`fault ${entry.id} could not ${verb}: ${error}\n`));
  }

  #inTurn<Result>(work: () => Promise<Result>): Promise<Result> {
    const result = this.#turn.then(work);
    this.#turn = result.catch(() => undefined);
    return result;
  }
}

function toActive<F>({ id, fault, since, endsAt }: Entry<F>): ActiveFault<F> {
  return { id, fault, since, endsAt };
}

function stopTimers(entry: Entry<unknown> | undefined): void {
  clearTimeout(entry?.timer);
  clearInterval(entry?.flapping);
}
