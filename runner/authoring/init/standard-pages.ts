// The tested pages that `init` writes for the usual alerts of node_exporter and kube-prometheus.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { standardPagesFolder } from '../../system/shipped-files.ts';
import type { Layout } from './first-lab.ts';
import type { FirstFile } from './first-pages.ts';

/** Each is a folder of pages, with its own scenarios and fixture. */
type Platform = 'hosts' | 'kubernetes';

interface StandardPages {
  /** The alerts that have got a page, and so need no draft. */
  readonly alerts: readonly string[];
  /** The pages and their scenarios. */
  readonly files: readonly FirstFile[];
}

const alertsOfPage = /^ {2}alerts: \[(.+)\]$/m;
const alertOfScenario = /^ {2}alert: (\w+)$/m;

/** A page lists only the wanted alerts, because `check` reports one that no rule defines. */
export function chooseStandardPages(
  platform: Platform,
  isWanted: (alert: string) => boolean,
  layout: Layout,
): StandardPages {
  const scenarios = readShipped(platform, '_scenarios');
  const alerts: string[] = [];
  const files: FirstFile[] = [];
  for (const page of readShipped(platform, '.')) {
    const listed = alertsOfPage.exec(page.text)?.[1]?.split(', ') ?? [];
    const wanted = listed.filter(isWanted);
    if (wanted.length === 0) continue;
    alerts.push(...wanted);
    files.push({
      path: join(layout.pages, page.path),
      text: page.text.replace(alertsOfPage, `  alerts: [${wanted.join(', ')}]`),
    });
    for (const { path, text } of scenarios) {
      const alert = alertOfScenario.exec(text)?.[1] ?? '';
      if (!listed.includes(alert)) continue;
      // The alerts of one page have the same labels, so any of them can begin the scenario.
      const chosen = wanted.includes(alert) ? alert : wanted[0];
      files.push({
        path: join(layout.tests, path),
        text: text.replace(alertOfScenario, `  alert: ${chosen}`),
      });
    }
  }
  return { alerts, files };
}

export function listFixtureFiles(platform: Platform, { tests }: Layout): readonly FirstFile[] {
  return readShipped(platform, '_fixtures').map(({ path, text }) => ({
    path: join(tests, path),
    text,
  }));
}

/** The manifest and the image for `runbook receive` in a pod. `install` is the command that installs the project's packages. */
export function listReceiverFiles(install: string): readonly FirstFile[] {
  return readShipped('kubernetes', 'receiver').map(({ path, text }) => ({
    path,
    text: text.replace(/^RUN npm ci$/m, `RUN ${install}`),
  }));
}

/** The paths of the result are relative to the platform's folder. */
function readShipped(platform: Platform, folder: string): readonly FirstFile[] {
  const root = join(standardPagesFolder, platform);
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ name }) => join(folder, name))
    .toSorted()
    .map((path) => ({ path, text: readFileSync(join(root, path), 'utf8') }));
}
