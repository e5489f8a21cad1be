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

/** Matches the start of a path, such as `/etc/tls/` or `~/keys/`. Variables such as `TLS_KEY` often name a file. */
const path = /^[~.]?\/[\w.-]+\//;

/** Masking a shorter value would blank out ordinary words. One that is only guessed to be a secret must be longer. */
const shortestSecret = 4;
const shortestLikelySecret = 8;
/** An alert's sender chooses how long its labels are, so only this much of one is looked at. */
const charactersMax = 8_000;

/** Returns a masker for the declared secrets, and for the variables and labels that have the name of one. */
export function createMasker(project: Project, labels: Values): Masker {
  const { env, planning, secrets } = project;
  const masker = new Masker();
  const declared = listDeclaredSecrets(project);
  for (const variables of [env, planning.target?.env, planning.given, labels]) {
    for (const [name, value] of Object.entries(variables ?? {})) {
      const isDeclared = declared.includes(name) && value.length >= shortestSecret;
      if (isDeclared || isLikelySecret(name, value))
        masker.add(name, value.slice(0, charactersMax));
    }
  }
  for (const value of secrets) masker.add('', value);
  return masker;
}

/** Returns the names of all variables and labels that the config or any page declares to be secret. */
function listDeclaredSecrets({ opened, planning }: Project): readonly string[] {
  const names = [...(planning.secrets ?? [])];
  for (const { runbook: page } of opened.pages) {
    for (const { type, name, label = name } of page.runbook?.parameters ?? []) {
      if (type === 'secret') names.push(name, label);
    }
  }
  return names;
}

/** Returns whether a variable has the name of a secret. `PWD` and `OLDPWD` are directories, and no passwords. */
function isLikelySecret(name: string, value: string): boolean {
  if (value.length < shortestLikelySecret || path.test(value) || name.endsWith('PWD')) return false;
  return hideLikelySecret(name, 'x') !== 'x';
}

/** Masks text that does not come from a step, such as a title or an error. */
export function maskText(text: string, project: Project, labels: Values): string {
  return maskLikelySecrets(createMasker(project, labels).mask(text.slice(0, charactersMax)));
}

/** Returns the masked report. Those of `values` that a step has printed as a secret are added to `masker` first. */
export function maskOutputs(
  report: RunbookReport,
  masker: Masker,
  values: readonly string[],
): RunbookReport {
  const printed = report.steps.flatMap(({ stdout, stderr }) => [stdout, stderr]).join('\n');
  const left = maskLikelySecrets(printed);
  for (const value of values) {
    const wasMasked = printed.includes(value) && !left.includes(value);
    if (wasMasked && value.length >= shortestSecret) masker.add('', value);
  }
  // Parsing visits every field of the report, however deeply it is nested.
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
