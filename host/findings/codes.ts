// The codes of the findings that any service can have. Pages and scripts decide by them, so a code is never renamed, and
// none is part of another.

/** What follows from a code. The severity does not: it depends on whether the service still responds. */
export type HostMeaning = {
  /** If critical, it replaces `service-crashing` on its host. */
  readonly explainsCrash?: true;
  /** If critical, its host gets no packets whatever the network does. */
  readonly explainsLostPackets?: true;
  /** It says what is wrong but not why, so the last error of the log is added. */
  readonly isVague?: true;
};

/** In the order in which they are printed: causes before their effects. */
const table = {
  'service-missing': { explainsCrash: true },
  'service-masked': { explainsCrash: true },
  'program-not-executable': { explainsCrash: true },
  'data-volume-not-mounted': { explainsCrash: true },
  'data-directory-read-only': { explainsCrash: true },
  'disk-full': { explainsCrash: true },
  'inodes-exhausted': { explainsCrash: true },
  'data-directory-owner': { explainsCrash: true },
  'data-directory-mode': { explainsCrash: true },
  'port-taken': { explainsCrash: true, explainsLostPackets: true },
  'out-of-memory': { explainsCrash: true },
  'service-limited': { explainsCrash: true },
  'process-frozen': {},
  'clock-skew': {},
  'certificate-expired': {},
  'certificate-not-yet-valid': {},
  'certificate-wrong-name': {},
  'address-changed': { explainsLostPackets: true },
  'name-unresolved': { explainsCrash: true },
  'name-wrong-address': { explainsCrash: true, explainsLostPackets: true },
  'listens-on-loopback': { explainsLostPackets: true },
  'route-missing': {},
  'packet-filter': {},
  'udp-blocked': {},
  'tcp-blocked': {},
  'service-crashing': { isVague: true },
  'start-blocked': {},
  'service-stopped': {},
  'node-not-answering': { isVague: true },
  'traffic-shaped': {},
  'mtu-differs': {},
  'disk-filling-up': {},
  'certificate-expiring': {},
  'service-disabled': {},
  'unit-not-reloaded': {},
} as const satisfies Record<string, HostMeaning>;

export type HostCode = keyof typeof table;

export const hostMeanings: Readonly<Record<HostCode, HostMeaning>> = table;
