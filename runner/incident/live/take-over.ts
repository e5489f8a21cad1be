// Lets `guide` go on with an incident from a browser, which a link or a saved file has brought.
import { UserError } from '../../errors.ts';
import { parseIncident, type SharedIncident } from '../log/entries.ts';
import type { PageLibrary } from '../log/library.ts';
import { decodeIncident } from '../log/link.ts';
import type { GuideRequest } from './guide-request.ts';
import { readJournalFile } from './journal/file.ts';
import { importIncident } from './journal/import.ts';
import { describeProcess } from './witness.ts';

/** Resolves to the path of the journal that now has the incident, or to undefined if the options name none. */
export async function takeOverIncident(
  { runbook, options, io }: GuideRequest,
  pages: PageLibrary,
  place: string,
): Promise<string | undefined> {
  const incident = await readIncident(options, io.cwd);
  if (incident === undefined) return undefined;
  const { file, title, sha256 } = runbook;
  const linked = [...pages.pages.values()].map((page) => [page.file, page.sha256]);
  const witness = {
    ...describeProcess(io),
    who: `${nameStarter(incident)}, taken over`,
    sha256,
    linked: Object.fromEntries(linked),
  };
  const { startedAt: at } = incident;
  return importIncident(incident, {
    pages,
    start: { at, kind: 'start', format: 2, file, title, witness, target: place, steps: {} },
    cwd: io.cwd,
  });
}

function nameStarter({ entries }: SharedIncident): string {
  const first = entries.find((entry) => entry.kind === 'copy' || entry.kind === 'result');
  if (first?.source !== 'runner') return 'a reader in a browser';
  return first.who ?? 'a runner elsewhere';
}

async function readIncident(
  { incidentFragment, journal }: GuideRequest['options'],
  cwd: string,
): Promise<SharedIncident | undefined> {
  const saved = journal?.endsWith('.json') ? readJournalFile(journal, cwd) : undefined;
  try {
    if (incidentFragment !== undefined) return await decodeIncident(incidentFragment);
    return saved === undefined ? undefined : parseIncident(saved);
  } catch (cause) {
    const message = `The incident cannot be read. ${(cause as Error).message}`;
    throw new UserError(message, undefined, { cause });
  }
}
