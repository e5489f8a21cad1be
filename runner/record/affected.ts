// Finds the steps that changed files can affect, and the scenarios that execute them. Pure.
import type { Plan } from '../model/plan.ts';
import type { Step } from '../model/runbook.ts';
import { digestUndo } from './digests.ts';
import { firstLine } from './doubt.ts';
import type { JudgedRun, OpenDoubt } from './judge.ts';

/** What one or several changed files concern. */
export type Concern = {
  /** The first of those files, for messages. */
  readonly file: string;
  /** 0 for the newest change, and more for those of earlier commits. */
  readonly age: number;
} & (
  | { readonly kind: 'everything' }
  /** `commands` has all commands that the config names, so that a call of another one can be told from an unclear one. */
  | { readonly kind: 'command'; readonly command: string; readonly commands: readonly string[] }
  /** `page` is a fixture or a scenario, as the plans name it. */
  | { readonly kind: 'fixture' | 'scenario'; readonly page: string }
);

/** A step, an undo or a scenario that a new run must execute. */
export interface AffectedPlace extends OpenDoubt {
  readonly weight: number;
}

/** Each concern has the same weight in all, so that a wide one leaves time for a narrow one. New ones weigh more. */
export function listAffected(
  concerns: readonly Concern[],
  runs: readonly JudgedRun[],
): readonly AffectedPlace[] {
  return concerns.flatMap((concern) => {
    const places = listConcerned(concern, runs);
    const weight = 1 / places.length / (1 + concern.age) ** 2;
    return places.map((place) => ({ ...place, weight }));
  });
}

function listConcerned(concern: Concern, runs: readonly JudgedRun[]): readonly OpenDoubt[] {
  const message = `\`${concern.file}\` has changed`;
  if (concern.kind === 'everything') return listPlaces(runs, message);
  if (concern.kind === 'command') {
    const callsIt = ({ code }: Step) => mayCall(code, concern.command, concern.commands);
    const places = listPlaces(runs, message, callsIt);
    if (places.length > 0) return places;
    // No page calls it, so one scenario that does has to show that it still works.
    const plans = runs.map(({ plan }) => plan).filter((plan) => listOwnSteps(plan).some(callsIt));
    return plans.length > 0 ? [{ file: concern.file, span: firstLine, message, plans }] : [];
  }
  const users = runs.filter(({ plan }) => plan[concern.kind]?.file === concern.page);
  if (concern.kind === 'fixture') return listPlaces(users, message);
  // A trace has the digest of its scenario, which tells more than git does.
  return users
    .filter(({ recorded }) => recorded?.trace === undefined)
    .map(({ plan }) => ({ file: concern.page, span: firstLine, message, plans: [plan] }));
}

function listOwnSteps({ phases, scenario }: Plan): readonly Step[] {
  const own = phases.filter(({ kind }) => kind !== 'steps').flatMap(({ steps }) => steps);
  return [...own, ...(scenario?.standIn ?? [])];
}

/** Returns each step that the runs execute, and each undo that they have proved, with the plans of those runs. */
export function listPlaces(
  runs: readonly JudgedRun[],
  message: string,
  isWanted: (step: Step) => boolean = () => true,
): readonly OpenDoubt[] {
  const reached = runs.flatMap(({ plan, path, recorded }) =>
    path.flatMap(({ file, step }) => {
      const isProved = recorded?.trace?.undos?.some(({ digest }) => digest === digestUndo(step));
      const undo = step.undo && isProved ? [{ step: step.undo, isOfUndo: true as const }] : [];
      return [{ step }, ...undo].map((place) => ({ ...place, file, plan }));
    }),
  );
  const wanted = reached.filter(({ step }) => !step.isByHand && isWanted(step));
  return [...Map.groupBy(wanted, ({ file, step }) => `${file} ${step.id}`).values()].flatMap(
    (visits) => {
      // If a page's own table has led to an undo, no proof is needed to execute it.
      const plain = visits.filter((visit) => !('isOfUndo' in visit));
      const [first, ...others] = plain.length > 0 ? plain : visits;
      if (first === undefined) return [];
      const { plan: _, step, ...place } = first;
      const plans = [...new Set([first, ...others].map(({ plan }) => plan))];
      return [{ ...place, span: step.span, step: step.id, message, plans }];
    },
  );
}

/** Looks at the text, so that a call also counts behind `ssh`, or in a unit that the step writes. */
export function mayCall(code: string, command: string, known: readonly string[]): boolean {
  const [program = '', first = ''] = command.split(' ');
  const others = known.filter((name) => name.split(' ')[0] === program);
  const lines = code.replaceAll('\\\n', ' ').split('\n');
  return lines.some((line) => {
    const words = line.split(/[\s"'`;|&()<>\\=]+/);
    return words.some((word, at) => {
      if (word !== program && !word.endsWith(`/${program}`)) return false;
      const rest = words.slice(at + 1);
      if (beginsWith(rest, command)) return true;
      if (others.some((name) => beginsWith(rest, name))) return false;
      // Options may stand before the command, and a variable or `xargs` may supply any command.
      return rest.includes(first) || rest[0]?.startsWith('$') === true || words.includes('xargs');
    });
  });
}

function beginsWith(args: readonly string[], command: string): boolean {
  const [, ...words] = command.split(' ');
  return words.every((word, at) => args[at] === word);
}
