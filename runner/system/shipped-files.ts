// Where the files are that the package ships beside its programs, such as the guides.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The path of `content` relative to the bundle. It is not defined when running from the sources. */
declare const RUNBOOK_PAGES: string | undefined;

export const manualFolder = fileURLToPath(
  new URL(typeof RUNBOOK_PAGES === 'undefined' ? '../../content/' : RUNBOOK_PAGES, import.meta.url),
);

export const standardPagesFolder = join(manualFolder, '../examples/standard');
