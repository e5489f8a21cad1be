// Puts the report and the evidence together, as text and as JSON. The first screen of an incident says what is wrong,
// shows the evidence, and ends with the conclusion. The functions are pure.
import { visibleText } from '../../../cluster/contract/functions.ts';
import {
  describeBestLead,
  formatEvidence,
  joinNames,
  listLeadsJson,
  quoteMark,
  screenLines,
} from '../../../host/index.ts';
import { dim } from '../../cli/output.ts';
import { meanings } from './codes.ts';
import { describeAbsent, describeAlert, describeClients } from './evidence/opening.ts';
import type { Examination } from './examine.ts';
import { list } from './findings/finding.ts';
import { hasTestedFix } from './remedies.ts';
import { type DoctorReport, keepFirstFinding, reportText } from './report.ts';

/** Without `isBrief`, the findings come first, because scripts read the first line. */
export function formatExamination(examination: Examination, isBrief: boolean): string {
  const { report, evidence } = examination;
  const remarks = listRemarks(examination, isBrief);
  if (!isBrief) {
    const lines = report.ok ? [] : [...listOpening(examination), ...formatEvidence(evidence)];
    return reportText(report, { evidence: lines.join('\n'), remarks });
  }
  const reservation = describeReservation(examination);
  const conclusion = reportText(report, { isBrief, remarks, reservation });
  const opening = listOpening(examination);
  const room = screenLines - conclusion.split('\n').length - opening.length - 2;
  const shown = report.ok ? [] : formatEvidence(evidence, room);
  return [opening.join('\n'), shown.join('\n'), conclusion]
    .filter((text) => text !== '')
    .join('\n\n');
}

function listOpening({ alert, facts, glance, report }: Examination): readonly string[] {
  if (alert === undefined && report.ok) return [];
  const lines =
    alert === undefined
      ? [[...describeAbsent(glance, facts), describeClients(glance)].join(' ')]
      : [describeAlert(alert, facts, report.ok), describeClients(glance)];
  return lines.map(visibleText);
}

function listRemarks({ report, evidence }: Examination, isBrief: boolean): readonly string[] {
  const [first] = report.findings;
  if (first === undefined) return [];
  const isOpen = first.remedy !== undefined && !hasTestedFix(first);
  const remarks = isOpen ? [describeBestLead(evidence)] : [];
  if (!isBrief) return remarks;
  return [
    ...remarks,
    ...listOtherCauses(report),
    dim('Everything that was examined: engram-ops doctor'),
  ];
}

/** The codes lose their hyphens, because scripts search the output for the one code of the first finding. */
function listOtherCauses({ findings }: DoctorReport): readonly string[] {
  const [first, ...rest] = findings;
  const others = rest.filter(
    ({ code }) => code !== first?.code && meanings[code].passesAfter === undefined,
  );
  const texts = [...new Set(others.map(({ code }) => code))].map((code) => {
    const nodes = others
      .filter((one) => one.code === code)
      .map(({ node }) => node ?? 'the cluster');
    return `${code.replaceAll('-', ' ')} on ${list(nodes)}`;
  });
  return texts.length === 0 ? [] : [visibleText(`Also found ${quoteMark} ${texts.join('; ')}`)];
}

/** Planned work is no finding, but a node that is down for it is no all-clear either. */
function describeReservation({ report, glance, alert }: Examination): string | undefined {
  const away = glance.silent.map(({ node }) => node).filter((node) => report.nodes.includes(node));
  if (away.length > 0)
    return visibleText(`Nothing to fix, but planned work keeps ${joinNames(away)} out of service`);
  return alert?.state === 'wrong'
    ? 'Nothing to fix, but planned work keeps the alert true'
    : undefined;
}

/** The report keeps its fields, and gains those that the first screen is made of. */
export function formatExaminationJson(
  { report, evidence, alert, glance }: Examination,
  isBrief: boolean,
): object {
  return {
    ...(isBrief ? keepFirstFinding(report) : report),
    ...(alert && { alert: { name: alert.name, state: alert.state } }),
    ...(!report.ok && { clients: describeClients(glance), leads: listLeadsJson(evidence.leads) }),
  };
}
