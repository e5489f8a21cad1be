// The codes of `doctor`. Pages and scripts decide by them, so a code is never renamed, and none is part of another.
import { docsUrl } from '../../cli/docs.ts';

/** In the order in which they are printed: causes before their effects. */
export const findingCodes = [
  'pod-absent',
  'pod-host-lost',
  'pod-unschedulable',
  'pod-image-unavailable',
  'pod-volume-unavailable',
  'pod-evicted',
  'pod-volume-full',
  'pod-oom-killed',
  'pod-crashing',
  'pod-policy-blocks',
  'host-unreachable',
  'service-missing',
  'service-masked',
  'program-not-executable',
  'release-damaged',
  'release-incompatible',
  // Before the data, because the configuration says where that is.
  'config-invalid',
  'data-volume-not-mounted',
  'data-directory-read-only',
  'disk-full',
  'inodes-exhausted',
  'data-directory-owner',
  'data-directory-mode',
  'data-of-another-node',
  'data-of-another-cluster',
  'log-damaged',
  'secret-file-unusable',
  'certificate-key-mismatch',
  'port-taken',
  'out-of-memory',
  'service-limited',
  'process-frozen',
  'clock-skew',
  'certificate-expired',
  'certificate-not-yet-valid',
  'certificate-wrong-name',
  'certificate-untrusted',
  'cluster-secret-differs',
  'config-differs',
  'restart-needed',
  'address-changed',
  'name-unresolved',
  'name-wrong-address',
  'listens-on-loopback',
  'route-missing',
  'packet-filter',
  'pod-gossip-dropped',
  'udp-blocked',
  'tcp-blocked',
  'service-crashing',
  'service-stopped',
  'node-starting',
  'foreign-answer',
  'node-not-answering',
  'pod-silent',
  'api-keys-differ',
  'operator-key-refused',
  'cluster-not-initialized',
  'node-not-joined',
  'read-only-forced',
  'disk-slow',
  'traffic-shaped',
  'mtu-differs',
  'majority-lost',
  'space-without-quorum',
  'node-missing',
  'rebalance-stuck',
  'replication-lag',
  'copies-missing',
  'copies-differ',
  'probe-key-refused',
  'probe-failing',
  'scrape-failing',
  'node-not-monitored',
  'prometheus-unreachable',
  'disk-filling-up',
  'certificate-expiring',
  'consolidation-stale',
  'drain-forgotten',
  'upgrade-unfinished',
  'release-differs',
  'service-disabled',
  'unit-not-reloaded',
] as const;

/** Planned work: worth knowing, but no problem. */
export const noticeCodes = [
  'node-drained',
  'node-removed',
  'upgrade-in-progress',
  'rebalance-in-progress',
] as const;

export type Code = (typeof findingCodes)[number] | (typeof noticeCodes)[number];

/** The section of the reference that says how to mend it. */
export function linkOf(code: Code): string {
  return `${docsUrl}/reference/doctor/#${code}`;
}

/** Effects that outlast their cause for some seconds: while a node starts, rejoins and catches up, or until a probe. */
export const passingCodes: readonly Code[] = [
  ...(['node-starting', 'node-not-answering', 'node-not-joined', 'node-missing'] as const),
  ...(['majority-lost', 'space-without-quorum', 'copies-missing', 'replication-lag'] as const),
  ...(['probe-failing', 'scrape-failing'] as const),
  // A node that ends during the examination has answered the operator, and not its peers.
  ...(['udp-blocked', 'tcp-blocked', 'pod-gossip-dropped'] as const),
  // Kubernetes takes up to a minute to notice that a host is lost.
  'pod-silent',
];
