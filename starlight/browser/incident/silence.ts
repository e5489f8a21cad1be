// Puts the labels of the alert's link into the command that silences it.
import { formatSilence } from '../../text/silence.ts';
import { all } from '../dom.ts';
import type { Values } from '../values.ts';

export function fillInSilence(root: ParentNode, labels: Values): void {
  for (const command of all(root, '.silence-command')) {
    const linked: readonly [string, string][] = JSON.parse(command.dataset['labels'] ?? '');
    const known = linked.flatMap(([key, label]) => (labels[key] ? [[label, labels[key]]] : []));
    const alertname = command.closest<HTMLElement>('[data-alert]')?.dataset['alert'] ?? '';
    command.textContent = formatSilence({ alertname, ...Object.fromEntries(known) });
  }
}
