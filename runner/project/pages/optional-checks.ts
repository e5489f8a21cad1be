// The checks that the config has turned on, for `check` and `lsp`.

import type { Diagnostic } from '../../model/diagnostic.ts';
import { allSteps } from '../../model/outline.ts';
import type { Runbook } from '../../model/runbook.ts';
import { namesSetBy } from '../../model/step-variables.ts';
import {
  checkOptional,
  isTurnedOn,
  type OptionalSettings,
} from '../../page/check/check-optional.ts';
import { outgoingLinks } from '../../plan/library.ts';
import { wallClockMs } from '../../run/timestamp.ts';
import type { Io } from '../../system/io.ts';
import type { RunbookConfig } from '../config/runbook-config.ts';
import type { LoadedPages } from './load-pages.ts';

/** With their fixtures and scenarios. `notify` is told what could not be checked. */
export async function runOptionalChecks(
  { pages, sources }: Pick<LoadedPages, 'pages' | 'sources'>,
  settings: OptionalSettings & Pick<RunbookConfig, 'env' | 'secrets' | 'targets'>,
  env: Io['env'],
  notify: (text: string) => unknown,
): Promise<readonly Diagnostic[]> {
  const all = pages.flatMap(({ runbook, fixture, scenarios = [] }) => [
    runbook,
    fixture,
    ...scenarios.flatMap((each) => [each.scenario, each.fixture]),
  ]);
  const files = [
    ...new Map(all.flatMap((page) => (page ? [[page.file, page] as const] : []))).values(),
  ];
  const isWanted = isTurnedOn('check/shellcheck', settings);
  const comments = isWanted
    ? await (await import('./run-shellcheck.ts')).runShellCheck(files, env)
    : undefined;
  if (isWanted && comments === undefined)
    await notify('ShellCheck is not installed, so `check/shellcheck` was skipped');
  const places = [settings, ...Object.values(settings.targets ?? {})];
  const supplied = new Set([
    ...places.flatMap(({ env: own = {}, secrets = [] }) => [...Object.keys(own), ...secrets]),
    ...listSharedNames(files, pages),
  ]);
  return files.flatMap((page) =>
    checkOptional(page, sources.get(page.file) ?? '', settings, {
      comments,
      supplied,
      now: wallClockMs(),
    }),
  );
}

/** What fixtures capture, and what pages that lead to each other leave in their common shell. */
function listSharedNames(
  files: readonly Runbook[],
  pages: LoadedPages['pages'],
): readonly string[] {
  const libraries = new Set(pages.flatMap(({ library }) => library ?? []));
  const linked = [...libraries].flatMap((library) => [...library.pages.values()]);
  const callers = files.filter((page) => outgoingLinks(page).length > 0);
  const fixtures = files.filter(({ fixture }) => fixture !== undefined);
  return [
    ...fixtures.flatMap((page) => allSteps(page).flatMap(({ captures }) => captures)),
    ...[...new Set([...linked, ...callers])].flatMap((page) => [
      ...allSteps(page).flatMap(namesSetBy),
      ...(page.runbook?.parameters ?? []).map(({ name }) => name),
    ]),
  ];
}
