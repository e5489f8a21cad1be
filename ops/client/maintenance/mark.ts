// The mark of maintenance: who works on a node, why, and until when. Pure functions.
import { visibleText } from '../../../cluster/contract/functions.ts';

export const markPath = '/etc/engram/maintenance.json';

/** The process that is working under a mark. */
export type Holder = {
  /** Processes with the same value can see each other. */
  readonly machine: string;
  readonly pid: number;
  /** Tells the process from a later one with the same pid. */
  readonly started: string;
  /** The reason that its work would give, which differs from that of a mark that a person has set. */
  readonly work: string;
  /** Its work leaves a state that needs the mark even if the process is gone. */
  readonly keepsMarks?: boolean;
};

/** The procedures whose marks another procedure may take over. */
const workKinds = ['upgrade', 'rollback', 'restore'] as const;

export type WorkKind = (typeof workKinds)[number];

export type Mark = {
  readonly who: string;
  /** Identifies the mark, because colleagues may share an account. */
  readonly why: string;
  /** ISO 8601. */
  readonly until: string;
  /** All that were marked together, which a stopped cluster cannot list. */
  readonly nodes: readonly string[];
  /** A procedure has set it, and removes it when its work ends. Absent: it stays until a person ends it. */
  readonly automatic?: true;
  /** The procedure that it is for, if another may take it over. */
  readonly kind?: WorkKind;
  /** Absent if no command is working under the mark. A command that was killed leaves it behind. */
  readonly holder?: Holder;
};

/** Null if the text is not a mark. */
export function parseMark(text: string): Mark | null {
  try {
    const { who, why, until, nodes = [], automatic, kind, holder } = JSON.parse(text.trim());
    const isValid =
      Array.isArray(nodes) && [who, why, until, ...nodes].every((one) => typeof one === 'string');
    if (!isValid || Number.isNaN(Date.parse(until))) return null;
    const work = readWorkKind(kind, why);
    return {
      who,
      why,
      until,
      nodes,
      ...(automatic === true && { automatic }),
      ...(work && { kind: work }),
      ...(isHolder(holder) && { holder }),
    };
  } catch {
    return null;
  }
}

/**
 * Returns the kind of work that a mark is for. A person's mark, and any of a release up to 0.4.0, has it only in its
 * reason, as in `upgrade to 0.2.0`.
 */
function readWorkKind(stored: unknown, why: string): WorkKind | undefined {
  return workKinds.find((kind) =>
    stored === undefined ? why.startsWith(`${kind} to `) : kind === stored,
  );
}

function isHolder(value: Partial<Holder> | null | undefined): value is Holder {
  const words = [value?.machine, value?.started, value?.work];
  return Number.isInteger(value?.pid) && words.every((one) => typeof one === 'string');
}

export function hasExpired({ until }: Mark, now: number): boolean {
  return Date.parse(until) <= now;
}

export function describeMark(node: string, { who, why, until }: Mark): string {
  return visibleText(`${node} by ${who} until ${until}: ${why}`);
}
