// Makes a runbook page usable in an incident. Without this script the page says the same, and its commands use shell
// variables that the reader sets.

import { listNames } from '../../runner/browser.ts';
import { startCommand } from './command.ts';
import { all } from './dom.ts';
import { parametersOf, startFields } from './fields.ts';
import { type Incident, readIncident, writeIncident } from './incident.ts';
import type { startPaste } from './paste.ts';
import { startProgress } from './progress.ts';
import type { StepData } from './step-data.ts';
import { type Handover, handOver, read, takeHandover, write } from './storage.ts';
import { startTabs } from './tabs.ts';
import {
  type Link,
  type PageValues,
  type Parameter,
  readLink,
  type Values,
  withDefaults,
} from './values.ts';

/** `root` holds one page, and `name` is what its incident is kept under. */
export function startRunbookPage(root: HTMLElement, name: string, paste?: typeof startPaste): void {
  const parameters = parametersOf(root);
  const handover = takeHandover();
  const link = linkOf(handover, parameters);
  const key = `runbook:${name}`;
  let incident = readIncident(read(key), link, new Date(), listRenames(root, parameters));
  const watchers: ((values: Values) => void)[] = [];
  const change = (part: Partial<Incident>): void => {
    incident = { linked: link.values, ...incident, ...part };
    write(key, writeIncident(incident, new Date()));
    for (const show of watchers) show(page.get());
  };
  const page: PageValues = {
    parameters,
    get: () => withDefaults(incident.values, parameters),
    set: (values) => change({ values: { ...incident.values, ...values } }),
    watch(show) {
      watchers.push(show);
      show(page.get());
    },
  };
  // Pasted output may have changed a value of the link. A reload keeps the change; following the link again does not.
  const [visit] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  if (visit?.type === 'navigate' && Object.keys(link.values).length > 0)
    change({ values: { ...incident.values, ...link.values } });
  startFields(root, page, link.refusals);
  for (const step of all(root, '[data-step]')) {
    const data: StepData = JSON.parse(step.dataset['step'] ?? '');
    const command = startCommand(step, data, page);
    paste?.(step, data, page, command);
  }
  startProgress(
    root,
    page,
    () => incident,
    (done) => change({ done }),
  );
  startTabs(root, page, link.values);
  fillInValues(root, page, link.values);
  if (handover.alert) showOnlyAlert(root, handover.alert);
  // As in a run, a page that a decision leads to gets its parameters by name.
  root.addEventListener('click', ({ target }) => {
    const path = (target as Element).closest<HTMLAnchorElement>(
      ':is(.decision, .paste, .tree) a',
    )?.pathname;
    const captures = readCaptures((target as Element).closest('[data-captures]'));
    if (path && path !== location.pathname) handOver({ path, values: page.get(), captures });
  });
}

function readCaptures(row: Element | null): readonly string[] {
  return row?.getAttribute('data-captures')?.split(' ') ?? [];
}

/** An alias that the page itself captures holds a value of its own. */
function listRenames(root: ParentNode, parameters: readonly Parameter[]): Values {
  const captured = all(root, '[data-captures]').flatMap(readCaptures);
  return Object.fromEntries(
    parameters.flatMap(({ name, aliases = [] }) =>
      aliases.filter((alias) => !captured.includes(alias)).map((alias) => [alias, name]),
    ),
  );
}

/** With the alert, so that another alert of the same page begins a new incident. */
function linkOf(
  { alert, values = {}, captures = [] }: Partial<Handover>,
  parameters: readonly Parameter[],
): Link {
  const query = new URLSearchParams(location.search);
  if (alert) query.set('alertname', alert);
  for (const names of parameters.map(listNames)) {
    const captured = names.filter((name) => captures.includes(name));
    for (const name of captured.length > 0 ? captured : names)
      if (values[name]) query.set(name, values[name]);
  }
  return readLink(query.toString(), parameters);
}

/** An alert's summary keeps the values of its link. */
function fillInValues(root: ParentNode, page: PageValues, linked: Values): void {
  for (const mark of all(root, '[data-value-of]')) {
    const original = mark.textContent;
    page.watch((values) => {
      mark.textContent =
        (mark.closest('.alert') ? linked : values)[mark.getAttribute('data-value-of') ?? ''] ??
        original;
    });
  }
  for (const link of all<HTMLAnchorElement>(root, 'a[data-fill]')) {
    const { href } = link;
    page.watch((values) => {
      const url = new URL(href);
      for (const [key, name] of JSON.parse(link.dataset['fill'] ?? ''))
        if (values[name]) url.searchParams.set(key, values[name]);
      link.href = url.href;
    });
  }
}

function showOnlyAlert(root: ParentNode, name: string): void {
  for (const alert of all(root, '.alerts [data-alert]'))
    if (alert.dataset['alert'] !== name) alert.remove();
}
