// Shows one of the sections that are tabs. The choice is the value of a parameter, and other pages remember it.
import { all, element } from './dom.ts';
import type { RunbookPage } from './page.ts';
import { read, write } from './storage.ts';
import type { Values } from './values.ts';

/** For each parameter, the tab that the address names, or else the remembered one, its default or the first. */
export function chooseTabs(root: ParentNode, defaults: Values): Values {
  const panels = all(root, '[data-tab][data-choice]');
  const target = findTarget();
  const chosen = [
    ...panels.toReversed(),
    ...panels.filter(({ dataset: { tab = '', choice } }) => defaults[tab] === choice),
    // A platform stays the same, but a yes is decided anew each time.
    ...panels.filter(
      ({ dataset: { tab, choice } }) => choice !== 'true' && read(`runbook:tab:${tab}`) === choice,
    ),
    ...panels.filter((panel) => target && panel.contains(target)),
  ];
  return Object.fromEntries(chosen.map(({ dataset: { tab, choice } }) => [tab, choice]));
}

export function findTarget(): HTMLElement | undefined {
  return location.hash
    ? all(document, '[id]').find(({ id }) => `#${encodeURI(id)}` === location.hash)
    : undefined;
}

export function startTabs(page: RunbookPage): void {
  const groups: HTMLElement[][] = [];
  for (const panel of all(page.root, '[data-tab][data-choice]')) {
    const group = groups.find(
      (each) =>
        each.at(-1) === panel.previousElementSibling &&
        each[0]?.dataset['tab'] === panel.dataset['tab'],
    );
    if (group === undefined) groups.push([panel]);
    else group.push(panel);
  }
  for (const panels of groups) startGroup(panels, page);
}

function startGroup(panels: readonly HTMLElement[], page: RunbookPage): void {
  const name = panels[0]?.dataset['tab'] ?? '';
  const key = `runbook:tab:${name}`;
  // A link into another tab shows it, and leaves the incident where it is.
  let revealed: HTMLElement | undefined;
  const tabs = panels.map((panel) => {
    const [label, choice] = [
      panel.querySelector('[id]')?.textContent ?? '',
      panel.dataset['choice'] ?? '',
    ];
    const button = element('button', { type: 'button', role: 'tab' }, label);
    button.addEventListener('click', () => {
      write(key, choice);
      revealed = undefined;
      page.source.write(name, choice, true);
    });
    return { panel: Object.assign(panel, { role: 'tabpanel', ariaLabel: label }), button, choice };
  });
  const list = element(
    'div',
    { className: 'tab-list not-content print:hidden', role: 'tablist', ariaLabel: name },
    ...tabs.map(({ button }) => button),
  );
  panels[0]?.before(list);
  list.addEventListener('keydown', (event) => {
    const at = tabs.findIndex(({ button }) => button === event.target);
    const next = { ArrowLeft: at - 1, ArrowRight: (at + 1) % tabs.length, Home: 0, End: -1 }[
      event.key
    ];
    if (next === undefined) return;
    event.preventDefault();
    tabs.at(next)?.button.click();
    tabs.at(next)?.button.focus();
  });
  const show = (): void => {
    const value = page.source.read()[name] ?? page.tabs[name];
    const chosen = tabs.find(({ panel, choice }) =>
      revealed ? panel === revealed : choice === value,
    );
    for (const tab of tabs) {
      const isChosen = tab === (chosen ?? tabs[0]);
      tab.panel.hidden = !isChosen;
      Object.assign(tab.button, { ariaSelected: `${isChosen}`, tabIndex: isChosen ? 0 : -1 });
    }
  };
  const reveal = (): void => {
    const target = findTarget();
    revealed = target && panels.find((panel) => panel.contains(target));
    const wasHidden = revealed?.hidden;
    show();
    if (wasHidden) target?.scrollIntoView();
  };
  page.watch(show);
  window.addEventListener('hashchange', reveal);
  reveal();
}
