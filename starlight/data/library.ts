// The steps and decisions of all runbooks, as the state machine of an incident needs them.
import { existsSync } from 'node:fs';
import { join, relative } from 'node:path';
import { settings } from 'virtual:runbooks/settings';
import { findLinked, publishPage } from '../../runner/index.ts';
import { pageUrl } from './addresses.ts';
import { listPages } from './runbook-pages.ts';
import { readPage } from './site-data.ts';

export async function publishLibrary() {
  const { root, layout } = settings;
  return (await listPages()).flatMap(({ id, data, filePath }) => {
    if (!data.runbook || !filePath) return [];
    return publishPage(readPage(filePath).runbook, pageUrl(id), (link) => {
      const found = findLinked({ ...layout, file: join(root, filePath) }, link, existsSync);
      return found && relative(root, found);
    });
  });
}
