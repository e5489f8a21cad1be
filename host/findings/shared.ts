// Finds the findings that are one cause on several hosts.
import { groupBy } from '../model/change.ts';
import type { Finding } from './finding.ts';

/** Findings are one cause if they differ only in their host and in figures. A suggestion is for one host alone. */
export function groupShared<Found extends Finding<string>>(
  findings: readonly Found[],
): readonly (readonly [Found, ...Found[]])[] {
  const groups = groupBy(findings, (finding) => {
    const { code, severity, node, object, suggestion, evidence } = finding;
    if (node === null || suggestion !== undefined) return String(findings.indexOf(finding));
    const general = evidence.map((line) => line.replaceAll(node, '').replace(/\d+/g, ''));
    return JSON.stringify([code, severity, object, general]);
  });
  return [...groups.values()];
}
