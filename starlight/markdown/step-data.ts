// Works out which values a step needs from its reader, and what pasted output is judged by.
import {
  canJudgePasted,
  namesNeededBy,
  placeholdersOf,
  type Runbook,
  type Step,
  variablesUsedBy,
} from '../../runner/index.ts';
import type { Need, StepData } from '../browser/step-data.ts';
import { publishedSteps } from '../data/published-steps.ts';

/** `steps`: one step, or those of a transcript. */
export function stepData(steps: readonly [Step, ...Step[]], page: Runbook): StepData {
  const [first] = steps;
  const all = publishedSteps(page);
  const before = all.slice(0, all.indexOf(first));
  const loops = (first.each ?? []).filter(({ only }) => only === undefined);
  const secrets = secretsOf(page);
  const supplied = [
    ...(page.runbook?.parameters ?? []).map(({ name }) => name),
    ...before.flatMap(({ captures, decision }) => [
      ...captures,
      ...(decision?.rows ?? []).flatMap((row) => row.captures),
    ]),
    ...[first, ...before].flatMap(({ each = [] }) => each.map(({ element }) => element)),
  ];
  const bare = steps.map((step) => ({ ...step, each: [] }));
  const inCode = bare.flatMap((step) =>
    step.language === 'shell' || step.isByHand ? variablesUsedBy(step) : [],
  );
  const needs = [...new Set(bare.flatMap(namesNeededBy))]
    .filter((name) => supplied.includes(name) && !secrets.includes(name))
    .filter((name) => !steps.some(({ code }) => code.includes(`for ${name} in `)))
    .map((name): Need => {
      const list = loops.find(({ element }) => element === name)?.list;
      const last = before.findLast(
        (step) => isOnWayTo(first, step) && (assigns(step, name) || step.captures.includes(name)),
      );
      return {
        name,
        ...(list ? { list } : last && assigns(last, name) && { isSetInShell: true }),
        ...(!inCode.some((use) => use.name === name) && { isForCheck: true }),
      };
    });
  if (steps.length > 1 || !canJudgePasted(first)) return { needs };
  const { expectations, decision } = first;
  // The table on the page has the rest of each row.
  const rows = decision?.rows.map(({ when, action }) => ({ when, action })) ?? [];
  const check = {
    expectations: expectations.filter((each) => 'stream' in each),
    ...(decision && { decision: { span: decision.span, rows } }),
  };
  return { needs, check, ...(secrets.length > 0 && { secrets }) };
}

function isOnWayTo(later: Step, { remedy }: Step): boolean {
  return remedy === undefined || remedy === later.remedy;
}

/** At the start of a command, so not `env NAME=…`; and not `NAME=$NAME` in a here-document. */
function assigns({ code }: Step, name: string): boolean {
  return new RegExp(
    `(?:^|[;&|{]|\\b(?:then|else|do|export))\\s*${name}=(?!"?\\$${name}"?$)`,
    'm',
  ).test(code);
}

function secretsOf(page: Runbook): readonly string[] {
  const placeholders = publishedSteps(page).flatMap(({ expectations, decision }) => [
    ...expectations.flatMap(placeholdersOf),
    ...(decision?.rows ?? [])
      .flatMap(({ when }) => (when.kind === 'lines' ? when.lines : []))
      .flatMap(({ pieces }) => pieces.filter((piece) => typeof piece !== 'string')),
  ]);
  return [
    ...(page.runbook?.parameters ?? []).flatMap(({ type, name }) =>
      type === 'secret' ? name : [],
    ),
    ...placeholders.flatMap(({ type, capture }) => (type === 'secret' ? (capture ?? []) : [])),
  ];
}
