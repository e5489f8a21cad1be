// The rules for the findings of `runbook-doctor`, which knows nothing about its service. The functions are pure.
import {
  type CertificateUse,
  checkCertificate,
  checkRevocationList,
  type RevocationList,
} from './certificates.ts';
import { checkClocks } from './clocks.ts';
import { hostMeanings } from './codes.ts';
import { diagnoseHosts } from './diagnose.ts';
import { createFinding, type Finding, isCritical, sortFindings } from './finding.ts';
import { formatCommand, formatList, formatLogCommand } from './format.ts';
import { listGroups } from './groups.ts';
import type { Pair } from './links.ts';
import { checkNames } from './names.ts';
import { checkPorts } from './ports.ts';
import { checkFolder, type DataFolder } from './storage.ts';
import { checkTraffic } from './traffic.ts';
import { checkUnit, reportUnrunnable, type Unrunnable } from './unit.ts';
import type { HostView } from './view.ts';

export type ServiceView = HostView & {
  /** Whether a health check has decided that it responds. */
  readonly hasProfile: boolean;
  readonly folders: readonly DataFolder[];
  readonly certificates: readonly CertificateUse[];
  readonly revocationLists: readonly RevocationList[];
  readonly unrunnable: Unrunnable | undefined;
};

const unknownFolder: DataFolder = { path: null, volume: null, denied: [] };

/** Returns the likeliest cause first. */
export function diagnoseAnyService(hosts: readonly ServiceView[], now: number): readonly Finding[] {
  const codes = Object.keys(hostMeanings);
  const local = [...hosts.flatMap((host) => checkHost(host, hosts, now)), ...checkClocks(hosts)];
  const found = diagnoseHosts(hosts, sortFindings(local, codes), {
    meanings: hostMeanings,
    checkTraffic: (deaf) => checkTraffic(hosts, { isExcused: ({ id }) => deaf.has(id), showProbe }),
    reportSilence: (host, causes) => {
      const isAffected = causes.some((one) => isCritical(one) && one.affects.includes(host.id));
      return host.responds || isAffected ? [] : [reportSilence(host)];
    },
  });
  return sortFindings(found, codes);
}

function checkHost(host: ServiceView, hosts: readonly HostView[], now: number): readonly Finding[] {
  const folders = host.folders.length > 0 ? host.folders : [unknownFolder];
  const ofFolders = folders.flatMap((folder) => checkFolder(host, folder));
  return [
    ...(host.unrunnable ? [reportUnrunnable(host, host.unrunnable)] : []),
    // Folders on one volume have the same findings about it.
    ...listGroups(ofFolders, ({ code, command }) => `${code} ${command}`).map(([first]) => first),
    ...host.certificates.flatMap((use) => checkCertificate(host, use, now)),
    ...host.revocationLists.flatMap((list) => checkRevocationList(host, list, now)),
    ...checkPorts(host),
    ...checkNames(host, hosts),
    // Nobody has said what the service needs, and systemd's default for open files is low.
    ...checkUnit(host).filter((one) => one.code !== 'service-limited' || one.severity !== 'notice'),
  ];
}

function showProbe({ from, link }: Pair): string {
  return formatCommand(
    from,
    'timeout',
    5,
    'bash',
    '-c',
    `: </dev/tcp/${link.address}/${link.port}`,
  );
}

/** This is the last resort, so that a service that does not respond always has a finding. */
function reportSilence(host: ServiceView): Finding {
  return createFinding('node-not-answering', 'critical', host, {
    evidence: [describeSilence(host)],
    command: formatLogCommand(host, host.traits.unit),
  });
}

function describeSilence({ service, hasProfile, network, ports }: ServiceView): string {
  if (service?.state !== 'running') return 'The service is not running';
  if (hasProfile) return 'Its process is running, but it has failed its health check';
  const wanted = formatList(ports.map(({ port }) => String(port)));
  if (wanted === '' || network?.listeners.some(({ isOwn }) => isOwn))
    return 'systemd is still starting or stopping it';
  return `Its process is running, but it does not listen on TCP ${wanted}`;
}
