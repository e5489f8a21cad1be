// Findings about the data directory and its volume.
import { fewestInodes, isFull, shortShare } from '../../../../host/index.ts';
import { matchesError } from '../codes.ts';
import type { Data, Facts, NodeFacts, Volume } from '../facts.ts';
import { type Finding, finding, on, showLog, size } from './finding.ts';
import { currentFailure, isSettling } from './situation.ts';

/** A sync that is both this slow and `slowerThanOthers` times slower than on other nodes. */
const slowSyncMs = 250;
const slowerThanOthers = 5;

export function dataFindings(facts: Facts): readonly Finding[] {
  return facts.nodes.flatMap((node) => {
    const { data = null, volume = null } = node.host ?? {};
    const mounting = mount(node, volume);
    return [
      ...mounting,
      ...(volume === null ? [] : room(node, volume)),
      // On a read-only or missing volume, nobody has access.
      ...(data === null || mounting.length > 0 ? [] : access(node, data)),
      ...content(node, data),
      ...speed(node, facts),
    ];
  });
}

function mount(node: NodeFacts, volume: Volume | null): readonly Finding[] {
  if (volume?.unmounted) {
    return [
      finding('data-volume-not-mounted', 'critical', node, {
        evidence: [`/etc/fstab has a volume for ${volume.unmounted}, but nothing is mounted there`],
        command: on(node, 'findmnt', '--fstab', volume.unmounted),
      }),
    ];
  }
  if (volume?.readOnly) {
    return [
      finding('data-directory-read-only', 'critical', node, {
        evidence: [`${volume.mountPoint} is mounted read-only`],
        command: on(node, 'findmnt', volume.mountPoint),
      }),
    ];
  }
  if (!matchesError('data-directory-read-only', currentFailure(node)?.error ?? '')) return [];
  return [
    finding('data-directory-read-only', 'critical', node, {
      evidence: [
        `The volume is writable, but the unit does not let the service write ${node.host?.data ? `to ${node.host.data.path}` : 'there'}`,
      ],
      command: on(node, 'systemctl', 'show', 'engram', '-p', 'StateDirectory,ReadWritePaths'),
    }),
  ];
}

function room(node: NodeFacts, volume: Volume): readonly Finding[] {
  const { mountPoint, bytes, inodes, largest, mostFiles, held } = volume;
  const found: Finding[] = [];
  if (bytes.free < bytes.size * shortShare) {
    const evidence = [
      `${size(bytes.free)} of ${size(bytes.size)} are free on ${mountPoint}`,
      ...held.map((f) => `${size(f.amount)} in ${f.path}, deleted but held open by ${f.process}`),
      ...largest.map(({ path, amount }) => `${size(amount)} in ${path}`),
    ];
    const details = { evidence, command: on(node, 'sudo', 'df', '-h', mountPoint) };
    found.push(
      isFull(bytes)
        ? finding('disk-full', 'critical', node, details)
        : finding('disk-filling-up', 'warning', node, details),
    );
  }
  // File systems without a fixed number of inodes report 0 of 0.
  if (inodes.size > 0 && inodes.free < Math.max(fewestInodes, inodes.size * 0.02)) {
    const evidence = [
      `${inodes.free} of ${inodes.size} inodes are free on ${mountPoint}`,
      ...mostFiles.map(({ path, amount }) => `${amount} files in ${path}`),
    ];
    const command = on(node, 'sudo', 'df', '-i', mountPoint);
    const severity = inodes.free < fewestInodes ? 'critical' : 'warning';
    found.push(finding('inodes-exhausted', severity, node, { evidence, command }));
  }
  return found;
}

function access(node: NodeFacts, { path, denied }: Data): readonly Finding[] {
  const user = node.host?.service.user;
  // A directory above belongs to whoever it belongs to; only its mode can be wrong.
  const foreign = denied.filter((entry) => entry.owner !== user && entry.path.startsWith(path));
  const entries = foreign.length > 0 ? foreign : denied;
  const [first] = entries;
  if (first === undefined) return [];
  return [
    finding(foreign.length > 0 ? 'data-directory-owner' : 'data-directory-mode', 'critical', node, {
      evidence: entries
        .slice(0, 3)
        .map((e) => `${user} cannot use ${e.path}: owner ${e.owner}, mode ${e.mode}`),
      command: on(node, 'sudo', 'namei', '-l', first.path),
    }),
  ];
}

function content(node: NodeFacts, data: Data | null): readonly Finding[] {
  const own = node.host?.configuration?.settings?.id ?? null;
  if (data?.node && own !== null && data.node !== own) {
    return [
      finding('data-of-another-node', node.api.health === null ? 'critical' : 'warning', node, {
        evidence: [
          `${data.path} holds the data of ${data.node}, and the configuration says ${own}`,
        ],
        command: on(node, 'sudo', 'engram', 'data'),
      }),
    ];
  }
  const error = currentFailure(node)?.error ?? '';
  if (!matchesError('log-damaged', error) || /EACCES|EPERM|EMFILE/.test(error)) return [];
  return [finding('log-damaged', 'critical', node, { evidence: [error], command: showLog(node) })];
}

function speed(node: NodeFacts, facts: Facts): readonly Finding[] {
  if (isSettling(node, facts)) return [];
  const own = node.api.syncMs;
  const others = facts.nodes.flatMap((other) => (other === node ? [] : (other.api.syncMs ?? [])));
  const best = Math.min(...others);
  if (own === null || own < slowSyncMs || own < best * slowerThanOthers) return [];
  return [
    finding('disk-slow', 'warning', node, {
      evidence: [
        `A write to its log takes ${Math.round(own)} ms, and ${Math.round(best)} ms on the fastest node`,
      ],
      command: on(node, 'vmstat', 1, 5),
    }),
  ];
}
