// Works out where each row of each decision leads, as far as a run can get.

import type { DecisionRow } from '../model/decision.ts';
import { findHeading, includeUndos, stepsBelow } from '../model/outline.ts';
import {
  type LinkedPage,
  type Procedure,
  type Route,
  stepKey,
  type Transition,
} from '../model/route.ts';
import { listSteps, rollbackSteps } from '../model/run-order.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { type Library, targetOf } from './library.ts';
import { liveCourse } from './live-steps.ts';

/** Undefined if none of the steps has a decision. */
export function planRoute(
  page: Runbook,
  steps: readonly Step[],
  library: Library | undefined,
): Route | undefined {
  const ways: Record<string, readonly Transition[]> = {};
  const courses: Record<string, Procedure> = {};
  const pages: Record<string, LinkedPage> = {};
  const open: (readonly [Runbook, readonly Step[]])[] = [[page, steps]];
  for (const [from, reached] of open) {
    const main = from.file === page.file ? [steps, reached] : [reached];
    for (const step of reached) {
      const key = stepKey(from.file, step);
      if (step.decision === undefined || Object.hasOwn(ways, key)) continue;
      const leads = step.decision.rows.map(
        (row) => leadToRollback(from, row, main) ?? leadOf(from, row, library),
      );
      ways[key] = leads.map(({ way }) => way);
      for (const { way, to } of leads) {
        if (to === undefined || !('course' in way) || way.course === undefined) continue;
        if (!Object.hasOwn(courses, way.course)) open.push([to.page, to.course.steps]);
        courses[way.course] = to.course;
        if (to.page.file !== page.file) pages[to.page.file] ??= describeLinked(to.page);
      }
    }
  }
  return Object.keys(ways).length === 0 ? undefined : { ways, courses, pages };
}

function describeLinked(page: Runbook): LinkedPage {
  const { title, sha256, digest, runbook } = page;
  const parameters = (runbook?.parameters ?? []).map(({ name }) => name);
  return {
    title,
    sha256,
    ...(runbook?.owner !== undefined && { owner: runbook.owner }),
    digest,
    parameters,
    setup: listSteps(page, 'setup'),
    teardown: ownCourse(page).teardown,
  };
}

/** A live run has no Rollback among its steps, so a row that continues there calls it. */
function leadToRollback(
  page: Runbook,
  row: DecisionRow,
  planned: readonly (readonly Step[])[],
): Lead | undefined {
  if (row.action !== 'continue' || row.link?.page !== '') return undefined;
  const { way, to } = leadOf(page, { ...row, action: 'remedy' }, undefined);
  const isFirst = ({ id }: Step): boolean => id === to?.course.steps[0]?.id;
  if (way.kind !== 'remedy' || !to || planned.some((steps) => steps.some(isFirst)))
    return undefined;
  return rollbackSteps(page).some(isFirst) ? { way: { ...way, kind: 'leave' }, to } : undefined;
}

export interface Lead {
  readonly way: Transition;
  /** What the way's course is, and whose. */
  readonly to?: { readonly page: Runbook; readonly course: Procedure };
}

/** A row that leads nowhere stops the run; `check` refuses such a page before. */
export function leadOf(from: Runbook, row: DecisionRow, library: Library | undefined): Lead {
  const { action, link } = row;
  const page = targetOf(from, row, library);
  if (action === 'return') return { way: { kind: 'return' } };
  if (link === undefined && action === 'continue') return { way: { kind: 'next' } };
  if (page?.runbook === undefined) return { way: { kind: 'stop' } };
  const heading = link?.anchor === undefined ? undefined : findHeading(page, link.anchor);
  if (heading === undefined && link?.anchor !== undefined) return { way: { kind: 'stop' } };
  if (action === 'continue' && page.file === from.file) {
    const below = (step: Step): boolean => step.span.line > (heading?.line ?? 0);
    const inside = heading === undefined ? [] : stepsBelow(page, heading);
    const step = inside[0] ?? listSteps(page, 'body').find((each) => below(each) && !each.remedy);
    return { way: { kind: 'jump', ...(step && { step: step.id }) } };
  }
  const steps = heading === undefined ? ownCourse(page).body : stepsBelow(page, heading);
  if (steps.length === 0) return { way: { kind: 'stop' } };
  const needed = new Set(
    includeUndos([...listSteps(page, 'setup'), ...steps]).flatMap(namesNeededBy),
  );
  const parameters = page.runbook.parameters.filter(({ name }) => !heading || needed.has(name));
  const course = { file: page.file, title: (heading ?? page).title, steps, parameters };
  const key = heading === undefined ? page.file : `${page.file}#${heading.anchor}`;
  const kind = action === 'continue' ? 'leave' : action;
  return { way: { kind, course: key }, to: { page, course } };
}

/** What an operator does on a page: its main path, without Rollback. */
export function ownCourse(page: Runbook): Record<'body' | 'teardown', readonly Step[]> {
  const [setup, body] = [listSteps(page, 'setup'), listSteps(page, 'body')];
  const main = body.filter(({ remedy }) => remedy === undefined);
  const whole = { steps: [...setup, ...main], teardown: listSteps(page, 'teardown') };
  const { steps, teardown } = liveCourse(page, whole, { rollback: false });
  return { body: steps.filter(({ id }) => !setup.some((step) => step.id === id)), teardown };
}
