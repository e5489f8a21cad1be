// Links a finding to the steps that fix it. A test compares this with the table of the page `fix-a-finding`.
import { readDetails } from '../../../host/index.ts';
import { docsUrl } from '../../cli/docs.ts';
import type { Code } from './codes.ts';
import type { Finding } from './findings/finding.ts';

const unknownCausePage = 'distributed-troubleshooting/unknown-cause';

/** A code, perhaps with a detail that calls for another remedy. */
type Case = Code | `${Code} ${string}`;

/**
 * By page and anchor. Scripts search the output for codes, so a page that is named after one code and also fixes
 * others is linked by an alias.
 */
const pages: Readonly<Record<string, Readonly<Record<string, readonly Case[]>>>> = {
  'cluster-management/unplanned-node-failure': {
    'start-the-service': ['service-stopped'],
    'start-it-at-every-boot': ['service-disabled'],
    'bring-the-host-back': ['host-unreachable'],
    'restart-the-node': [
      'node-not-answering',
      'process-frozen',
      'unit-not-reloaded',
      'restart-needed',
    ],
    'let-it-start': ['node-starting'],
    'fix-file-permissions': ['data-directory-owner', 'data-directory-mode'],
    'mount-the-volume': ['data-volume-not-mounted'],
  },
  'cluster-management/crash-loop': {
    'correct-the-directive': ['out-of-memory', 'service-limited', 'service-crashing directive'],
    'check-the-configuration': [
      'config-invalid',
      'config-differs',
      'listens-on-loopback',
      'node-not-joined',
      'address-changed',
    ],
    'see-who-restarts-it': ['service-crashing signal'],
    'reset-the-count': ['service-crashing warning'],
    'free-the-port': ['port-taken'],
    'return-to-the-clusters-release': [
      'release-damaged',
      'release-incompatible',
      'program-not-executable',
    ],
    'when-the-log-is-damaged': ['log-damaged', 'data-of-another-cluster'],
  },
  'runbooks/late-consolidation': {
    'correct-the-interval': ['config-differs consolidation.interval', 'consolidation-stale'],
  },
  'distributed-troubleshooting/fix-a-finding': {
    'find-out-whose-data-it-is': ['data-of-another-node'],
    'make-the-data-writable': ['data-directory-read-only'],
    'put-the-unit-back': ['service-masked', 'service-missing'],
    'wait-for-the-next-probe': ['probe-failing', 'scrape-failing'],
  },
  'runbooks/free-disk-space': {
    'free-up-space': ['disk-full', 'disk-filling-up', 'inodes-exhausted'],
  },
  'monitoring/high-latency': {
    'relieve-the-slow-node': ['disk-slow'],
  },
  'cluster-management/renew-certificates': {
    'issue-a-certificate': [
      'certificate-expired',
      'certificate-expiring',
      'certificate-not-yet-valid',
      'certificate-wrong-name',
      'certificate-untrusted',
      'certificate-key-mismatch',
    ],
  },
  'distributed-troubleshooting/node-cannot-join': {
    'copy-the-cluster-secret': ['cluster-secret-differs'],
    'let-the-node-read-its-secrets': ['secret-file-unusable'],
    'correct-the-names': ['name-unresolved', 'name-wrong-address'],
  },
  'partition-handling/detect-a-partition': {
    'open-the-firewall': ['packet-filter'],
    'call-the-network-team': ['udp-blocked', 'tcp-blocked', 'node-missing'],
    'remove-the-wrong-route': ['route-missing'],
    'reset-the-interface': ['traffic-shaped', 'mtu-differs'],
  },
  'distributed-troubleshooting/clock-skew': {
    'set-the-clock': ['clock-skew'],
  },
  'runbooks/late-copies': {
    'move-the-lagging-copies': ['replication-lag'],
  },
  'distributed-troubleshooting/copies-do-not-converge': {
    'synchronize-all-copies': ['copies-differ'],
  },
  'distributed-troubleshooting/rebalance-stuck': {
    'retry-the-moves': ['rebalance-stuck'],
  },
  'cluster-management/end-a-drain': {
    'end-the-drain': ['drain-forgotten'],
  },
  'rolling-upgrades/mixed-releases': {
    'finish-the-upgrade': ['upgrade-unfinished'],
  },
  'monitoring/monitoring-fails': {
    'give-the-probes-a-key': ['probe-key-refused'],
    'create-the-probes-memory': ['probe-failing 404'],
    'correct-the-probe': ['probe-failing refused'],
  },
  'cluster-management/fix-a-pod': {
    'fix-a-pod-that-stays-pending': ['pod-unschedulable'],
    'recover-from-a-lost-host': ['pod-host-lost'],
    'undo-the-template': ['pod-image-unavailable', 'pod-volume-unavailable'],
    'scale-back-up': ['pod-absent'],
    'replace-the-pod': ['pod-silent'],
    'raise-the-memory-limit': ['pod-oom-killed'],
    'read-the-log-of-the-pod': ['pod-crashing'],
    'grow-the-claim': ['pod-volume-full'],
    'allow-the-ports': ['pod-policy-blocks'],
    'open-the-pod-network': ['pod-gossip-dropped'],
  },
  'monitoring/node-not-serving': {
    'give-all-nodes-the-same-keys': ['api-keys-differ'],
  },
  'runbooks/too-few-copies': {
    'create-the-missing-copies': ['copies-missing'],
  },
  [unknownCausePage]: {
    '': ['cause-unknown', 'service-crashing'],
  },
};

const remedies = new Map(
  Object.entries(pages).flatMap(([page, sections]) =>
    Object.entries(sections).flatMap(([anchor, cases]) =>
      cases.map((one) => [one, { page, anchor }] as const),
    ),
  ),
);

function findRemedy(found: Finding) {
  return remedies.get(`${found.code} ${chooseCase(found)}`) ?? remedies.get(found.code);
}

/** The page for unknown causes teaches a method, and is no fix. */
export function hasTestedFix(found: Finding): boolean {
  const page = findRemedy(found)?.page;
  return page !== undefined && page !== unknownCausePage;
}

/** Undefined for a notice, and where only a person can decide. */
export function linkRemedy(found: Finding): string | undefined {
  const { node, severity } = found;
  const remedy = findRemedy(found);
  if (remedy === undefined || severity === 'notice') return undefined;
  const url = new URL(`${docsUrl}/operations/${remedy.page}/`);
  url.hash = remedy.anchor;
  // A whole page finds its nodes by itself.
  if (node !== null && remedy.anchor !== '') url.searchParams.set('NODE', node);
  const { alerts = [] } = readDetails(found);
  if (alerts.length > 0) url.searchParams.set('ALERT', alerts.join());
  return url.href;
}

/** Returns the word that may follow the code in a case. */
function chooseCase(found: Finding): string {
  const { object, severity } = found;
  if (object) return object.kind === 'key' ? object.name : object.kind;
  const { status } = readDetails(found);
  if (status === 404) return '404';
  return status && status < 500 ? 'refused' : severity;
}
