// Makes the link that continues a diagnosis in the browser.

import { createIncidentLink } from '../incident/from-report.ts';
import { shortenOutput } from '../incident/record.ts';
import { findPageUrl } from '../project/pages/page-url.ts';
import { type Diagnosis, type Values, withoutSecrets } from './diagnosis.ts';
import type { Project } from './project.ts';

/** The link shares a chat message of 4,000 characters with the diagnosis. */
const longestLink = 1_800;

export async function linkDiagnosis(
  diagnosis: Diagnosis,
  { opened, cwd }: Project,
): Promise<string | undefined> {
  const { run, plan } = diagnosis;
  const url = findPageUrl(plan.runbook, opened, cwd);
  if (url === undefined) return undefined;
  const pickSafe = (all: Values): Values =>
    Object.fromEntries(withoutSecrets(all, diagnosis).filter(([, value]) => value.length <= 500));
  const values = pickSafe(plan.parameters);
  const { alertname: alert, ...labels } = pickSafe(diagnosis.labels);
  for (const { name, default: usual } of plan.runbook.runbook?.parameters ?? [])
    if (values[name] !== undefined && values[name] !== usual)
      url.searchParams.set(name, values[name]);
  const { alerts } = opened.settings.config;
  if (alerts && 'generator' in alerts && alerts.generator !== 'starlight') return url.href;
  // The output in the link is cut shorter and shorter, until the link fits.
  for (const most of [8_000, 300, 0]) {
    const steps = run.steps.map(({ stdout = '', stderr = '', captured, ...step }) => ({
      ...step,
      ...(captured && { captured: pickSafe(captured) }),
      stdout: shortenOutput(stdout, most),
      stderr: shortenOutput(stderr, most),
    }));
    const link = await createIncidentLink(url.href, { ...run, steps }, { alert, labels, values });
    if (link.length <= longestLink) return link;
  }
  return url.href;
}
