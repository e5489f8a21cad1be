// The script that a runbook loads first: it fills in the values of the link, so that the first command is ready at once.
// Without scripts the page says the same, and its commands use shell variables that the reader sets.
import type { Need } from '../../runner/browser.ts';
import { fillInAlert, showOnlyAlert } from './alert.ts';
import { startCommand } from './command.ts';
import { all, element } from './dom.ts';
import { parametersOf, startFields } from './fields.ts';
import { startFolds } from './folds.ts';
import { type RunbookPage, t, type ValueSource } from './page.ts';
import { takeFiredAlert } from './storage.ts';
import { chooseTabs, startTabs } from './tabs.ts';
import { addAlertName, readLink, type Values, withDefaults } from './values.ts';

/** `root` holds one page. */
export function startRunbookPage(root: HTMLElement): RunbookPage {
  const parameters = parametersOf(root);
  const captures = all(root, '[data-needs]')
    .flatMap(readNeeds)
    .filter(
      ({ name, isSetInShell }) => !isSetInShell && !parameters.some((each) => each.name === name),
    );
  const alert = takeFiredAlert();
  const link = readLink(addAlertName(location.search, alert, parameters), [
    ...parameters,
    ...captures,
  ]);
  const tabs = chooseTabs(root, withDefaults({}, parameters));
  const typed: Record<string, string> = {};
  const watchers: (() => void)[] = [];
  const isContinued = history.state?.incident || /[?&#]incident=/.test(location.href);
  // Only the incident knows its values, and can check that an unusual one stays data.
  const plain = Object.entries(link.values).filter(([, value]) => /^[\w/][\w@:,./-]*$/.test(value));
  const read = (): Values =>
    isContinued
      ? withDefaults(typed, [])
      : withDefaults({ ...tabs, ...Object.fromEntries(plain), ...typed }, parameters);
  const page: RunbookPage = {
    ...{ root, parameters, link, tabs, typed },
    file: root.querySelector('[data-runbook]')?.getAttribute('data-runbook') ?? '',
    source: createSource(read, typed, () => page.refresh()),
    watch(show) {
      watchers.push(show);
      show();
    },
    refresh() {
      for (const show of watchers) show();
    },
  };
  startFields(page);
  for (const step of all(root, '[data-needs]')) startCommand(step, page);
  startTabs(page);
  startFolds();
  fillInAlert(root, link);
  if (alert) showOnlyAlert(root, alert);
  // A reader who has come for planned work has no alert.
  else if (!isContinued && !location.search && !location.hash)
    root.querySelector('.is-procedure-too')?.remove();
  return page;
}

/**
 * Has the browser load the next page as a whole, also on a site with Astro's `ClientRouter`. An incident keeps its state
 * in the history and listens to the window, and a script is not run again for a page that the router swaps in.
 */
export function leaveClientRouter(): void {
  document.querySelector('[name="astro-view-transitions-enabled"]')?.remove();
}

export function loadIncident(page: RunbookPage): void {
  const load = async (): Promise<void> => {
    try {
      const url = page.root.querySelector('[data-library]')?.getAttribute('data-library') ?? '';
      const [script, response] = await Promise.all([
        import('./incident/start.ts'),
        fetch(url, { cache: 'no-cache' }),
      ]);
      await script.startIncident([page], await response.json(), false);
    } catch (error) {
      page.root
        .querySelector('main')
        ?.append(element('p', { className: 'incident', role: 'alert' }, t('value.unguided')));
      throw error;
    }
  };
  if (document.readyState === 'complete') void load();
  else addEventListener('load', () => setTimeout(load));
}

function readNeeds({ dataset }: HTMLElement): readonly Need[] {
  return JSON.parse(dataset['needs'] ?? '');
}

function createSource(
  read: () => Values,
  typed: Record<string, string>,
  refresh: () => void,
): ValueSource {
  return {
    read,
    readStep(step) {
      const needs = readNeeds(step);
      const known = Object.entries(read()).filter(
        ([name]) => name in typed || !needs.some((need) => need.name === name && need.list),
      );
      const values = Object.fromEntries(known);
      const asked = needs.filter(
        (need) => !(need.name in values || need.isSetInShell || need.isOptional),
      );
      return { needs, values, refusals: {}, asked: asked.map(({ name }) => name) };
    },
    write(name, value) {
      typed[name] = value;
      refresh();
    },
  };
}
