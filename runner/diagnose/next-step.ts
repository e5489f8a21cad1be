// The step at which a diagnosis has stopped, in a form that can be pasted into a new shell. Pure.
import { fillIn } from '../commands/guide/page/briefing.ts';
import { readArray } from '../execute/bindings.ts';
import { findPrelude } from '../incident/needs.ts';
import type { Step } from '../model/runbook.ts';
import { describeClass } from '../model/step-class.ts';
import { namesSetBy } from '../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../model/used-names.ts';
import { safeLines } from '../report/safe-lines.ts';
import { type Diagnosis, findStep, pageOf, type Values, withoutSecrets } from './diagnosis.ts';
import { type Environment, findEnvironment } from './environment.ts';
import { readLeadIn } from './lead-in.ts';

export interface NextStep {
  readonly title: string;
  readonly step: string;
  /** Its class, or `by hand`. */
  readonly risk: string;
  /** The page's text above it. */
  readonly note: string;
  /** Variables and functions that the reader must supply. */
  readonly missing: readonly string[];
  readonly blocks: readonly { readonly language: string; readonly code: string }[];
}

export function describeNextStep(
  diagnosis: Diagnosis,
  sources: ReadonlyMap<string, string>,
): NextStep | undefined {
  const { handOver } = diagnosis.run;
  if (handOver === undefined || handOver.kind === 'escalation') return undefined;
  const step = findStep({ file: handOver.file, id: handOver.step }, diagnosis);
  const earlier = diagnosis.run.steps
    .filter(({ outcome }) => outcome === 'pass')
    .map((each) => findStep(each, diagnosis));
  const environment = findEnvironment(step, earlier, diagnosis);
  const { values, missing } = findValues(step, earlier, environment.names, diagnosis);
  const text = diagnosis.mask(step.code);
  const assignments = Object.entries(values).map(([name, value]) => {
    const items = readArray(value);
    return `${name}=${items ? `(${items.map(shellWord).join(' ')})` : shellWord(value)}`;
  });
  const hasMoved = earlier.some((each) => /(?:^|[;&\n])\s*(?:cd|pushd)\s/.test(each.code));
  const directory = hasMoved
    ? [`cd ${shellWord(diagnosis.mask(diagnosis.next.shell['PWD'] ?? ''))}`]
    : [];
  const guards = [
    ...environment.loaders.map(diagnosis.mask),
    ...missing.map((name) => `: "\${${name}:?set it first}"`),
    ...directory,
  ];
  const isShell = step.language === 'shell';
  const command = guards.length > 0 ? `${guards.join(' && ')} && {\n${text}\n}` : text;
  const words = new Set(step.code.split(/[\s;&|()`]+/));
  const functions = earlier
    .flatMap((each) => each.code.match(/[\w-]+(?=\s*\(\)\s*[{(])/g) ?? [])
    .filter((name) => words.has(name));
  const block = (language: string, code: string) => ({
    language,
    code: safeLines(code).join('\n'),
  });
  const exports =
    assignments.length > 0 && !step.isByHand
      ? [block('bash', `export ${assignments.join(' ')}`)]
      : [];
  return {
    title: step.title || step.id,
    step: step.id,
    risk: step.isByHand ? 'by hand' : describeClass(step),
    note: diagnosis.mask(
      readLeadIn(sources.get(handOver.file) ?? '', pageOf(handOver.file, diagnosis), step),
    ),
    missing: [...missing, ...functions.map((name) => `${name}()`)],
    blocks:
      isShell && !step.isByHand
        ? [
            block(
              'bash',
              [findPrelude(step) ?? [], enclose(assignments, environment, command)]
                .flat()
                .join('\n'),
            ),
          ]
        : [
            ...exports,
            step.isByHand ? block('text', fillIn(text, values)) : block(step.language, text),
          ],
  };
}

/** A subshell keeps the page's environment out of the reader's later commands. */
function enclose(
  assignments: readonly string[],
  { names, removed, loaders }: Environment,
  command: string,
): readonly string[] {
  if (names.length + removed.length + loaders.length === 0) return [...assignments, command];
  const exported = assignments.map((text) =>
    names.includes(text.replace(/=.*/s, '')) ? `export ${text}` : text,
  );
  return ['(', ...exported, ...removed.map((name) => `unset ${name}`), command, ')'];
}

/** A value that a step has computed may be a secret that nobody listed, so it is given only if the ticket has it already. */
function findValues(
  step: Step,
  earlier: readonly Step[],
  exported: readonly string[],
  diagnosis: Diagnosis,
) {
  const { next, run, plan } = diagnosis;
  const printed = [
    ...earlier.map((each) => each.code),
    ...run.steps.map(({ stdout }) => stdout),
  ].join('\n');
  const known = { ...plan.target?.env, ...next.values };
  const isOfRun = (name: string): boolean =>
    Object.hasOwn(known, name) ||
    plan.secrets.includes(name) ||
    (next.shell[name] !== null &&
      earlier.some((each) =>
        new RegExp(`(?<![\\w$\{])${name}\\b|(?:^|[;&])\\s*(?:\\.|source|eval) `, 'm').test(
          each.code,
        ),
      )) ||
    earlier.some((each) => namesSetBy(each).includes(name));
  const names = [...new Set([...usedNames({ ...step, each: [] }).filter(isOfRun), ...exported])];
  const plain = names.flatMap((name) => {
    const value = Object.hasOwn(next.shell, name)
      ? (next.shell[name] ?? null)
      : (known[name] ?? null);
    const isShown =
      value !== null &&
      (value === next.values[name] ||
        (readArray(value) ?? [value]).every((each) => printed.includes(each)));
    return isShown ? [[name, value]] : [];
  });
  const values: Values = Object.fromEntries(withoutSecrets(Object.fromEntries(plain), diagnosis));
  const required = listRequiredNames(step);
  return {
    values,
    missing: [
      ...names.filter(
        (name) =>
          !Object.hasOwn(values, name) && (next.shell[name] !== null || required.includes(name)),
      ),
      ...diagnosis.missing.filter(
        (name) => usedNames(step).includes(name) && !names.includes(name),
      ),
    ],
  };
}

export function shellWord(value: string): string {
  return /^[\w@%+=:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
}
