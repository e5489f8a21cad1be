// The checks that the config has turned on, for `check` and `lsp`.
import { checkOptional, isTurnedOn, type OptionalSettings } from '../check/check-optional.ts';
import { listShellSteps } from '../check/rules/shellcheck.ts';
import type { Diagnostic } from '../model/diagnostic.ts';
import type { Io } from './io.ts';
import type { LoadedPages } from './load-pages.ts';

/** With their fixtures and scenarios. `notify` is told what could not be checked. */
export async function runOptionalChecks(
  { pages, sources }: Pick<LoadedPages, 'pages' | 'sources'>,
  settings: OptionalSettings,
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
    ? await (await import('./run-shellcheck.ts')).runShellCheck(files.flatMap(listShellSteps), env)
    : undefined;
  if (isWanted && comments === undefined)
    await notify('ShellCheck is not installed, so `check/shellcheck` was skipped');
  return files.flatMap((page) =>
    checkOptional(page, sources.get(page.file) ?? '', settings, comments),
  );
}
