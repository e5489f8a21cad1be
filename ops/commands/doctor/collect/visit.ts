// The visit of one node, over HTTP and ssh at once, and the other nodes that visits reveal.
import { isLoopback, withPort } from '../../../../host/index.ts';
import type { AbsenceWatch } from '../../../client/absence.ts';
import { isKnownAddress } from '../../../client/http.ts';
import { ports } from '../../../client/ports.ts';
import type { Target } from '../../../client/targets.ts';
import type { ApiFacts, LoginFailure, NodeSettings } from '../facts.ts';
import { type Asking, askNode } from './api.ts';
import { type Arrival, arrive, type Gap, type Login } from './host.ts';
import type { Peer } from './scripts.ts';

/** What ssh cannot take for an option. */
const hostName = /^\w[\w.:-]*$/;

export class NodeVisit {
  readonly asking: Asking;
  readonly gaps: Gap[] = [];
  readonly answered: Promise<ApiFacts>;
  readonly arrived: Promise<Arrival | LoginFailure>;
  login: Login;
  /** Undefined until they are there. */
  api: ApiFacts | undefined;
  arrival: Arrival | LoginFailure | undefined;
  readonly #absence: AbsenceWatch | undefined;
  #hasLoggedIn = false;
  /** On a monotonic clock. */
  readonly begunMs = performance.now();

  constructor({ node, url }: Target, terms: Omit<Login, 'host'>, absence?: AbsenceWatch) {
    const host = hostOf(node.includes('://') ? node : `http://${node}`);
    const absent = absence?.begin(url);
    this.asking = { url, left: terms.left, miss: (gap) => this.gaps.push(gap), absent };
    this.#absence = absence;
    this.login = { ...terms, host };
    this.answered = askNode(this.asking).then((api) => (this.api = api));
    this.arrived = this.#arrive().then((arrival) => (this.arrival = arrival));
  }

  async #arrive(): Promise<Arrival | LoginFailure> {
    const { host } = this.login;
    // Behind a loopback address is a forwarded port, and not the node's host.
    if (isLoopback(host) || !hostName.test(host))
      return { kind: 'denied', text: 'the node is not named by its host' };
    const arrival = await arrive(this.login, {
      suspect: async () => (await this.#absence?.suspect(this.asking.url)) === true,
      hear: () => (this.#hasLoggedIn = true),
    });
    const address = hostOf(this.asking.url);
    const isNoHost = 'text' in arrival && arrival.text.includes('Could not resolve');
    if (!isNoHost || address === host || isLoopback(address)) return arrival;
    // The id of a member need not be the name of its host.
    this.login = { ...this.login, host: address };
    return await this.#arrive();
  }

  get isSettled(): boolean {
    return this.api !== undefined && this.arrival !== undefined;
  }

  /** The other nodes have lost this one, and its host has reacted to neither HTTP nor ssh so far. */
  get isSuspect(): boolean {
    return !this.#hasLoggedIn && this.#absence?.isSuspect(this.asking.url) === true;
  }

  /** Its host seems to be away, or says that the service does not run or has failed. */
  get seemsDown(): boolean {
    const service = this.api?.health ? undefined : this.host?.service;
    if (service === undefined) return this.isSuspect;
    return service.state !== 'running' || service.exits.length > 0;
  }

  get host(): Arrival | undefined {
    return this.arrival !== undefined && 'service' in this.arrival ? this.arrival : undefined;
  }

  get settings(): NodeSettings | null {
    return this.api?.settings ?? this.host?.installation?.settings ?? null;
  }

  /** Undefined while neither the node nor its host has said. */
  get id(): string | undefined {
    return this.api?.health?.id ?? this.settings?.id ?? undefined;
  }

  /** Whether this is the node with that id, name or address. */
  isCalled(name: string): boolean {
    const own = [this.id, this.login.host, hostOf(this.asking.url), this.settings?.advertised];
    return (
      own.includes(name) ||
      this.login.host.startsWith(`${name}.`) ||
      name.startsWith(`${this.login.host}.`)
    );
  }
}

function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname.replace(/^\[|\]$/g, '') : '';
}

/** The id of its node: as it says, as the members' list has it for its name or address, or else its host. */
export function idOf(visit: NodeVisit, visits: readonly NodeVisit[]): string {
  const members = visits.flatMap(({ api }) => api?.members ?? []);
  // Several members may share a host, and then only the port tells them apart.
  const member =
    members.find(({ url }) => url === visit.asking.url) ??
    members.find(({ id, url }) => visit.isCalled(id) || hostOf(url) === visit.login.host);
  // The file of a node that is down may be what is wrong.
  if (member && !visit.api?.health && !members.some(({ id }) => id === visit.id)) return member.id;
  return (
    visit.id ??
    member?.id ??
    (isLoopback(visit.login.host) ? new URL(visit.asking.url).host : visit.login.host)
  );
}

/** The nodes that should be there and have no visit yet; if no node says which those are, the seeds. */
export function unvisited(visits: readonly NodeVisit[]): readonly Target[] {
  const voters = visits.flatMap(({ api }) => api?.partition?.voters ?? []).map(({ id }) => id);
  const names =
    voters.length > 0 ? voters : visits.flatMap(({ settings }) => settings?.seeds ?? []);
  const members = visits.flatMap(({ api }) => api?.members ?? []);
  const { protocol } = new URL(visits[0]?.asking.url ?? 'http://none');
  const port = visits.find(({ settings }) => settings !== null)?.settings?.httpPort ?? ports.http;
  return [...new Set(names)]
    .filter((name) => hostName.test(name))
    .filter(
      (name) =>
        !visits.some(
          (visit) => idOf(visit, visits) === name || (voters.length === 0 && visit.isCalled(name)),
        ),
    )
    .map((name) => {
      const known = members.find(
        ({ id, url }) =>
          id === name && /^https?:/.test(url) && isKnownAddress(url) && URL.canParse(url),
      );
      return { node: name, url: known?.url ?? `${protocol}//${withPort(name, port)}` };
    });
}

/** The nodes that run, at the addresses that they give the others. */
export function peersOf(visits: readonly NodeVisit[]): readonly Peer[] {
  return visits.flatMap((visit) => {
    const { settings, api, host } = visit;
    if (settings === null || !(api?.health || host?.service.state === 'running')) return [];
    const id = idOf(visit, visits);
    const told = hostOf(api?.members?.find((member) => member.id === id)?.url ?? '');
    const address = hostName.test(told) ? told : settings.advertised;
    if (address === null) return [];
    const scheme = settings.certificateFile === null ? 'http' : 'https';
    return [{ id, address, scheme, port: settings.httpPort, swimPort: settings.swimPort }];
  });
}
