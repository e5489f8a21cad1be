// Where the pages of the diagnostics are published.
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { LoadedConfig } from './config.ts';

/** Undefined if `docs` is the project's own site, and that has no such pages. */
export function findDiagnosticsSite({
  config: { docs, alerts, site },
  folder,
}: LoadedConfig): string | undefined {
  const trim = (url = ''): string => url.replace(/\/$/, '');
  const published = alerts && 'rules' in alerts ? alerts : undefined;
  const own = published ? trim(published.url) === trim(docs) && published : site;
  return own && !existsSync(resolve(folder, own.folder, 'reference/errors')) ? undefined : docs;
}
