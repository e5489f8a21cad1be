// Lets `guide` go on with an incident from a browser, which a link or a saved file has brought.
import { UserError } from '../../errors.ts';
import { refuseOtherSystem } from '../../project/alerts/other-system.ts';
import { parseIncident, type SharedIncident } from '../log/entries.ts';
import type { PageLibrary } from '../log/library.ts';
import { decodeIncident } from '../log/link.ts';
import type { GuideRequest } from './guide-request.ts';
import { readJournalFile } from './journal/file.ts';
import { findJournalHome } from './journal/home.ts';
import { importIncident } from './journal/import.ts';
import { describeProcess } from './witness.ts';

/** Returns the path of the journal that now has the incident, or undefined if the options name none. */
export function takeOverIncident(
  { opened, runbook, options, io }: GuideRequest,
  pages: PageLibrary,
  place: string,
): string | undefined {
  const incident = readIncident(options, io.cwd);
  if (incident === undefined) return undefined;
  refuseOtherSystem([incident.labels], place, opened.settings.config);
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
    home: findJournalHome({ opened, io }),
  });
}

function nameStarter({ entries }: SharedIncident): string {
  const first = entries.find((entry) => entry.kind === 'copy' || entry.kind === 'result');
  if (first?.source !== 'runner') return 'a reader in a browser';
  return first.who ?? 'a runner elsewhere';
}

function readIncident(
  { incident, journal }: GuideRequest['options'],
  cwd: string,
): SharedIncident | undefined {
  if (incident !== undefined || !journal?.endsWith('.json')) return incident;
  const saved = readJournalFile(journal, cwd);
  try {
    return parseIncident(saved);
  } catch (cause) {
    return refuseIncident(cause);
  }
}

export function readLinkedIncident(fragment: string): Promise<SharedIncident> {
  return decodeIncident(fragment).catch(refuseIncident);
}

function refuseIncident(cause: unknown): never {
  const message = `The incident cannot be read. ${(cause as Error).message}`;
  throw new UserError(message, undefined, { cause });
}
