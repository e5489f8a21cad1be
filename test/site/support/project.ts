// The project's own pages and rules, for tests that compare what is published with what is written.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { config } from '../../../runbook.config.ts';
import { parseRunbook, type Runbook, readAlertRules } from '../../../runner/index.ts';
import { isRunbookFile } from '../../../starlight/markdown/is-runbook.ts';

/** The project's folder. */
export const project = join(import.meta.dirname, '../../..');

/** A runbook under content/ with the path at which the site publishes it. */
export interface PublishedRunbook {
  readonly runbook: Runbook;
  readonly url: string;
}

let ownRunbooks: readonly PublishedRunbook[] | undefined;

/** All published runbooks, read by the runner. A process reads those of the project only once. */
export function publishedRunbooks(root = project): readonly PublishedRunbook[] {
  if (root !== project) return readRunbooks(root);
  ownRunbooks ??= readRunbooks(root);
  return ownRunbooks;
}

function readRunbooks(root: string): readonly PublishedRunbook[] {
  return readdirSync(join(root, 'content'), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.md') && !file.split('/').some((part) => part.startsWith('_')))
    .filter((file) => isRunbookFile(join(root, 'content', file)))
    .sort()
    .flatMap((file) => {
      const path = `content/${file}`;
      const { runbook } = parseRunbook({ path, text: readFileSync(join(root, path)) });
      return runbook.runbook === undefined
        ? []
        : [{ runbook, url: `/${file.replace(/\.md$/, '')}/` }];
    });
}

export const shippedRules = () => readAlertRules(config.alerts, project);
