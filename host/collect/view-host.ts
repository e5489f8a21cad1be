// Joins a host with its answers to the commands of a plan, as the findings about any service need them. The functions are pure.
import { X509Certificate } from 'node:crypto';
import type { ServiceView } from '../findings/any-service.ts';
import {
  type CertificateUse,
  coversName,
  formatCertificateCommand,
} from '../findings/certificates.ts';
import type { Network, Service } from '../findings/facts.ts';
import { formatCommand } from '../findings/format.ts';
import { viewBasics } from '../findings/service.ts';
import type { DataFolder } from '../findings/storage.ts';
import type { Unrunnable } from '../findings/unit.ts';
import { quoteWords } from '../model/change.ts';
import type { Host } from '../model/host.ts';
import { maskLine } from '../model/mask.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import type { Storage } from '../model/storage.ts';
import type { HostPlan } from './plan.ts';
import { readNetwork } from './read-network.ts';
import { readCertificate, readDenied, readRevocationEnd, readVolume } from './read-storage.ts';

// For example `nginx: [emerg] bind() failed`, `FATAL:  lock file exists` or `{"level":"fatal",…}`.
const errorWords = /\b(emerg|alert|crit|critical|fatal|panic|error)\b/i;
const systemdPid = 1;

/** `answers` are those to the plan's commands. Returns undefined if the host has not said what state the service is in. */
export function viewHost(
  plan: HostPlan,
  examined: Host,
  answers: Sections,
): ServiceView | undefined {
  const facts = viewBasics(examined, {
    unit: plan.unit,
    findError: (text) => findError(text, plan.unit),
  });
  if (facts === null) return undefined;
  const service = excuseBoot(facts.service, examined);
  const host = { id: plan.host, login: quoteWords('ssh', plan.host) };
  const isRunning = service.state === 'running';
  // A frozen process is active and keeps its ports, so only a health check can speak for it.
  const responds = plan.responds && isRunning && (plan.hasProfile || !service.frozen);
  return {
    ...host,
    traits: { unit: plan.unit },
    service,
    log: facts.log.map(({ time, text }) => ({ time, text: maskLine(text) })),
    responds,
    isServing: responds,
    clock: { offset: facts.clock, command: formatCommand(host, 'date', '-u') },
    network: readOwnNetwork(plan, examined, answers),
    ports: plan.ports,
    accepts: isRunning && !service.frozen,
    address: plan.address,
    aliases: plan.aliases,
    advertised: null,
    isMissed: false,
    isCutOff: !responds,
    hasProfile: plan.hasProfile,
    folders: readFolders(plan, examined.storage, answers),
    certificates: readCertificates(plan, answers, host),
    revocationLists: plan.certificates.flatMap((path, index) => {
      const until = readRevocationEnd(linesOf(answers, `certificate:${index}`).join('\n'));
      return until === undefined ? [] : [{ path, until }];
    }),
    unrunnable: readUnrunnable(plan, answers, host),
  };
}

function findError(text: string, unit: string): string | undefined {
  return errorWords.test(text) && !text.startsWith(`${unit}.service: `)
    ? maskLine(text)
    : undefined;
}

/** Leaves it open whether a unit starts at boot, if it is not enabled and something else may start it. */
function excuseBoot(service: Service, host: Host): Service {
  if (service.startsAtBoot !== false) return service;
  // A generator may enable it anew at each boot, as for PostgreSQL, or a socket or another unit may start it.
  const { properties } = host;
  const hasStarter = ['WantedBy', 'RequiredBy', 'TriggeredBy'].some((name) => properties[name]);
  const isLeftOut = properties['UnitFileState'] === 'disabled' && !hasStarter;
  return isLeftOut ? service : { ...service, startsAtBoot: null };
}

function readOwnNetwork({ peers, address }: HostPlan, host: Host, answers: Sections): Network {
  const network = readNetwork(host.network, answers, peers, { address });
  // systemd holds the sockets by which it starts the service.
  const listeners = network.listeners.map((one) => ({
    ...one,
    isOwn: one.isOwn || one.pid === systemdPid,
  }));
  return { ...network, listeners };
}

function readFolders(
  { folders }: HostPlan,
  storage: Storage,
  answers: Sections,
): readonly DataFolder[] {
  return folders.map(({ path, isWritten }, index) => {
    const volume = readVolume(storage, answers, `:${index}`);
    // Every volume has a lost+found that only root may read, and a link has all permissions even if it leads nowhere.
    const denied = readDenied(answers, `:${index}`).filter(
      (entry) => !entry.path.endsWith('/lost+found') && entry.mode !== '777',
    );
    return { path, denied, volume: volume?.readOnly && !isWritten ? null : volume };
  });
}

function readCertificates(
  plan: HostPlan,
  answers: Sections,
  host: { readonly login: string },
): readonly CertificateUse[] {
  const found = plan.certificates.flatMap((path, index) => {
    const certificate = readCertificate(linesOf(answers, `certificate:${index}`).join('\n'));
    return certificate === null ? [] : [{ path, certificate }];
  });
  // The settings do not say which certificate is served, so a name is missed only if none has it.
  const lacking = plan.tlsNames.filter(
    (name) => !found.some(({ certificate }) => coversName(certificate, name)),
  );
  const served = found.find(({ certificate }) => !new X509Certificate(certificate.pem).ca);
  return found.map((one) => ({
    certificate: one.certificate,
    title: `The certificate ${one.path}`,
    names: one === served ? lacking : [],
    command: formatCertificateCommand(host, one.path),
  }));
}

function readUnrunnable(
  { program: path }: HostPlan,
  answers: Sections,
  host: { readonly login: string },
): Unrunnable | undefined {
  const [failure] = linesOf(answers, 'program');
  if (path === undefined || failure === undefined) return undefined;
  return { path, failure, command: formatCommand(host, 'sudo', 'namei', '-l', path) };
}
