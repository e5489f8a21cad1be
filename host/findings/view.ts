// One host as the findings see it, and what follows from that for several kinds of them.

import type { Limit } from '../model/directives.ts';
import type { Offset } from '../model/host.ts';
import type { Interface } from '../model/network.ts';
import type { Exit, LogEntry, Network, Service } from './facts.ts';
import type { Finding, Severity } from './finding.ts';

/** The thing that a failure is due to, and the edit that should end it. */
export type Blame = Pick<Finding, 'object' | 'suggestion'>;

/** What the findings know about a kind of service. Only its name is needed. */
export type Traits = {
  /** Without `.service`. */
  readonly unit: string;
  /** It stays in the foreground and never talks to systemd, so a directive that waits for that is wrong. */
  readonly neverNotifies?: true;
  /** Below these, its runtime fails with errors of any kind. */
  readonly fatalLimits?: Readonly<Partial<Record<Limit, number>>>;
  /** Its own words for EROFS. */
  readonly readOnlyError?: RegExp;
  /** Its word for another host that its settings name. Default: `peer`. */
  readonly peerTerm?: string;
  /** Explains a failure by the options of its program, if systemd's directives do not. */
  readonly blameProgram?: (service: Service, exit: Exit) => Blame;
};

export type UnitView = {
  readonly id: string;
  /** The words before a command that is to run on the host, such as `ssh db-a`. */
  readonly login: string;
  readonly traits: Traits;
  readonly service: Service | null;
  readonly log: readonly LogEntry[];
  /** It answers, if only on its own host. */
  readonly responds: boolean;
  /** It has said that it works, so its earlier failures are over. */
  readonly isServing: boolean;
};

export type ServicePort = {
  readonly protocol: 'tcp' | 'udp';
  readonly port: number;
  /** Other hosts are meant to reach it. */
  readonly isPublic: boolean;
};

export type HostView = UnitView & {
  /** `command` shows the clock that was read. */
  readonly clock: { readonly offset: Offset; readonly command: string } | null;
  readonly network: Network | null;
  readonly ports: readonly ServicePort[];
  /** It is ready for connections, so one that fails was lost on the way. */
  readonly accepts: boolean;
  /** The address at which the other hosts try it. */
  readonly address: string | undefined;
  /** The names by which the settings of other hosts may call it. */
  readonly aliases: readonly string[];
  /** The name or address that it tells the other hosts to use. */
  readonly advertised: string | null;
  /** Other hosts count on it, and do not hear from it. */
  readonly isMissed: boolean;
  /** It has not found enough of the other hosts to work. */
  readonly isCutOff: boolean;
};

/** A process that fails at its start is seen running for less than this. */
const startMs = 10_000;

export function hasJustStarted(service: Service | null | undefined): boolean {
  return service?.state === 'running' && (service.upMs ?? startMs) < startMs;
}

/** Returns the exit that explains why the service is not there, also if its next attempt has just begun. */
export function findCurrentFailure({ service, isServing }: UnitView): Exit | undefined {
  const isDown = service?.state === 'failing' || (hasJustStarted(service) && !isServing);
  return isDown ? service?.exits.at(-1) : undefined;
}

/** Rates what keeps a service from starting: one that responds is safe until its next start. */
export function rateUntilRestart({ responds }: UnitView): Severity {
  return responds ? 'warning' : 'critical';
}

/** Returns the interface by which the other hosts reach this one. */
export function findOwnInterface({ network, address }: HostView): Interface | undefined {
  return network?.interfaces.find((one) => one.address === address);
}
