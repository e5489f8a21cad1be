// Gives up early on a host that is away: the other nodes have lost its node, and it neither accepts nor refuses a
// connection. A busy host is never taken for one, because its kernel answers at once. Only commands that change nothing
// do this, so the guards of a change wait in full.
import { setTimeout as pause } from 'node:timers/promises';
import { type ConnectionWatch, setConnectionWatch } from './http.ts';

/** How long a host that the others have lost may take to react to a connection. */
export const shortWaitMs = 1_000;
/** From then on, nothing that can do without the host waits for it. */
const suspectMs = 200;
const pollIntervalMs = 25;
/** Every request has ended by itself by then. */
const longestMs = 6_000;

export type ListedMember = { readonly id: string; readonly url: string; readonly state: string };

type Contact = {
  readonly giveUp: AbortController;
  /** Resolves to whether the host seems to be away. */
  readonly suspicion: PromiseWithResolvers<boolean>;
  isHeard: boolean;
  /** The id of its node, once the other nodes are known to have lost that. */
  lostId?: string;
};

let current: AbsenceWatch | undefined;

/** Tells the watch, if there is one, how one node sees the members. */
export function noteMembers(members: readonly ListedMember[]): void {
  current?.noteMembers(members);
}

/** Resolves like `asking`, or to undefined as soon as the host at this URL seems to be away. */
export function unlessSuspect<Answer>(
  url: string,
  asking: Promise<Answer>,
): Promise<Answer | undefined> {
  if (current === undefined) return asking;
  const suspected = current.suspect(url).then((isSuspect) => (isSuspect ? undefined : asking));
  return Promise.race([asking, suspected]);
}

/** It applies to all requests of this process until it is disposed. */
export class AbsenceWatch implements ConnectionWatch, Disposable {
  /** By origin. */
  readonly #contacts = new Map<string, Contact>();
  readonly #views: (readonly ListedMember[])[] = [];
  #isOver = false;

  constructor() {
    current = this;
    setConnectionWatch(this);
  }

  begin(url: string): AbortSignal {
    return this.#contact(url).giveUp.signal;
  }

  hear(url: string): void {
    const contact = this.#contact(url);
    contact.isHeard = true;
    contact.suspicion.resolve(false);
  }

  noteMembers(members: readonly ListedMember[]): void {
    this.#views.push(members);
  }

  /** Resolves to true as soon as the host seems to be away, or to false when it has reacted. */
  suspect(url: string): Promise<boolean> {
    return this.#contact(url).suspicion.promise;
  }

  isSuspect(url: string): boolean {
    return isSuspect(this.#contact(url));
  }

  /** Returns the ids of the nodes whose hosts seem to be away. */
  listSuspects(): readonly string[] {
    return [...this.#contacts.values()].filter(isSuspect).flatMap(({ lostId }) => lostId ?? []);
  }

  /** Also ends the requests that nobody waits for any more, which would keep the process alive. */
  [Symbol.dispose](): void {
    this.#isOver = true;
    for (const contact of this.#contacts.values()) giveUpOn(contact);
    if (current !== this) return;
    current = undefined;
    setConnectionWatch(undefined);
  }

  #contact(url: string): Contact {
    const { origin } = new URL(url);
    const known = this.#contacts.get(origin);
    if (known !== undefined) return known;
    const suspicion = Promise.withResolvers<boolean>();
    const contact = { giveUp: new AbortController(), suspicion, isHeard: false };
    this.#contacts.set(origin, contact);
    void this.#follow(origin, contact).then(() => suspicion.resolve(false));
    return contact;
  }

  async #follow(origin: string, contact: Contact): Promise<void> {
    const begunMs = performance.now();
    const elapsed = () => performance.now() - begunMs;
    await pause(suspectMs, undefined, { ref: false });
    while (!contact.isHeard && !this.#isOver && elapsed() < longestMs) {
      const member = await findLostMember(origin, this.#views);
      if (member !== undefined && !contact.isHeard) {
        this.#noteSuspect(member, contact);
        if (elapsed() >= shortWaitMs) return giveUpOn(contact);
      }
      await pause(pollIntervalMs, undefined, { ref: false });
    }
  }

  /** The address that the members' list has for the node leads to the same host, so it shares the wait. */
  #noteSuspect({ id, url }: ListedMember, contact: Contact): void {
    const { origin } = new URL(url);
    if (!this.#contacts.has(origin)) this.#contacts.set(origin, contact);
    contact.lostId = id;
    contact.suspicion.resolve(true);
  }
}

function isSuspect({ lostId, isHeard }: Contact): boolean {
  return lostId !== undefined && !isHeard;
}

function giveUpOn(contact: Contact): void {
  if (isSuspect(contact)) contact.giveUp.abort(shortWaitMs);
}

/** Resolves to the member at this origin, if every node that lists it has lost it. */
async function findLostMember(
  origin: string,
  views: readonly (readonly ListedMember[])[],
): Promise<ListedMember | undefined> {
  const rows = views.flat();
  const lost = rows.filter(
    ({ id, url }) => URL.canParse(url) && rows.every((other) => other.id !== id || isLost(other)),
  );
  for (const member of lost) if (await isAt(member, new URL(origin))) return member;
  return undefined;
}

/** A node behind a slow link is a suspect again and again. */
function isLost({ state }: ListedMember): boolean {
  return state === 'dead' || state === 'left';
}

async function isAt({ id, url }: ListedMember, asked: URL): Promise<boolean> {
  const listed = new URL(url);
  // Nodes that have started since the host went off do not know its address.
  if (listed.hostname.endsWith('.invalid')) return asked.hostname === id;
  if (listed.port !== asked.port) return false;
  const [own, other] = await Promise.all([resolveHost(listed), resolveHost(asked)]);
  return own.some((address) => other.includes(address));
}

async function resolveHost({ hostname }: URL): Promise<readonly string[]> {
  const { lookup } = process.getBuiltinModule('node:dns/promises');
  const found = await lookup(hostname.replace(/^\[|\]$/g, ''), { all: true }).catch(() => []);
  return found.map(({ address }) => address);
}
