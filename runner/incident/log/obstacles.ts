// Says what stands between a step and its start. `run`, `guide`, `mcp` and the browser all ask here, and differ only in
// whom they can ask to remove an obstacle.
import type { Leftover } from '../../model/leftover.ts';
import { allSteps } from '../../model/outline.ts';
import type { Place } from '../../model/place.ts';
import type { Step } from '../../model/runbook.ts';
import { classOf, isChange } from '../../model/step-class.ts';
import { listUnguardedNames } from '../../model/used-names.ts';
import type { WalkCursor } from './cursor.ts';
import { listHolds } from './holds/holds.ts';
import type { Hold } from './holds/way.ts';
import { readStanding } from './step-state.ts';
import type { History } from './visit.ts';

export type Obstacle =
  /** Nobody at this run can remove it. */
  | { readonly kind: 'refusal'; readonly reason: string }
  /** These variables have no value, or one that does not suit them. */
  | { readonly kind: 'value'; readonly names: readonly string[] }
  | Caution
  /** The operator must agree to the step. If it or a step after it is `unconfirmed`, that takes the target's name. */
  | { readonly kind: 'consent'; readonly unconfirmed: Step | undefined }
  | { readonly kind: 'second-person' };

/** Only a person gets past a caution, by the action that is named for it. */
export type Caution =
  | { readonly kind: 'place'; readonly recorded: Place; readonly now: Place }
  | { readonly kind: 'hold'; readonly holds: readonly Hold[] }
  | ({ readonly kind: 'leftover' } & Leftover);

/** What the policy of the target says about a step. */
export interface Ruling {
  readonly refusal?: string | undefined;
  /** The step, or one that the run may need after it, about which the policy wants a person asked. */
  readonly unconfirmed?: Step | undefined;
  readonly needsSecondPerson: boolean;
}

/** What people have said about the step as they were shown it. It counts for one execution. */
export interface Granted {
  /** A person has overridden another place or a leftover. The override of a hold is in the log. */
  readonly isOverridden?: boolean;
  readonly hasConsent?: boolean;
  readonly hasSecondPerson?: boolean;
}

/** What the log does not say. A browser knows no target, and so no place and no leftover. */
export interface Circumstances {
  /** The variables that the step uses, and that have no value that suits them. */
  readonly lacking: readonly string[];
  readonly ruling: Ruling;
  /** Present if the step belongs to another place than the one where it would act. */
  readonly places?: { readonly recorded: Place; readonly now: Place } | undefined;
  readonly leftover?: Leftover | undefined;
  readonly granted?: Granted;
}

/** One step, or the steps of a transcript. The cursor stands there, with today's values. */
export interface Attempt {
  readonly file: string;
  readonly steps: readonly [Step, ...Step[]];
  readonly cursor: WalkCursor;
  /** The operator has typed the step. It is on no way through a page, so no step holds it. */
  readonly isTyped?: true | undefined;
}

/** Returns the obstacles in the order in which they must be removed. The step may start if there are none. */
export function assessStep(
  history: History,
  attempt: Attempt,
  { lacking, ruling, places, leftover, granted = {} }: Circumstances,
): readonly Obstacle[] {
  const { file, steps, cursor } = attempt;
  const names = lacking.filter((name) => isIndispensable(history, attempt, name));
  const holds = attempt.isTyped ? [] : listHolds(history, file, steps, cursor);
  const obstacles: Obstacle[] = [];
  if (ruling.refusal !== undefined) obstacles.push({ kind: 'refusal', reason: ruling.refusal });
  if (names.length > 0) obstacles.push({ kind: 'value', names });
  if (places && !granted.isOverridden) obstacles.push({ kind: 'place', ...places });
  if (holds.length > 0) obstacles.push({ kind: 'hold', holds });
  if (leftover && !granted.isOverridden) obstacles.push({ kind: 'leftover', ...leftover });
  if (steps.some((step) => needsConsent(step, ruling)) && !granted.hasConsent)
    obstacles.push({ kind: 'consent', unconfirmed: ruling.unconfirmed });
  if (ruling.needsSecondPerson && !granted.hasSecondPerson)
    obstacles.push({ kind: 'second-person' });
  return obstacles;
}

export function needsConsent(step: Step, { unconfirmed, needsSecondPerson }: Ruling): boolean {
  return isChange(step) || step.isByHand === true || unconfirmed !== undefined || needsSecondPerson;
}

export function findHolds(obstacles: readonly Obstacle[]): readonly Hold[] {
  return obstacles.flatMap((obstacle) => (obstacle.kind === 'hold' ? obstacle.holds : []));
}

export function isCaution(obstacle: Obstacle): obstacle is Caution {
  return obstacle.kind === 'place' || obstacle.kind === 'hold' || obstacle.kind === 'leftover';
}

/**
 * A step that only reads may do without a value that is simply not on its path. But it would check the wrong thing
 * without one whose step was skipped or has not passed.
 */
function isIndispensable(history: History, { file, steps }: Attempt, name: string): boolean {
  if (steps.some((step) => classOf(step) !== 'read-only' || step.isByHand)) return true;
  const page = history.library.pages.get(file);
  if (!page || !steps.some((step) => listUnguardedNames(step).includes(name))) return false;
  return allSteps(page)
    .filter(({ captures }) => captures.includes(name))
    .map((step) => readStanding(history, { file, step }, {}).state)
    .some((state) => state === 'skipped' || state === 'failed' || state === 'open');
}
