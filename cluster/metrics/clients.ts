/** Counts the requests of the last minute by client. Names and addresses are not for `/metrics`, which needs no key. */
import type { ResponseOf } from '../contract.ts';

type Recent = ResponseOf<'getClients'>;
type Client = Recent['clients'][number];
type Slot = {
  readonly number: number;
  readonly clients: Map<string, Client>;
  late: number;
  failed: number;
};

export type CountedRequest = {
  readonly keyId: string | null;
  readonly name: string;
  readonly address: string;
  /** Null if it is not about memories. */
  readonly durationMs: number | null;
};

const slotMs = 10_000;
const slotsKept = 6;
/** In each slot. */
const clientsMax = 256;
const clientsListed = 50;

const countAll = ({ requests, other_requests }: Client): number => requests + other_requests;
const sortClients = (clients: Slot['clients']) =>
  [...clients].sort(([, a], [, b]) => countAll(b) - countAll(a));

export class RecentClients {
  readonly #nowMs: () => number;
  /** The newest first. */
  #slots: Slot[] = [];

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  countRequest({ keyId, name, address, durationMs }: CountedRequest): void {
    const { clients } = this.#advance();
    let client = clients.get(keyId ?? address);
    if (client === undefined) {
      // The lighter half makes room, so that a heavy client is found however late it comes.
      if (clients.size >= clientsMax)
        for (const [id] of sortClients(clients).slice(clientsMax / 2)) clients.delete(id);
      client = { key_id: keyId, name, address, requests: 0, duration_ms: 0, other_requests: 0 };
      clients.set(keyId ?? address, client);
    }
    client[durationMs === null ? 'other_requests' : 'requests'] += 1;
    client.duration_ms += durationMs ?? 0;
  }

  countTrouble(kind: 'late' | 'failed'): void {
    this.#advance()[kind] += 1;
  }

  list(): Recent {
    this.#advance();
    const all = new Map<string, Client>();
    for (const [id, client] of this.#slots.flatMap(({ clients }) => [...clients])) {
      const sum = all.get(id) ?? { ...client, requests: 0, duration_ms: 0, other_requests: 0 };
      sum.requests += client.requests;
      sum.duration_ms += Math.ceil(client.duration_ms);
      sum.other_requests += client.other_requests;
      all.set(id, sum);
    }
    return {
      late: this.#slots.reduce((sum, { late }) => sum + late, 0),
      failed: this.#slots.reduce((sum, { failed }) => sum + failed, 0),
      clients: sortClients(all)
        .slice(0, clientsListed)
        .map(([, client]) => client),
    };
  }

  #advance(): Slot {
    const number = Math.floor(this.#nowMs() / slotMs);
    const [newest] = this.#slots;
    if (newest?.number === number) return newest;
    const slot: Slot = { number, clients: new Map(), late: 0, failed: 0 };
    this.#slots = [slot, ...this.#slots.filter((old) => number - old.number <= slotsKept)];
    return slot;
  }
}
