// A finding: one cause, the host on which to fix it, and its evidence.
import type { HostCode } from './codes.ts';

/** A finding is `critical` if a host or the fleet does not serve as it should, and a `warning` if it still does. A `notice` is planned work, or a difference without a symptom. */
export type Severity = 'critical' | 'warning' | 'notice';

/** The one thing that is meant. Teams accept notices by its name, so that must not contain counters or times. */
type FindingObject = {
  readonly kind:
    | 'rule'
    | 'route'
    | 'neighbour'
    | 'qdisc'
    | 'class'
    | 'mtu'
    | 'limit'
    | 'directive'
    | 'signal'
    | 'key'
    | 'name'
    | 'file';
  readonly name: string;
};

/** What other code needs to know of a finding, so that it never has to read the evidence. */
type Details = {
  /** The error of the service that the evidence quotes. */
  readonly error?: string | undefined;
  /** The line of the evidence that only quotes the last error. */
  readonly errorLine?: string | undefined;
  /** The HTTP status that a probe gets; 0 if it gets no answer. */
  readonly status?: number | undefined;
  /** The hosts that a finding about the whole fleet is due to. */
  readonly hosts?: readonly string[];
  /** The alerts that fire. */
  readonly alerts?: readonly string[];
};

/** A symbol survives the copy of a finding and is left out of its JSON, whose fields are public. */
const detailsKey = Symbol('details');

/** A service may add codes of its own. */
export type Finding<Code extends string = HostCode> = {
  readonly code: Code;
  readonly severity: Severity;
  /** The host on which to fix it; null for the whole fleet. */
  readonly node: string | null;
  readonly object?: FindingObject;
  /** The smallest edit that should end it. Rows of pages match its wording. */
  readonly suggestion?: string;
  /** Other hosts whose trouble it explains. */
  readonly affects: readonly string[];
  readonly evidence: readonly string[];
  /** A plain command that shows the same. */
  readonly command: string;
  readonly [detailsKey]?: Details;
};

type Content = {
  /** Undefined lines are left out. */
  readonly evidence: readonly (string | undefined)[];
  readonly command: string;
  readonly object?: FindingObject | undefined;
  readonly suggestion?: string | undefined;
  readonly affects?: readonly string[];
  readonly details?: Details;
};

export function createFinding<Code extends string>(
  code: Code,
  severity: Severity,
  host: { readonly id: string } | null,
  { evidence, command, object, suggestion, affects = [], details }: Content,
): Finding<Code> {
  return {
    code,
    severity,
    node: host?.id ?? null,
    ...(object && { object }),
    ...(suggestion && { suggestion }),
    affects,
    evidence: evidence.filter((line) => line !== undefined),
    command,
    ...(details && { [detailsKey]: details }),
  };
}

export function readDetails(finding: Finding<string>): Details {
  return finding[detailsKey] ?? {};
}

/** Ends the evidence with a line that quotes the last error, in place of an earlier one. Without a line, it has none. */
export function setErrorLine<Code extends string>(
  finding: Finding<Code>,
  errorLine: string | undefined,
): Finding<Code> {
  const details = readDetails(finding);
  const others = finding.evidence.filter((line) => line !== details.errorLine);
  const evidence = errorLine === undefined ? others : [...others, errorLine];
  return { ...finding, evidence, [detailsKey]: { ...details, errorLine } };
}

export function isCritical({ severity }: Finding<string>): boolean {
  return severity === 'critical';
}

/** Returns the hosts that have a critical finding. */
export function listCriticalHosts(findings: readonly Finding<string>[]): ReadonlySet<string> {
  return new Set(findings.filter(isCritical).flatMap(({ node }) => node ?? []));
}

const severities: readonly Severity[] = ['critical', 'warning', 'notice'];

/** Puts the likeliest cause first. `codes` has causes before their effects. */
export function sortFindings<Code extends string>(
  findings: readonly Finding<Code>[],
  codes: readonly string[],
): readonly Finding<Code>[] {
  return findings.toSorted(
    (a, b) =>
      severities.indexOf(a.severity) - severities.indexOf(b.severity) ||
      codes.indexOf(a.code) - codes.indexOf(b.code),
  );
}
