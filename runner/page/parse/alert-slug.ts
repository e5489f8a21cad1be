// Converts the name of an alert to the URL of its runbook.

/** `NodeDown` → `node-down`, `HTTPLatencyHigh` → `http-latency-high`. */
export function alertSlug(name: string): string {
  return name
    .replaceAll(/([a-z0-9])([A-Z])/g, '$1-$2')
    .replaceAll(/([A-Z]+)([A-Z][a-z])/g, '$1-$2')
    .replaceAll(/[^A-Za-z0-9]+/g, '-')
    .replaceAll(/^-+|-+$/g, '')
    .toLowerCase();
}

/** URL path of a runbook with slashes at both ends. `base` is the path below which runbooks are published. */
export function runbookUrlPath(slug: string, base = '/operations/runbooks/'): string {
  return `${base.endsWith('/') ? base : `${base}/`}${slug}/`;
}

/** Grafana takes the title of a rule as its name, such as `Disk is full`. It needs a letter or digit for its address. */
export const alertNameForm = /^(?=.*[A-Za-z0-9_])[^\s\p{C}](?:[^\p{C}]*[^\s\p{C}])?$/u;

/** The last parts of the addresses at which these alerts find their page: the slug, and the name if it fits into one. */
export function listAlertRoutes(alerts: readonly string[]): readonly string[] {
  return [...alerts.map(alertSlug), ...alerts.filter((name) => /^\w+$/.test(name))];
}
