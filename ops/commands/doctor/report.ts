// What `doctor` prints: the same report as text and as JSON. Pure functions.
import { visibleText } from '../../../cluster/contract/functions.ts';
import { dim, green, red, yellow } from '../../cli/output.ts';
import { linkOf } from './codes.ts';
import type { Facts, Unchecked } from './facts.ts';
import { type Finding, isDifference, list } from './findings/finding.ts';
import { linkRemedy } from './remedies.ts';

/** `link` explains the code, and `remedy` opens the steps that fix it. */
type Linked = Finding & { readonly link: string; readonly remedy?: string | undefined };

export type DoctorReport = {
  readonly ok: boolean;
  readonly nodes: readonly string[];
  readonly findings: readonly Linked[];
  readonly notices: readonly Linked[];
  /** How many notices are left out because the team has accepted them. Absent: none. */
  readonly accepted?: number;
  readonly not_checked: readonly Unchecked[];
  /** Nodes with findings that `--node` has left out. */
  readonly elsewhere: readonly string[];
};

/** With `only`, what concerns that node or the whole cluster. */
export function reportOf(facts: Facts, all: readonly Finding[], only?: string): DoctorReport {
  const concerns = ({ node, affects = [] }: { node: string | null; affects?: readonly string[] }) =>
    only === undefined || node === null || node === only || affects.includes(only);
  const shown = putMarkFirst(all, only)
    .filter(concerns)
    .map((one) => ({ ...one, link: linkOf(one.code), remedy: linkRemedy(one) }));
  const findings = shown.filter(({ severity }) => severity !== 'notice');
  const hidden = all.filter((one) => !concerns(one) && one.severity !== 'notice');
  return {
    ok: findings.length === 0,
    nodes: only === undefined ? facts.nodes.map(({ id }) => id) : [only],
    findings,
    notices: shown.filter(({ severity }) => severity === 'notice'),
    not_checked: facts.unchecked.filter(concerns),
    elsewhere: [...new Set(hidden.flatMap(({ node }) => node ?? []))],
  };
}

/** Who asks about one node is about to work on it, so its mark is a finding even if it is healthy. */
function putMarkFirst(all: readonly Finding[], only: string | undefined): readonly Finding[] {
  const mark = all.find(({ code, node }) => code === 'under-maintenance' && node === only);
  if (mark === undefined) return all;
  const severity = mark.severity === 'notice' ? 'warning' : mark.severity;
  return [{ ...mark, severity }, ...all.filter((one) => one !== mark)];
}

export function keepFirstFinding(report: DoctorReport): DoctorReport {
  return { ...report, findings: report.findings.slice(0, 1) };
}

/** Returns the text that `doctor` prints, with or without `--first`. */
export function printableReport(report: DoctorReport, isFirstOnly: boolean): string {
  const shown = isFirstOnly ? keepFirstFinding(report) : report;
  return reportText(shown, report.findings.length, isFirstOnly);
}

/** `total`: the number of findings, if the report has only the first. `isBrief`: differences are only counted. */
export function reportText(
  { nodes, findings, notices, accepted, not_checked, elsewhere }: DoctorReport,
  total = findings.length,
  isBrief = false,
): string {
  const all = total === 1 ? '1 finding' : `${total} findings`;
  const count = total > findings.length ? `The first of ${all}` : all;
  const subject = visibleText(list(nodes));
  const differences = notices.filter(isDifference);
  const planned = notices.filter((one) => !isDifference(one));
  const end = [
    ...(isBrief && differences.length > 0
      ? [`Notices: ${differences.length} (run without --first to see them)`]
      : []),
    ...(accepted ? [`Accepted notices: ${accepted}`] : []),
    ...uncheckedLines(not_checked),
    ...(elsewhere.length === 0
      ? []
      : [`Run without --node to see the findings on ${visibleText(list(elsewhere))}`]),
    findings.length === 0 ? green(`No problem found on ${subject}`) : `${count} on ${subject}`,
  ];
  return [
    ...[...findings, ...planned].map(block),
    ...(isBrief ? [] : differences.map(describeDifference)),
    end.join('\n'),
  ].join('\n\n');
}

const paints = { critical: red, warning: yellow, notice: dim } as const;

/** Rows search the output for codes, so this has neither the code's hyphens nor its link. */
function describeDifference({ code, node, object, evidence, command }: Finding): string {
  const head = `Notice (${code.replaceAll('-', ' ')})  ${visibleText(node ?? 'cluster')}${describeObject(object)}`;
  const lines = [...evidence, `See: ${command}`];
  return [dim(head), ...lines.map((line) => `  ${visibleText(line)}`)].join('\n');
}

function describeObject(object: Finding['object']): string {
  return object ? `  ${object.kind} ${visibleText(object.name)}` : '';
}

function block({
  code,
  severity,
  node,
  object,
  suggestion,
  evidence,
  command,
  link,
  remedy,
}: Linked): string {
  const lines = [
    // Evidence quotes logs, which must not pass for a suggestion.
    ...evidence.map((line) => line.replaceAll('Suggestion', 'suggestion')),
    ...(suggestion ? [`Suggestion for ${node}: ${suggestion}`] : []),
    `See: ${command}`,
    `${severity === 'notice' ? 'More' : 'Fix'}: ${remedy ?? link}`,
  ];
  const head = `${paints[severity](code)}  ${visibleText(node ?? 'cluster')}  ${severity}${describeObject(object)}`;
  return [head, ...lines.map((line) => `  ${visibleText(line)}`)].join('\n');
}

/** One line for what has the same reason on several nodes. */
function uncheckedLines(unchecked: readonly Unchecked[]): readonly string[] {
  const groups = new Map<string, readonly Unchecked[]>();
  for (const one of unchecked) {
    const key = `${one.what}\n${one.why}`;
    groups.set(key, [...(groups.get(key) ?? []), one]);
  }
  return [...groups.values()].map((group) => {
    const nodes = group.flatMap(({ node }) => node ?? []);
    const where = nodes.length === 0 ? '' : ` of ${list(nodes)}`;
    return visibleText(`Not checked: ${group[0]?.what}${where} (${group[0]?.why})`);
  });
}
