// Formats the diagnosis of an alert as Markdown for a ticket: what was run, what it printed, and what comes next.
import { allSteps } from '../../model/outline.ts';
import type { Plan } from '../../model/plan.ts';
import type { HandOver, RunbookReport, StepReport } from '../../model/report.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { describeClass } from '../../model/step-class.ts';
import { alertSlug, runbookUrlPath } from '../../parse/alert-slug.ts';
import type { Library } from '../../plan/library.ts';
import { fenced, markdownText } from '../../report/markdown-text.ts';
import { safeLine, safeLines } from '../../report/safe-lines.ts';
import { fillIn, hideLikelySecret } from '../guide/page/briefing.ts';
import { usedNames } from '../guide/page/used-names.ts';

type Values = Readonly<Record<string, string>>;

export interface Diagnosis {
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
  const values = shownValues(file, id, diagnosis, usedNames(step));
  const text = diagnosis.mask(step.code);
  const what = step.isByHand ? 'by hand' : markdownText(describeClass(step));
  const assignments = Object.entries(values).map(([name, value]) => `${name}=${shellWord(value)}`);
  return [
    [`${markdownText(step.title)}: step ${code(id)} (${what}, ${place}) has not run.`],
    step.isByHand
      ? fenced(safeLines(fillIn(text, values)), 'text')
      : fenced(
          safeLines([...(step.language === 'shell' ? assignments : []), text].join('\n')),
          languageOf(step),
        ),
  ];
}

/** Those of `names` that the step would get. Secrets are left out. */
function shownValues(
  file: string,
  id: string,
  diagnosis: Diagnosis,
  names: readonly string[],
): Values {
  const { run, values } = diagnosis;
  const defaults = (pageOf(file, diagnosis).runbook?.parameters ?? []).flatMap((parameter) =>
    parameter.default === undefined ? [] : [[parameter.name, parameter.default] as const],
  );
  const { each } = run.steps.findLast((step) => step.file === file && step.id === id) ?? {};
  const all = { ...Object.fromEntries(defaults), ...values, ...each };
  return Object.fromEntries(
    withoutSecrets(all, diagnosis).filter(([name]) => names.includes(name)),
  );
}

function withoutSecrets(values: Values, { plan, mask }: Diagnosis): readonly [string, string][] {
  return Object.entries(values).filter(
    ([name, value]) =>
      !plan.secrets.includes(name) && hideLikelySecret(name, mask(value)) === value,
  );
}

/** The address that alerts have for the page; for a page without one, that of the alert's own page. */
function linkTo(page: Runbook, diagnosis: Diagnosis): string | undefined {
  const { docs, plan, values } = diagnosis;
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
  const { runbook, target, parameters } = diagnosis.plan;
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
