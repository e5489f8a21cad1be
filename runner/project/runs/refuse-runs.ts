// Usage errors that keep a selection of pages from running.

import { NothingToDo, UserError } from '../../errors.ts';
import { allSteps } from '../../model/outline.ts';
import { listAnswerNames } from '../../model/question.ts';
import { rollbackSteps } from '../../model/run-order.ts';
import { type PlanProblem, undeclaredParameters } from '../../plan/parameters.ts';
import { settersOf } from '../../plan/unset-variables.ts';
import type { ResolvedTarget } from '../config/targets.ts';
import type { LoadedPage } from '../pages/load-pages.ts';

export function withoutScenario([first]: readonly LoadedPage[]): NothingToDo {
  return new NothingToDo(
    `\`${first?.runbook.file}\` has no scenario of its own that can run, and no fixture`,
    'run the pages that lead to it; on a real system, use `--target` or `runbook guide`',
  );
}

/** On a fixture Rollback runs anyway, and a page without one would run nothing but its Setup. */
export function refuseIdleRollback(
  pages: readonly LoadedPage[],
  { rollback }: { readonly rollback?: boolean },
  target: ResolvedTarget | undefined,
): void {
  if (rollback !== true) return;
  if (target === undefined)
    throw new UserError('`--rollback` needs `--target`: a test runs Rollback after the steps');
  const file = pages.find(({ runbook }) => rollbackSteps(runbook).length === 0)?.runbook.file;
  if (file === undefined) return;
  throw new UserError(
    `\`${file}\` has no step of its main path below a heading \`Rollback\``,
    `\`runbook plan ${file}\` lists its steps`,
  );
}

/** A parameter that no page declares is probably misspelt. A live run also takes the variables that steps set. */
export function refuseUndeclared(
  pages: readonly LoadedPage[],
  { param = {} }: { readonly param?: Readonly<Record<string, string>> },
  isLive = false,
): void {
  if (Object.keys(param).length === 0) return;
  const libraries = new Set(pages.flatMap(({ library }) => library ?? []));
  const setters = isLive ? pages.map(({ runbook }) => settersOf(runbook)) : [];
  const reached = [
    ...pages.map(({ runbook }) => runbook),
    ...[...libraries].flatMap((each) => [...each.pages.values()]),
  ];
  const answers = new Set(listAnswerNames(reached.flatMap(allSteps)));
  const [name] = undeclaredParameters(
    reached,
    Object.keys(param).filter((given) => ![answers, ...setters].some((names) => names.has(given))),
  );
  if (name === undefined) return;
  const file = pages.length === 1 ? pages[0]?.runbook.file : undefined;
  const known = pages.flatMap(({ runbook }) => [
    ...(runbook.runbook?.parameters ?? []).map((parameter) => parameter.name),
    ...listAnswerNames(allSteps(runbook)),
  ]);
  const names = [...new Set(known)].map((each) => `\`${each}\``);
  throw new UserError(
    `Unexpected \`--param ${name}=…\`, expected a parameter of ${file === undefined ? 'one of the pages' : `\`${file}\``}`,
    names.length === 0 ? 'there are no parameters' : `known parameters: ${names.join(', ')}`,
  );
}

export type Refusal = Pick<PlanProblem, 'message' | 'hint'>;

/** Reports all problems at once, so that the caller can fix them in one go. */
export function refuseProblems(problems: readonly Refusal[]): void {
  if (problems.length === 0) return;
  const messages = new Set(problems.map(({ message }) => message));
  const hints = new Set(problems.flatMap(({ hint }) => (hint === undefined ? [] : [hint])));
  throw new UserError(
    [...messages].join('\nerror: '),
    hints.size === 0 ? undefined : [...hints].join('\nhint: '),
  );
}
