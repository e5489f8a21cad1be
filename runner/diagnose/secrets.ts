// More people read a chat or a ticket than a terminal, so a diagnosis also masks what only looks like a secret.

import { maskRunbookReport } from '../mask/mask-report.ts';
import { Masker } from '../mask/masker.ts';
import { maskLikelySecrets } from '../mask/secrets.ts';
import type { RunbookReport } from '../model/report.ts';
import { hideLikelySecret } from '../present/briefing.ts';
import { safeLine } from '../report/safe-lines.ts';
import { shortenLine } from '../report/shorten.ts';
import type { Values } from './diagnosis.ts';
import { type AlertGroup, nameAlerts } from './incidents.ts';
import type { Project } from './project.ts';

/** Variables such as `TLS_KEY` often name a file. */
const path = /^[~.]?\/[\w.-]+\//;

/** Returns a masker for the declared secrets, and for the variables and labels that have the name of one. */
export function createMasker({ env, planning, secrets, opened }: Project, labels: Values): Masker {
  const masker = new Masker();
  const declared = opened.pages
    .flatMap(({ runbook }) => runbook.runbook?.parameters ?? [])
    .flatMap((parameter) => (parameter.type === 'secret' ? [parameter.name, parameter.label] : []))
    .concat(planning.secrets);
  const variables = [env, planning.target?.env ?? {}, planning.given ?? {}, labels].flatMap(
    (each) => Object.entries(each),
  );
  for (const [key, value] of variables) {
    const isLikely =
      value.length >= 8 &&
      !path.test(value) &&
      !key.endsWith('PWD') &&
      hideLikelySecret(key, 'x') !== 'x';
    if (isLikely || (value.length >= 4 && declared.includes(key)))
      masker.add(key, value.slice(0, 8_000));
  }
  for (const value of secrets) masker.add('', value);
  return masker;
}

export function maskText(text: string, project: Project, labels: Values): string {
  return maskLikelySecrets(createMasker(project, labels).mask(text.slice(0, 8_000)));
}

/** Returns the masked report. Those of `values` that a step has printed as a secret are added to `masker` first. */
export function maskOutputs(
  report: RunbookReport,
  masker: Masker,
  values: readonly string[],
): RunbookReport {
  const printed = report.steps.flatMap(({ stdout, stderr }) => [stdout, stderr]).join('\n');
  const left = maskLikelySecrets(printed);
  for (const value of values)
    if (value.length >= 4 && printed.includes(value) && !left.includes(value))
      masker.add('', value);
  return JSON.parse(JSON.stringify(maskRunbookReport(report, masker)), (key, value) =>
    ['stdout', 'stderr', 'reason'].includes(key) ? maskLikelySecrets(value) : value,
  );
}

/** Returns a masked title, such as `NodeDown node=db-a`. */
export function nameIncident(
  { alerts, subject }: Omit<AlertGroup, 'page'>,
  project: Project,
): string {
  const labels = Object.entries(subject).flatMap(([key, value]) =>
    key === 'alertname' ? [] : `${key}=${value}`,
  );
  const text = [nameAlerts(alerts), ...labels].join(' ');
  return shortenLine(safeLine(maskText(text, project, subject)), 120);
}
