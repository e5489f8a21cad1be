// Runs the step that the config names in `whatChanged`, apart from the rest of its page.

import { resolve } from 'node:path';
import { isReadOnly } from '../../engine/read-only.ts';
import { isUserError, UserError } from '../../errors.ts';
import { allSteps } from '../../model/outline.ts';
import type { StepReport } from '../../model/report.ts';
import type { Runbook, Step } from '../../model/runbook.ts';
import { alertVariable } from '../../model/scenario.ts';
import { usedNames } from '../../model/used-names.ts';
import type { AlertGroup } from './incidents.ts';
import { Inquiry } from './inquiry.ts';
import { maskText, type Project } from './project.ts';

/** Returns the step's page, without any other step. Throws if the config names no read-only step. */
export function isolateChangesStep({ opened, cwd }: Project): Runbook | undefined {
  const { config, folder } = opened.settings;
  if (config.whatChanged === undefined) return undefined;
  const [path = '', id] = config.whatChanged.split('#');
  const page = opened.pages.find(
    ({ runbook }) => resolve(cwd, runbook.file) === resolve(folder, path),
  )?.runbook;
  const step = page && allSteps(page).find((each) => each.id === id);
  if (!page?.runbook || !step || !isReadOnly(step))
    throw new UserError(
      `Unexpected \`${config.whatChanged}\` in \`whatChanged\` of the config, expected a step with \`risk=read-only\``,
      page
        ? `\`runbook plan ${page.file}\` lists the steps`
        : 'its page must be in a folder of `pages`',
    );
  const parameters = page.runbook.parameters.filter(
    ({ name, type }) =>
      usedNames(step).includes(name) || (type === 'secret' && step.code.includes(name)),
  );
  return {
    ...page,
    runbook: { ...page.runbook, parameters },
    sections: [{ title: 'Steps', role: 'body', line: 1, steps: [detachStep(step)] }],
  };
}

/** Takes a step out of its loops and its remedy. Its rows stay, because they may mark secrets, but they lead nowhere. */
function detachStep({ each: _, remedy: __, decision, ...step }: Step): Step {
  if (decision === undefined) return step;
  const rows = decision.rows.map(({ link: _link, ...row }) => ({
    ...row,
    action: 'continue' as const,
    undoes: false,
  }));
  return { ...step, decision: { ...decision, rows } };
}

/** Resolves to masked text. It returns undefined if the config names no step. */
export type ChangesReader = (incident: AlertGroup) => Promise<string> | undefined;

/** Returns a reader for one notification. Alerts that give the step the same values share one run of it. */
export function createChangesReader(project: Project, signal: AbortSignal): ChangesReader {
  const brief = askForBriefOutput(project);
  const answers = new Map<string, Promise<string>>();
  return (incident) => {
    const explain = async ({ message }: Error) =>
      `Not known: ${maskText(message, project, incident.subject)}`;
    try {
      const runbook = isolateChangesStep(project);
      if (runbook === undefined) return undefined;
      // Different alerts can share one run of a step that does not ask for their names.
      const hidesAlertName = !allSteps(runbook).some(({ code }) => code.includes(alertVariable));
      const inquiry = new Inquiry({ ...incident, page: { runbook } }, brief, { hidesAlertName });
      const key = JSON.stringify([inquiry.plan.parameters, inquiry.plan.alertName]);
      if (!answers.has(key)) answers.set(key, readAnswer(inquiry, signal).catch(explain));
      return answers.get(key);
    } catch (error) {
      if (isUserError(error)) return explain(error);
      throw error;
    }
  };
}

/** Sets `RUNBOOK_BRIEF`, by which a command can tell that its output goes into a message. */
function askForBriefOutput(project: Project): Project {
  const hint = { RUNBOOK_BRIEF: '1' };
  const { env, planning } = project;
  const { target } = planning;
  const hinted = { ...project, env: { ...env, ...hint } };
  if (target === undefined) return hinted;
  const hintedTarget = { ...target, env: { ...target.env, ...hint } };
  return { ...hinted, planning: { ...planning, target: hintedTarget } };
}

/** Runs the step, and returns its output. If the step has failed, the reason stands above it. */
async function readAnswer(inquiry: Inquiry, signal: AbortSignal): Promise<string> {
  const { run } = await inquiry.run(signal);
  const [step] = run.steps;
  const texts = [step?.stdout, step?.stderr];
  if (step === undefined || !hasAnswered(step))
    texts.unshift(`Not known: ${step?.reason ?? 'It has not started'}`);
  const shown = texts.map((text) => text?.trimEnd()).filter(Boolean);
  return shown.length > 0 ? shown.join('\n') : 'The step printed nothing';
}

/** A table without a row for the output says nothing against the output. */
function hasAnswered({ outcome, stdout, mismatches }: StepReport): boolean {
  if (outcome === 'pass') return true;
  if (!stdout || mismatches.length === 0) return false;
  return mismatches.every(({ expectation }) => expectation === 'decision');
}
