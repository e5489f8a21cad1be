// Applies network faults to the bridge between hosts: losses with a packet filter, and all else with relays.
import { type AnyFault, linkEffects } from './fault.ts';
import { PacketFilter } from './packet-filter.ts';
import { type RelayOptions, Relays } from './relays.ts';

export class NetworkFaults {
  readonly #filter: PacketFilter;
  readonly #relays: Relays;

  constructor(options: RelayOptions) {
    this.#filter = new PacketFilter(options.addressOf);
    this.#relays = new Relays(options);
  }

  /** Replaces all earlier faults. */
  async set(faults: readonly AnyFault[]): Promise<void> {
    const links = faults.flatMap(linkEffects);
    await this.#filter.set(links);
    await this.#relays.set(links);
  }
}
