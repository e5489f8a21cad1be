// The restart of one node as a task of a longer procedure, which holds the lock.
import { note, type WorkOptions } from '../desk.ts';
import { restartSilently } from './restart.ts';

export async function restartInTurn(
  node: string,
  options: WorkOptions & { readonly reboot?: boolean },
  during: string,
): Promise<void> {
  const { notes } = await restartSilently(node, { ...options, during, wait: true });
  for (const line of new Set(notes)) note(line);
}
