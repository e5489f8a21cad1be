// The variables that a step takes from its shell. Found in its text, so a name in quotes or in a comment counts too.
import type { Step } from './runbook.ts';
import { classOf } from './step-class.ts';
import { variablesUsedBy } from './step-variables.ts';

const inArithmetic = /\(\(([^()]*)/g;
const inProgram = /\b(?:environ(?:\.get)?|getenv|env|ENV)\s*[.[({]\s*["']?([A-Za-z_]\w*)/g;

/** In the order of their first use, without those that the step sets before it uses them. */
export function usedNames(step: Step): readonly string[] {
  const { code, language } = step;
  const found = (pattern: RegExp): string[] => [...code.matchAll(pattern)].map(([, at = '']) => at);
  if (step.isByHand && language !== 'sql') return [...new Set(found(/\$\{?([A-Za-z_]\w*)/g))];
  if (language !== 'shell') {
    const isSql = language === 'sql';
    const given = variablesUsedBy({ ...step, code: '', each: [] });
    return [...new Set([...(isSql ? [] : found(inProgram)), ...given.map(({ name }) => name)])];
  }
  const counted = found(inArithmetic).flatMap((text) => text.match(/\b[A-Za-z_]\w*/g) ?? []);
  const names = new Set([
    ...variablesUsedBy(step).map(({ name }) => name),
    ...counted,
    ...found(inProgram),
  ]);
  return [...names].filter((name) => !setsFirst(code, name));
}

/** Those whose empty value could lead to a wrong change. */
export function listRequiredNames(step: Step): readonly string[] {
  const isHarmless = classOf(step) === 'read-only' && step.decision === undefined && !step.isByHand;
  return isHarmless ? [] : listUnguardedNames(step);
}

/** Those that the step neither tests nor has a fallback for. */
export function listUnguardedNames(step: Step): readonly string[] {
  const { code, decision, captures } = step;
  const own = [...captures, ...(decision?.rows ?? []).flatMap((row) => row.captures)];
  return usedNames({ ...step, each: [] }).filter(
    (name) =>
      !own.includes(name) &&
      !new RegExp(
        `\\$\\{${name}:?[-+=]|\\s-[nz] "?\\$\\{?${name}\\b(?="?\\}?"? *(?:\\]|&&|\\|\\|))|(?:^|[\\s;&|({])${name}=(?!"?\\$\\{?${name}\\b)|--arg ${name} `,
      ).test(step.language === 'sql' ? (step.command ?? '') : `${code}\n${step.command ?? ''}`),
  );
}

function setsFirst(code: string, name: string): boolean {
  const use = code.search(new RegExp(`\\$\\{?[#!]?${name}\\b`));
  const above = use < 0 ? code : code.slice(0, use);
  // An assignment counts once its command has ended: `A=$A/b` uses the old value.
  const assignment = `(?:^|[;\\n])\\s*(?:export |local |readonly )?${name}=[^;\\n]*(?:[;\\n]|&&)`;
  const loop = `\\b(?:for\\s+|read\\s[^;\\n$]*\\b)${name}\\b`;
  return new RegExp(`${assignment}|${loop}`).test(above);
}
