// Formats the diagnosis of an alert as Markdown for a ticket: what was run, what it printed, and what comes next.

import { readArray } from '../../execute/bindings.ts';
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { HandOver, RunbookReport, StepReport } from '../../model/report.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { describeClass } from '../../model/step-class.ts';
import { namesSetBy } from '../../model/step-variables.ts';
import { listRequiredNames, usedNames } from '../../model/used-names.ts';
import { alertSlug, runbookUrlPath } from '../../parse/alert-slug.ts';
import type { Library } from '../../plan/library.ts';
import { fenced, markdownText } from '../../report/markdown-text.ts';
import { describeOmission } from '../../report/reservations.ts';
import { safeLine, safeLines } from '../../report/safe-lines.ts';
import { fillIn, hideLikelySecret } from '../guide/page/briefing.ts';

type Values = Readonly<Record<string, string>>;

/** At the step before which the run has stopped. Not masked. */
export interface NextValues {
  /** Parameters and captures. */
  readonly values: Values;
  /** The directory, and the variables that the step uses. */
  readonly shell: Readonly<Record<string, string | null>>;
}

export interface Diagnosis {
  readonly next: NextValues;
  readonly plan: Plan;
  readonly library: Library | undefined;
  readonly run: RunbookReport;
  readonly labels: Values;
  /** Parameters and captures after the last step. Not masked. */
  readonly values: Values;
  readonly mask: (text: string) => string;
  /** Address of the site. */
  readonly docs: string | undefined;
}

export function ticketMarkdown(diagnosis: Diagnosis): string {
  const { plan, run, labels, mask } = diagnosis;
  const { alertname, ...others } = labels;
  const ran = run.steps.filter(({ outcome }) => outcome !== 'skip');
  const blocks = [
    [`# ${markdownText(mask([alertname, run.title].filter(Boolean).join(': ')))}`],
    [
      ...Object.entries(others).map(([name, value]) => `- Label ${code(mask(`${name}=${value}`))}`),
      `- Page ${code(run.file)}, on ${code(plan.target?.name ?? 'local')}, at ${run.startedAt}`,
      '- Only read-only steps have run.',
    ],
    ...ran.flatMap((step) => stepBlocks(step, diagnosis)),
    ...(run.leftOut ?? []).map((each) => [
      `Left out: ${markdownText(describeOmission(each).replaceAll('`', ''))}`,
    ]),
    ['## Next'],
    ...nextBlocks(diagnosis),
  ];
  return `${blocks.map((lines) => lines.join('\n')).join('\n\n')}\n`;
}

type Blocks = readonly (readonly string[])[];

function stepBlocks(report: StepReport, diagnosis: Diagnosis): Blocks {
  const { id, title, file, each = {}, row, reason, stdout = '', stderr = '' } = report;
  const step = stepOf(pageOf(file, diagnosis), id);
  const elements = Object.entries(each).map(([name, value]) => ` for ${code(`${name}=${value}`)}`);
  return [
    [`## ${markdownText(title || id)}${elements.join('')}`],
    fenced(safeLines(diagnosis.mask(step.code)), languageOf(step)),
    stdout === '' ? ['No standard output.'] : fenced(safeLines(stdout), 'text'),
    ...(stderr === '' ? [] : [['Standard error:'], fenced(safeLines(stderr), 'text')]),
    ...(row ? [[`Row followed: ${row.when} → ${markdownText(row.action)}`]] : []),
    ...(reason === undefined ? [] : [[`**Did not hold:** ${markdownText(reason)}`]]),
  ];
}

function nextBlocks(diagnosis: Diagnosis): Blocks {
  const { run } = diagnosis;
  const { handOver } = run;
  if (run.outcome === 'pass') return [['The page has reached its end, and asks for no change.']];
  const link = linkTo(pageOf(handOver?.file ?? run.file, diagnosis), diagnosis);
  return [
    ...(handOver
      ? handOverBlocks(handOver, diagnosis)
      : [[markdownText(run.reason ?? run.outcome)]]),
    ...(link === undefined ? [] : [[`<${link}>`]]),
    ['To go on at a terminal:'],
    fenced([guideCommand(diagnosis)], 'sh'),
  ];
}

function handOverBlocks(
  { kind, reason, file, step: id, line }: HandOver,
  diagnosis: Diagnosis,
): Blocks {
  const place = code(`${file}:${line}`);
  if (kind === 'escalation') return [[`A person takes over (${place}): ${markdownText(reason)}`]];
  const step = stepOf(pageOf(file, diagnosis), id);
  const earlier = diagnosis.run.steps
    .filter(({ outcome }) => outcome === 'pass')
    .map((each) => stepOf(pageOf(each.file, diagnosis), each.id));
  const { values, missing } = findValues(step, earlier, diagnosis);
  const text = diagnosis.mask(step.code);
  const what = step.isByHand ? 'by hand' : markdownText(describeClass(step));
  const assignments = Object.entries(values).map(([name, value]) => {
    const items = readArray(value);
    return `${name}=${items ? `(${items.map(shellWord).join(' ')})` : shellWord(value)}`;
  });
  const hasMoved = earlier.some((each) => /(?:^|[;&\n])\s*(?:cd|pushd)\s/.test(each.code));
  const guards = [
    ...missing.map((name) => `: "\${${name}:?set it first}"`),
    ...(hasMoved ? [`cd ${shellWord(diagnosis.mask(diagnosis.next.shell['PWD'] ?? ''))}`] : []),
  ];
  const isShell = step.language === 'shell';
  const command = guards.length > 0 ? `${guards.join(' && ')} && {\n${text}\n}` : text;
  const words = new Set(step.code.split(/[\s;&|()`]+/));
  const functions = earlier
    .flatMap((each) => each.code.match(/[\w-]+(?=\s*\(\)\s*[{(])/g) ?? [])
    .filter((name) => words.has(name));
  const lacking = [...missing, ...functions.map((name) => `${name}()`)].map(code);
  return [
    [`${markdownText(step.title)}: step ${code(id)} (${what}, ${place}) has not run.`],
    ...(lacking.length > 0
      ? [
          [
            `Missing here: ${lacking.join(', ')}. Set what is missing as the page does, or use the guide.`,
          ],
        ]
      : []),
    ...(!isShell && !step.isByHand && assignments.length > 0
      ? [fenced(safeLines(`export ${assignments.join(' ')}`), 'bash')]
      : []),
    step.isByHand
      ? fenced(safeLines(fillIn(text, values)), 'text')
      : fenced(safeLines(isShell ? [...assignments, command].join('\n') : text), languageOf(step)),
  ];
}

/** A value that a step has computed may be a secret that nobody listed, so it is given only if the ticket has it already. */
function findValues(step: Step, earlier: readonly Step[], diagnosis: Diagnosis) {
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
  const names = usedNames({ ...step, each: [] }).filter(isOfRun);
  const plain = names.flatMap((name) => {
    const value = next.shell[name] ?? null;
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
    missing: names.filter(
      (name) =>
        !Object.hasOwn(values, name) && (next.shell[name] !== null || required.includes(name)),
    ),
  };
}

function withoutSecrets(values: Values, { plan, mask }: Diagnosis): readonly [string, string][] {
  return Object.entries(values).filter(
    ([name, value]) =>
      !plan.secrets.includes(name) && hideLikelySecret(name, mask(value)) === value,
  );
}

/** The address that alerts have for the page; for a page without one, that of the alert's own page. */
function linkTo(page: Runbook, diagnosis: Diagnosis): string | undefined {
  const { docs, plan } = diagnosis;
  const values = { ...diagnosis.values, ...diagnosis.next.values };
  if (docs === undefined) return undefined;
  const [slug] = [...(page.runbook?.alerts ?? []).map(alertSlug), ...(page.runbook?.aliases ?? [])];
  if (slug === undefined)
    return page.file === plan.runbook.file ? undefined : linkTo(plan.runbook, diagnosis);
  const url = new URL(`${docs.replace(/\/$/, '')}${runbookUrlPath(slug)}`);
  for (const [name, value] of withoutSecrets(values, diagnosis))
    if (page.runbook?.parameters.some((parameter) => parameter.name === name))
      url.searchParams.set(name, value);
  return url.href;
}

function guideCommand(diagnosis: Diagnosis): string {
  const { runbook, target, route } = diagnosis.plan;
  const visited = new Set(diagnosis.run.steps.map(({ file }) => file));
  const labelled = Object.values(route?.courses ?? {})
    .flatMap((course) => (visited.has(course.file) ? course.parameters : []))
    .flatMap(({ name, label = '' }) =>
      Object.hasOwn(diagnosis.labels, label) ? [[name, diagnosis.labels[label]]] : [],
    );
  const parameters = { ...Object.fromEntries(labelled), ...diagnosis.plan.parameters };
  const words = [
    runbook.file,
    ...(target ? ['--target', target.name] : []),
    ...withoutSecrets(parameters, diagnosis).flatMap((pair) => ['--param', pair.join('=')]),
  ];
  return safeLine(`runbook guide ${words.map(shellWord).join(' ')}`);
}

function pageOf(file: string, { library, plan }: Diagnosis): Runbook {
  return library?.pages.get(file) ?? plan.runbook;
}

function stepOf(page: Runbook, id: string): Step {
  const step = allSteps(page).find((each) => each.id === id);
  if (step === undefined) throw new Error(`\`${page.file}\` has no step \`${id}\``);
  return step;
}

function languageOf({ language }: Step): string {
  return language === 'shell' ? 'bash' : language;
}

function shellWord(value: string): string {
  return /^[\w@%+=:,./-]+$/.test(value) ? value : `'${value.replaceAll("'", `'\\''`)}'`;
}

function code(text: string): string {
  const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map(({ length }) => length));
  const [mark, room] = ['`'.repeat(longest + 1), longest > 0 ? ' ' : ''];
  return `${mark}${room}${safeLine(text)}${room}${mark}`;
}
