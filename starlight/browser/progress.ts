// A tick for each step, and the buttons that copy what the reader has done.
import { all, element } from './dom.ts';
import { type Incident, incidentNotes } from './incident.ts';
import { guideCommand, type PageValues } from './values.ts';

export function startProgress(
  root: ParentNode,
  page: PageValues,
  incident: () => Incident,
  setDone: (done: Incident['done']) => void,
): void {
  const ticks = makeTicks(root);
  const part = (name: string) => root.querySelector<HTMLElement>(`[data-incident="${name}"]`);
  for (const { box, name } of ticks) {
    box.addEventListener('change', () => {
      const { [name]: _before, ...others } = incident().done;
      setDone(box.checked ? { ...others, [name]: new Date().toISOString() } : others);
    });
  }
  page.watch(() => {
    const { done } = incident();
    for (const { box, time, name } of ticks) {
      box.checked = done[name] !== undefined;
      time.textContent = done[name] === undefined ? '' : clock(done[name]);
    }
    const count = Object.keys(done).length;
    part('count')?.replaceChildren(count === 1 ? '1 step done' : `${count} steps done`);
    part('count')?.parentElement?.toggleAttribute('hidden', count === 0);
  });
  part('clear')?.addEventListener('click', () => setDone({}));
  copyOnClick(part('notes'), () => {
    const title = root.querySelector('h1')?.textContent?.trim() ?? '';
    return incidentNotes(
      { title, url: location.origin + location.pathname, steps: ticks },
      incident(),
    );
  });
  copyOnClick(part('guide'), () => {
    const given = page.parameters.map(({ name }) => [name, incident().values[name] ?? '']);
    return guideCommand(part('guide')?.dataset['file'] ?? '', Object.fromEntries(given));
  });
}

function copyOnClick(button: HTMLElement | null, text: () => string): void {
  button?.addEventListener('click', async () => {
    await navigator.clipboard.writeText(text());
    button.classList.add('is-copied');
    button.addEventListener('blur', () => button.classList.remove('is-copied'), { once: true });
  });
}

function makeTicks(root: ParentNode) {
  let heading = '';
  const titles: string[] = [];
  return all(root, '.sl-markdown-content :is(h2, h3, h4, h5, .step-head)').flatMap((head) => {
    const name = head.querySelector('.step-link')?.textContent;
    if (!name) {
      // The heading of a tab names a platform, and not what its steps do.
      const isTab = head.closest('[data-tab] > :first-child') !== null;
      const depth = Number(head.tagName[1]);
      heading = (isTab ? titles[depth - 1] : head.textContent?.trim()) ?? '';
      titles[depth] = heading;
      return [];
    }
    const box = element('input', {
      type: 'checkbox',
      className: 'step-box',
      ariaLabel: `${name} is done`,
    });
    const time = element('span');
    head.append(element('label', { className: 'step-tick print:hidden' }, box, time));
    return { name, heading, box, time };
  });
}

/** `03:12`, where the reader is. */
function clock(time: string): string {
  return new Date(time).toLocaleTimeString([], { hour: '2-digit', minute: '2-digit' });
}
