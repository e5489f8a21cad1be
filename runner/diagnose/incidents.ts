// Sorts the alerts of a notification into incidents: alerts for which a page would run the same commands. Pure.
import type { Alert } from '../cli/alert-labels.ts';
import type { AlertPages } from '../cli/alert-page.ts';
import type { LoadedPage } from '../cli/load-pages.ts';
import { isUserError, UserError } from '../errors.ts';
import { findValue } from '../model/aliases.ts';
import type { Values } from './diagnosis.ts';

export interface Incident {
  readonly page: LoadedPage;
  readonly alerts: readonly Alert[];
  /** The labels that the pages take values from, and those that say which system it is about. */
  readonly subject: Values;
}

export interface SortedAlerts {
  /** Each page's first before any page's second, and critical ones first, so that a limit drops the least useful. */
  readonly incidents: readonly Incident[];
  readonly withoutPage: readonly { readonly alerts: readonly Alert[]; readonly error: UserError }[];
}

/** Their diagnoses load hosts that are already in trouble. */
export const mostIncidents = 5;

/** `given`: parameters that no label can set. */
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
  const ranked = [...Map.groupBy(named, ({ found }) => found)].flatMap(([page, groups]) =>
    isUserError(page)
      ? []
      : splitBySubject(
          page,
          groups.flatMap(({ alerts }) => alerts),
          { given, placeLabels },
        )
          .toSorted((left, right) => rankSeverity(left) - rankSeverity(right))
          .map((incident, at) => ({ incident, rank: 2 * at + rankSeverity(incident) })),
  );
  return {
    incidents: ranked
      .toSorted((left, right) => left.rank - right.rank)
      .map(({ incident }) => incident),
    withoutPage: named.flatMap(({ alerts, found }) =>
      isUserError(found) ? { alerts, error: found } : [],
    ),
  };
}

function rankSeverity({ alerts }: Incident): number {
  return alerts.some(({ labels }) => labels['severity'] === 'critical') ? 0 : 1;
}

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

function splitBySubject(
  page: LoadedPage,
  all: readonly Alert[],
  { given, placeLabels }: { readonly given: Values; readonly placeLabels: readonly string[] },
): readonly Incident[] {
  const used = new Set(
    [page.runbook, ...(page.library?.pages.values() ?? [])]
      .flatMap(({ runbook }) => runbook?.parameters ?? [])
      .flatMap((parameter) =>
        findValue(parameter, given) === undefined ? (parameter.label ?? []) : [],
      ),
  );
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

export function nameAlerts(alerts: readonly Alert[]): string {
  return [...new Set(alerts.map(({ labels }) => labels['alertname'] ?? 'unnamed'))].join(', ');
}
