// The codes of `doctor`. Pages and scripts decide by them, so a code is never renamed, and none is part of another.
import { type StartErrorName, startErrors } from '../../../cluster/contract/functions.ts';
import { type HostCode, type HostMeaning, hostMeanings } from '../../../host/index.ts';
import { docsUrl } from '../../cli/docs.ts';

/** What follows from a code. The severity does not: it depends on whether the node still serves. */
type Meaning = HostMeaning & {
  /** Planned work: worth knowing, but no problem. */
  readonly notice?: true;
  /**
   * It may end by itself, some seconds after:
   * - `restart`: a node has restarted, and has yet to rejoin, catch up or be probed.
   * - `outage`: several have. A planned restart never causes it.
   * - `look`: a node ended during the look, so it answered the operator and not its peers.
   * - `failed-start`: a start was refused for a reason that is gone.
   */
  readonly passesAfter?: 'restart' | 'outage' | 'look' | 'failed-start';
  /** The copies are examined last, so they can show that a node has stopped since it answered. */
  readonly unseenStop?: 'suggests' | 'fits';
  /** The errors of the node's program that mean it. */
  readonly errors?: readonly StartErrorName[];
};

/** In the order in which they are printed: causes before their effects. The codes of any service inherit their meaning. */
const table = {
  'cluster-unexpected': {},
  'split-brain': {},
  'cluster-ids-differ': {},
  'histories-differ': {},
  'disks-damaged': {},
  'pod-absent': { explainsCrash: true },
  'pod-host-lost': { explainsCrash: true },
  'pod-unschedulable': { explainsCrash: true },
  'pod-image-unavailable': { explainsCrash: true },
  'pod-volume-unavailable': { explainsCrash: true },
  'pod-evicted': { explainsCrash: true },
  'pod-volume-full': { explainsCrash: true, errors: ['diskFull'] },
  'pod-oom-killed': { explainsCrash: true },
  'pod-crashing': { explainsCrash: true },
  'pod-policy-blocks': { explainsCrash: true },
  'host-unreachable': { explainsCrash: true },
  'service-missing': {},
  'service-masked': {},
  'program-not-executable': {},
  'release-damaged': { explainsCrash: true },
  'release-incompatible': { explainsCrash: true, errors: ['releaseIncompatible'] },
  // Before the data, because the configuration says where that is.
  'config-invalid': { explainsCrash: true },
  'data-volume-not-mounted': {},
  'data-directory-read-only': {},
  'disk-full': {},
  'inodes-exhausted': {},
  'data-directory-owner': {},
  'data-directory-mode': {},
  'data-of-another-node': { explainsCrash: true },
  'data-of-another-cluster': { explainsCrash: true },
  'log-damaged': {
    explainsCrash: true,
    errors: ['logDamaged', 'checkpointDamaged', 'identityDamaged'],
  },
  'secret-file-unusable': { explainsCrash: true, errors: ['secretUnreadable', 'secretTooShort'] },
  'certificate-key-mismatch': { explainsCrash: true, errors: ['certificateUnusable'] },
  'port-taken': {},
  'out-of-memory': {},
  'service-limited': {},
  'process-frozen': {},
  'clock-skew': {},
  'certificate-expired': { errors: ['certificateExpired'] },
  'certificate-not-yet-valid': { errors: ['certificateNotYetValid'] },
  'certificate-wrong-name': {},
  'certificate-untrusted': {},
  'cluster-secret-differs': {},
  'config-differs': { explainsLostPackets: true },
  'restart-needed': { isVague: true },
  'address-changed': {},
  'name-unresolved': {},
  'name-wrong-address': {},
  'listens-on-loopback': {},
  'route-missing': {},
  'packet-filter': {},
  'pod-gossip-dropped': { passesAfter: 'look' },
  'udp-blocked': { passesAfter: 'look' },
  'tcp-blocked': { passesAfter: 'look' },
  'service-crashing': { passesAfter: 'failed-start' },
  // While a host boots, the start waits for its turn.
  'start-blocked': { passesAfter: 'restart' },
  'service-stopped': {},
  'node-starting': { passesAfter: 'restart' },
  'foreign-answer': {},
  'node-not-answering': { passesAfter: 'restart' },
  // Kubernetes takes up to a minute to notice that a host is lost.
  'pod-silent': { passesAfter: 'restart' },
  'api-keys-differ': {},
  'operator-key-refused': {},
  'cluster-not-initialized': {},
  'node-not-joined': { isVague: true, passesAfter: 'restart' },
  'read-only-forced': {},
  'disk-slow': {},
  'traffic-shaped': {},
  'mtu-differs': {},
  // After the causes on other nodes, whose return may make the rebuild safe.
  'rebuild-unsafe': {},
  // After the causes on other nodes, and before the effects of the work.
  'under-maintenance': {},
  'majority-lost': { passesAfter: 'outage' },
  'space-without-quorum': { passesAfter: 'outage' },
  'node-missing': { isVague: true, passesAfter: 'restart' },
  'rebalance-stuck': {},
  'replication-lag': { passesAfter: 'restart', unseenStop: 'fits' },
  'copies-missing': { passesAfter: 'restart', unseenStop: 'suggests' },
  'copies-differ': {},
  'single-copy': {},
  'probe-key-refused': {},
  'probe-failing': { passesAfter: 'restart' },
  'scrape-failing': { passesAfter: 'restart' },
  'node-not-monitored': {},
  'prometheus-unreachable': {},
  'disk-filling-up': {},
  'certificate-expiring': {},
  'consolidation-stale': {},
  'drain-forgotten': {},
  'upgrade-unfinished': {},
  'release-differs': {},
  'service-disabled': {},
  'unit-not-reloaded': {},
  'cause-unknown': {},
  'node-drained': { notice: true },
  'node-removed': { notice: true },
  'upgrade-in-progress': { notice: true },
  'rebalance-in-progress': { notice: true },
} as const satisfies Record<string, Meaning> & Record<HostCode, Meaning>;

export type Code = keyof typeof table;

const inherited: Readonly<Partial<Record<Code, HostMeaning>>> = hostMeanings;

export const codes = Object.keys(table) as readonly Code[];
export const meanings = Object.fromEntries(
  codes.map((code) => [code, { ...inherited[code], ...table[code] }]),
) as Readonly<Record<Code, Meaning>>;
export const findingCodes: readonly Code[] = codes.filter((code) => !meanings[code].notice);

export function matchesError(code: Code, error: string): boolean {
  return (meanings[code].errors ?? []).some((name) => startErrors[name].pattern.test(error));
}

/** The section of the reference that explains it. */
export function linkOf(code: Code): string {
  return `${docsUrl}/reference/doctor/#${code}`;
}
