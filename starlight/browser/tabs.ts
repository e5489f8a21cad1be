// Shows one of the sections that are tabs. The choice is the value of a parameter, and other pages remember it.
import { all, element } from './dom.ts';
import { read, write } from './storage.ts';
import type { PageValues, Values } from './values.ts';

/** `linked`: the values of the link, which come before what is remembered. */
export function startTabs(root: ParentNode, page: PageValues, linked: Values): void {
  const groups: HTMLElement[][] = [];
  for (const panel of all(root, '[data-tab][data-choice]')) {
    const group = groups.find(
      (each) =>
        each.at(-1) === panel.previousElementSibling &&
        each[0]?.dataset['tab'] === panel.dataset['tab'],
    );
    if (group === undefined) groups.push([panel]);
    else group.push(panel);
  }
  for (const panels of groups) startGroup(panels, page, linked);
}

function startGroup(panels: readonly HTMLElement[], page: PageValues, linked: Values): void {
  const name = panels[0]?.dataset['tab'] ?? '';
  const key = `runbook:tab:${name}`;
  const tabs = panels.map((panel) => {
    const [label, choice] = [
      panel.querySelector('[id]')?.textContent ?? '',
      panel.dataset['choice'] ?? '',
    ];
    const button = element('button', { type: 'button', role: 'tab' }, label);
    button.addEventListener('click', () => {
      write(key, choice);
      page.set({ [name]: choice });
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
  const tabFor = (value: unknown) => tabs.find(({ choice }) => choice === value);
  const first = tabFor(linked[name]) ?? tabFor(read(key)) ?? tabFor(page.get()[name]) ?? tabs[0];
  page.set({ [name]: first?.choice ?? '' });
  page.watch((values) => {
    for (const tab of tabs) {
      const isChosen = tab === (tabFor(values[name]) ?? tabs[0]);
      tab.panel.hidden = !isChosen;
      Object.assign(tab.button, { ariaSelected: `${isChosen}`, tabIndex: isChosen ? 0 : -1 });
    }
  });
  const reveal = (): void => {
    const target = all(document, '[id]').find(({ id }) => `#${encodeURI(id)}` === location.hash);
    const tab = target && tabs.find(({ panel }) => panel.hidden && panel.contains(target));
    if (tab === undefined) return;
    page.set({ [name]: tab.choice });
    target?.scrollIntoView();
  };
  window.addEventListener('hashchange', reveal);
  reveal();
}
