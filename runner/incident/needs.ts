// Works out which values a step needs from its page or its reader.
import { allSteps, includeUndos } from '../model/outline.ts';
import type { Runbook, Step } from '../model/runbook.ts';
import { namesNeededBy } from '../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../model/used-names.ts';
import { secretNames } from '../plan/secrets.ts';
import { listCaptures } from '../walk/program.ts';
import type { Need } from './command.ts';

/** Returns the variables that a page can supply: parameters, captures, and the elements and lists of loops. */
export function listDeclaredNames(page: Runbook): readonly string[] {
  return [
    ...(page.runbook?.parameters ?? []).map(({ name }) => name),
    ...Object.keys(page.runbook?.captureAliases ?? {}),
    ...allSteps(page).flatMap((step) => [
      ...listCaptures(step),
      ...(step.each ?? []).flatMap(({ element, list }) => [element, list]),
    ]),
  ];
}

/** Returns what one step, or the steps of a transcript, need. `others` has the names that a linking page supplies. */
export function listNeeds(
  steps: readonly [Step, ...Step[]],
  page: Runbook,
  others: readonly string[] = [],
): readonly Need[] {
  const [first] = steps;
  const all = includeUndos(allSteps(page));
  const { each = [], remedy } = all.find(({ undo }) => undo?.id === first.id) ?? first;
  const index = all.findIndex(({ id }) => id === first.id);
  const before = all
    .slice(0, index)
    .filter((step) => step.remedy === undefined || step.remedy === remedy);
  const secrets = secretNames(page, undefined, []);
  const supplied = [...listDeclaredNames(page), ...others];
  const { decision: _, ...plain } = first;
  const code = steps.map((step) => step.code).join('\n');
  const whole = { ...plain, code, each: [], captures: [], isMarkedReadOnly: false };
  const hasLines = first.language === 'shell' || first.isByHand;
  const inCode = hasLines ? usedNames(whole) : [];
  const required = listRequiredNames(whole);
  const compared = namesNeededBy({ ...first, code: '', each: [] });
  return [...new Set([...inCode, ...compared])].flatMap((name): Need | [] => {
    const list = each.find(({ element, only }) => element === name && !only)?.list;
    const last = before.findLast(
      (step) => assigns(step, name) || listCaptures(step).includes(name),
    );
    const isAssigned = !list && last !== undefined && !listCaptures(last).includes(name);
    if (!supplied.includes(name) && !(isAssigned && required.includes(name))) return [];
    // A run would have captured it, whatever the command does without it.
    const isCertain =
      list || required.includes(name) || (last?.captures.includes(name) && !last.each);
    // A program in the step reads it, as in `os.environ["NAME"]` or jq's `env.NAME`.
    const isRead = new RegExp(`\\b(?:env|environ|getenv)\\W{1,3}${name}\\b`).test(code);
    return {
      name,
      ...(list && { list }),
      ...((isAssigned || secrets.includes(name)) && { isSetInShell: true }),
      ...(!inCode.includes(name) && { isForCheck: true }),
      ...(inCode.includes(name) && !isCertain && { isOptional: true }),
      ...(isRead && { isExported: true }),
    };
  });
}

/** The runner's shell has `pipefail`. A reader needs it too where the status of a pipeline decides what runs next. */
export function findPrelude({
  code,
  language,
}: Pick<Step, 'code' | 'language'>): string | undefined {
  // Comments and quoted text are blanked out, unless the quotes contain a command.
  const bare = code.replaceAll(/("(?:[^"\\]|\\.)*")|'[^']*'|(?<!\S)#[^\n]*|\\\n/gs, (_, quoted) =>
    quoted?.includes('$(') ? quoted : ' ',
  );
  // This matches `a | b && c`, and `if a | b; then`.
  const decides = /(?<!\|)\|(?!\|)\s*(?:.*(?:&&|\|\|)|[^\n;]*[;\n]\s*then\b)/.test(bare);
  return language === 'shell' && decides && !bare.includes('pipefail')
    ? 'set -o pipefail'
    : undefined;
}

/** Returns whether a command of the step assigns the variable. `env NAME=…` does not, nor does `NAME=$NAME` in a here-document. */
function assigns({ code }: Step, name: string): boolean {
  const start = String.raw`(?:^|[;&|{]|\b(?:then|else|do|export))\s*`;
  return (
    code.includes(`${name}=`) && new RegExp(`${start}${name}=(?!"?\\$${name}"?$)`, 'm').test(code)
  );
}
