// Runs a scenario in which every command of the page comes from the browser's clipboard, and runs in a new shell.
// The runner still starts the world, audits each change and judges the Outcome. It also walks the page itself, so a
// browser that leads elsewhere fails at that step.
import { expect } from '@playwright/test';
import { quoteWord } from '../../../runner/browser.ts';
import {
  alertSlug,
  type Plan,
  type RunReport,
  runbookUrlPath,
  type Step,
} from '../../../runner/index.ts';
import type { AttemptedStep } from '../../../runner/run/after-step.ts';
import type { GateVisit } from '../../../runner/run/context.ts';
import { planQuietly } from '../../../scripts/verify/scenarios.ts';
import { runPlans } from '../../support/run-plan.ts';
import { firstSeed } from '../../support/seeds.ts';
import type { Operator } from './operator.ts';
import { shippedRules } from './project.ts';

export type Habit = 'pasting' | 'clicking';

export async function operate(
  operator: Operator,
  scenario: string,
  habit: Habit,
  env: Record<string, string>,
  seed = firstSeed,
): Promise<RunReport> {
  const prepared = await planQuietly([`content/_scenarios/${scenario}.md`], { seed }, env);
  const terminal = new Terminal(operator, prepared.plans[0] as Plan, habit);
  // Teardown must run whatever the browser does.
  const errors: unknown[] = [];
  const note = (error: unknown) => errors.push(error);
  const { report } = await runPlans(prepared.plans, undefined, undefined, {
    env: prepared.env,
    gate: async (visit) => {
      if (errors.length === 0) await terminal.takeCommand(visit).catch(note);
      return errors.length > 0 ? 'The browser has failed' : undefined;
    },
    settleFor: () => async (tried) => {
      if (tried.phase.kind === 'steps') await terminal.returnOutput(tried).catch(note);
      return { verdict: tried.verdict };
    },
  });
  if (errors.length > 0) throw errors[0];
  return report;
}

class Terminal {
  readonly #operator: Operator;
  readonly #plan: Plan;
  readonly #habit: Habit;
  #reuses = 0;
  #command = '';
  #code = '';
  /** The browser has used the output of the step before. */
  #isAnswered = false;

  constructor(operator: Operator, plan: Plan, habit: Habit) {
    this.#operator = operator;
    this.#plan = plan;
    this.#habit = habit;
  }

  async takeCommand(visit: GateVisit): Promise<void> {
    const { step, values } = visit;
    if (this.#code === '') await this.#openLink(visit);
    this.#isAnswered =
      this.#code.startsWith(step.reuse ?? step.code) &&
      (await this.#operator.countEntries('same output as above')) > this.#reuses;
    if (this.#isAnswered) this.#reuses += 1;
    this.#code = step.code;
    if (!this.#isAnswered) {
      const { id, command } = await this.#operator.copyNext();
      expect(id, 'the step that the page leads to').toBe(step.id);
      this.#command = command;
    }
    if (step.isByHand) {
      expect(this.#command).not.toMatch(/\$[A-Z]/);
      return this.#operator.click();
    }
    const ownNames = this.#plan.fixture?.fixture?.exports ?? [];
    const removed = Object.keys(values).filter((name) => !ownNames.includes(name));
    setCode(
      step,
      `env ${removed.map((name) => `-u ${name} `).join('')}bash -c ${quoteWord(this.#command)}`,
    );
  }

  async returnOutput({ step, observation, verdict }: AttemptedStep): Promise<void> {
    setCode(step, this.#code);
    if (this.#isAnswered || verdict.outcome !== 'pass') return;
    const via = step.decision?.rows[verdict.row ?? -1]?.via;
    if (this.#habit === 'clicking') return this.#operator.click(verdict.row, verdict.captured, via);
    const output = Buffer.concat([observation.stderr, observation.stdout]).toString().trimEnd();
    const prompt = 'ops@operator:~$ ';
    await this.#operator.paste([prompt + this.#command, output, prompt].filter(Boolean).join('\n'));
  }

  /** An alert's link has only the labels that its rule puts there. */
  async #openLink({ values }: GateVisit): Promise<void> {
    const { runbook, scenario } = this.#plan;
    const { alert, parameters: given = {}, labels = {} } = scenario?.facts ?? {};
    const template = shippedRules().find(({ name }) => name === alert)?.runbookUrl ?? '';
    const [query, typed] = [new URLSearchParams(), {} as Record<string, string>];
    for (const { name, label = '' } of runbook.runbook?.parameters ?? []) {
      if (name in given) typed[name] = values[name] ?? '';
      else if (label in labels && template.includes(`${label}=`))
        query.set(label, values[name] ?? '');
    }
    const path = alert
      ? `${runbookUrlPath(alertSlug(alert))}?${query}`
      : runbook.file.replace(/^content(.*)\.md$/, '$1/');
    await this.#operator.open(path, typed);
  }
}

function setCode(step: Step, code: string): void {
  Object.assign(step, { code });
}
