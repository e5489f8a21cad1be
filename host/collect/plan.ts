// Decides what to look at on a host, and turns that into commands. The functions are pure.
import { isBelow } from '../compare/context.ts';
import type { ServicePort } from '../findings/view.ts';
import { quoteWords } from '../model/change.ts';
import type { Host } from '../model/host.ts';
import { fromBytes, listFacts, readProperty } from '../model/snapshot.ts';
import type { Commands } from '../shell/script.ts';
import { listNameCommands, listRouteCommands, writeVolumeCommand } from './commands.ts';
import {
  chooseAddress,
  listAliases,
  listKnownPorts,
  listPeerNames,
  listPeers,
  listSockets,
  listTlsNames,
  listValidStates,
} from './plan-network.ts';
import type { Peer } from './read-network.ts';

type Folder = {
  readonly path: string;
  /** A profile or the unit says that it holds the service's data. Otherwise the settings only name it. */
  readonly isDeclared: boolean;
  /** The service is known to write there. It may only read another folder. */
  readonly isWritten: boolean;
};

export type HostPlan = {
  readonly unit: string;
  readonly host: string;
  readonly user: string;
  readonly program: string | undefined;
  /** The service has a health check. */
  readonly hasProfile: boolean;
  /** It has passed that check, or else it is active and listens. */
  readonly responds: boolean;
  readonly folders: readonly Folder[];
  readonly certificates: readonly string[];
  readonly tlsNames: readonly string[];
  readonly ports: readonly ServicePort[];
  readonly address: string | undefined;
  readonly aliases: readonly string[];
  readonly peerNames: readonly string[];
  /** The ports of the other hosts, and its own. */
  readonly peers: readonly Peer[];
};

/** Each folder and each certificate costs some processes on the host. */
const mostFolders = 8;
const mostCertificates = 20;

export function planHost(unit: string, host: Host, hosts: readonly Host[]): HostPlan {
  const { now, isHealthy } = host;
  const hasProfile = host.healthCheck !== undefined;
  const user = readProperty(now, 'User') || 'root';
  const known = listKnownPorts(hosts);
  const open = known.filter(({ port }) => listSockets(now).some((one) => one.port === port));
  // A service that has no port anywhere is not expected to listen.
  const responds = isHealthy && (hasProfile || open.length > 0 || known.length === 0);
  return {
    unit,
    host: host.host,
    user,
    program: /path=(\/\S+)/.exec(fromBytes(readProperty(now, 'ExecStart')))?.[1],
    hasProfile,
    responds,
    folders: listFolders(host, hosts, user).slice(0, mostFolders),
    certificates: listCertificates(host).slice(0, mostCertificates),
    tlsNames: listTlsNames(host, hosts),
    // A service that responds does not need the ports that it once had.
    ports: responds ? open : known,
    address: chooseAddress(host, hosts),
    aliases: listAliases(host),
    peerNames: listPeerNames(host, hosts),
    peers: listPeers(hosts),
  };
}

function listFolders(host: Host, hosts: readonly Host[], user: string): readonly Folder[] {
  const { now } = host;
  const states = hosts.flatMap(listValidStates);
  const listEntries = (path: string) => states.flatMap(({ files }) => files.get(path) ?? []);
  // The snapshot has the target of a link as well.
  const isLink = (path: string) => now.files.get(path)?.type === 'l';
  const declared = listFacts(now, 'data').filter((path) => !isLink(path));
  if (declared.length > 0)
    return declared.map((path) => ({ path: fromBytes(path), isDeclared: true, isWritten: true }));
  const named = listFacts(now, 'uses')
    .filter((path) => /^\/(var\/lib|srv)\/./.test(path) && !isLink(path))
    .filter((path) => listEntries(path).some(({ type }) => type === 'd'));
  return named
    .filter((path) => !named.some((inner) => inner !== path && isBelow(inner, path)))
    .map((path) => ({
      path: fromBytes(path),
      isDeclared: false,
      isWritten: path.startsWith('/var/lib/') || listEntries(path).some((one) => one.user === user),
    }));
}

/** Leaves out the system's bundle of authorities, in which some have always expired. */
function listCertificates({ now }: Host): readonly string[] {
  return listFacts(now, 'uses')
    .filter((path) => /\.(pem|crt|cer|cert|crl)$/.test(path) && now.files.get(path)?.type === 'f')
    .filter((path) => !/ca-certificates\.crt$|ca-bundle[^/]*$|^\/etc\/ssl\/cert\.pem$/.test(path))
    .map(fromBytes);
}

export function listCommands(plan: HostPlan, { storage }: Host): Commands {
  const { program, folders, certificates, peers } = plan;
  const hasOthers = peers.some(({ id }) => id !== plan.host);
  const commands: Record<string, string> = {
    ...listNameCommands(plan.peerNames),
    ...(hasOthers && listRouteCommands(peers.map(({ address }) => address))),
  };
  if (program !== undefined) commands['program'] = quoteWords('print_unrunnable', program);
  for (const [index, folder] of folders.entries()) {
    commands[`volume:${index}`] = writeVolumeCommand(folder.path, storage);
    const check = chooseAccessCheck(folder, plan);
    if (check !== undefined) commands[`access:${index}`] = quoteWords(check, folder.path);
  }
  for (const [index, path] of certificates.entries())
    commands[`certificate:${index}`] = quoteWords('print_certificates', path);
  return commands;
}

/** A service that responds does not need the files that it cannot use, nor a folder that its settings only name. */
function chooseAccessCheck(folder: Folder, { responds }: HostPlan): string | undefined {
  // systemd opens the folders of a dynamic user only inside the service.
  if (!folder.isWritten || isBelow(folder.path, '/var/lib/private')) return undefined;
  if (!responds) return 'print_denied';
  return folder.isDeclared ? 'print_closed' : undefined;
}
