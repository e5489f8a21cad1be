// The project's runbooks as the site publishes them for the browser.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { SiteLibrary } from '../../../runner/incident/log/index.ts';
import { findLinked, publishPage } from '../../../runner/index.ts';
import { project, publishedRunbooks } from './project.ts';

export function readLibrary(root = project): SiteLibrary {
  const pages = publishedRunbooks(root).map(({ runbook, url }) =>
    publishPage(runbook, url, (link) => {
      const found = findLinked(
        { folder: join(root, 'content'), file: join(root, runbook.file) },
        link,
        existsSync,
      );
      return found && relative(root, found);
    }),
  );
  return new SiteLibrary(JSON.parse(JSON.stringify(pages)));
}
