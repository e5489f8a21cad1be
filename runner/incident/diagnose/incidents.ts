// Sorts the alerts of a notification into groups. For all alerts of a group, their page would run the same commands.

import { isUserError, UserError } from '../../errors.ts';
import type { Alert } from '../../project/alerts/alert-labels.ts';
import type { AlertPages } from '../../project/alerts/alert-page.ts';
import type { LoadedPage } from '../../project/pages/load-pages.ts';
import type { Values } from './diagnosis.ts';

export interface AlertGroup {
  readonly page: LoadedPage;
  readonly alerts: readonly Alert[];
  /** The labels that the pages take values from, and those that say which system it is about. */
  readonly subject: Values;
}

export interface SortedAlerts {
  /** Each page's first group comes before any page's second, and critical ones come first, so a limit drops the least useful. */
  readonly incidents: readonly AlertGroup[];
  readonly withoutPage: readonly { readonly alerts: readonly Alert[]; readonly error: UserError }[];
}

/** So many are diagnosed at once. More would load hosts that are already in trouble. */
export const mostIncidents = 5;

/** Groups the alerts by their page and subject. `given` has the parameters that are fixed, so that no label sets them. */
export function sortAlerts(
  all: readonly Alert[],
  pages: AlertPages,
  given: Values = {},
): SortedAlerts {
  const targets = Object.values(pages.opened.settings.config.targets ?? {});
  const placeLabels = ['cluster', ...targets.flatMap(({ labels = {} }) => Object.keys(labels))];
  const named = [...Map.groupBy(all, ({ labels }) => labels['alertname'])].map(
    ([name, alerts]) => ({ alerts, found: lookUpPage(name, pages) }),
  );
  const ranked: { incident: AlertGroup; rank: number }[] = [];
  for (const [page, groups] of Map.groupBy(named, ({ found }) => found)) {
    if (isUserError(page)) continue;
    const alerts = groups.flatMap((group) => group.alerts);
    const incidents = splitBySubject(page, alerts, { given, placeLabels }).toSorted(
      (left, right) => rankSeverity(left) - rankSeverity(right),
    );
    // The place within the page counts double, so severity only decides among groups with the same place.
    for (const [place, incident] of incidents.entries())
      ranked.push({ incident, rank: 2 * place + rankSeverity(incident) });
  }
  return {
    incidents: ranked
      .toSorted((left, right) => left.rank - right.rank)
      .map(({ incident }) => incident),
    withoutPage: named.flatMap(({ alerts, found }) =>
      isUserError(found) ? { alerts, error: found } : [],
    ),
  };
}

function rankSeverity({ alerts }: AlertGroup): number {
  return alerts.some(({ labels }) => labels['severity'] === 'critical') ? 0 : 1;
}

/** Returns the page of an alert, or the error that says why it has none. */
function lookUpPage(
  name: string | undefined,
  { opened, find }: AlertPages,
): LoadedPage | UserError {
  if (!name)
    return new UserError(
      'Unexpected alert, expected the label `alertname` to find its page',
      'name the page instead',
    );
  try {
    const wanted = find([name.slice(0, 200)]);
    return opened.pages.find(({ runbook }) => runbook === wanted) ?? { runbook: wanted };
  } catch (error) {
    if (isUserError(error)) return error;
    throw error;
  }
}

/** Splits the alerts of one page by the labels that its parameters use, and by those that name their system. */
function splitBySubject(
  page: LoadedPage,
  all: readonly Alert[],
  { given, placeLabels }: { readonly given: Values; readonly placeLabels: readonly string[] },
): readonly AlertGroup[] {
  const pages = [page.runbook, ...(page.library?.pages.values() ?? [])];
  const parameters = pages.flatMap(({ runbook }) => runbook?.parameters ?? []);
  const open = parameters.filter(({ name }) => given[name] === undefined);
  const used = new Set(open.map(({ label }) => label));
  // The subject is written as JSON, so that equal ones are the same key of a map.
  const pickSubject = ({ labels }: Alert) =>
    JSON.stringify(
      Object.entries(labels)
        .filter(([name]) => used.has(name) || placeLabels.includes(name))
        .sort(),
    );
  return [...Map.groupBy(all, pickSubject)].map(([key, alerts]) => ({
    page,
    alerts,
    subject: Object.fromEntries(JSON.parse(key)),
  }));
}

/** Returns the names of the alerts, each once, as in `NodeDown, DiskFull`. */
export function nameAlerts(alerts: readonly Alert[]): string {
  return [...new Set(alerts.map(({ labels }) => labels['alertname'] ?? 'unnamed'))].join(', ');
}
