// Creates the plan of a guided run, and asks for missing values.

import { UserError } from '../../errors.ts';
import { readLabel } from '../../model/parameter.ts';
import type { Plan } from '../../model/plan.ts';
import type { Runbook } from '../../model/runbook.ts';
import { settleParameters } from '../../plan/parameters.ts';
import { type PlanOptions, planRun } from '../../plan/plan-run.ts';
import { alertNotes } from '../../project/alerts/alert-values.ts';
import type { ResolvedTarget } from '../../project/config/targets.ts';
import { refuseLabelsAsCode } from '../../project/runs/refuse-labels.ts';
import { refuseUndeclared } from '../../project/runs/refuse-runs.ts';
import { planningOptions } from '../../project/runs/select-runs.ts';
import { describeSuppliedValues } from '../../project/runs/supplied-values.ts';
import { createPageProgram } from '../../run/walk.ts';
import type { GuideRequest } from '../live/guide-request.ts';
import type { Found } from '../live/journal/find.ts';
import { type Asking, askForList, askForParameter, askForSecret } from '../live/questions.ts';
import { listSecretsForUndo } from '../live/secrets-for-undo.ts';

type Values = Readonly<Record<string, string>>;

export interface PlanningStart {
  readonly target: ResolvedTarget | undefined;
  /** If present, its variables are restored. */
  readonly found: Found | undefined;
  readonly asking: Asking;
}

/** No deadline: the page's own limit is for unattended runs. */
const unlimitedMs = Number.POSITIVE_INFINITY;

export async function planGuide(
  { opened, runbook, fixture, library, options, io }: GuideRequest,
  { target, found, asking }: PlanningStart,
): Promise<Plan> {
  refuseUndeclared(opened.pages, options, options.fixture !== true);
  const around = options.fixture === true ? fixture : undefined;
  const base = await planningOptions(opened, options, { target, io });
  const parameters = runbook.runbook?.parameters ?? [];
  const { labels = {} } = base;
  const fromAlert = parameters.flatMap((parameter) => {
    const value = readLabel(parameter, labels);
    return value === undefined ? [] : [[parameter.name, value]];
  });
  // What the caller says now wins over the journal; `acceptDifferences` then asks about it.
  const stated: Values = {
    ...found?.shell.variables,
    ...Object.fromEntries(fromAlert),
    ...base.given,
  };
  const known: PlanOptions = {
    ...base,
    isLive: around === undefined,
    isGuided: true,
    given: stated,
    library,
  };
  const given = { ...stated, ...(await askForMissing(runbook, around, known, asking)) };
  const secrets = await askForSecrets(
    found && options.undo ? listSecretsForUndo(found, io.env) : (found?.shell.secrets ?? []),
    given,
    asking,
  );
  const plan = planRun(runbook, around, { ...known, given: { ...given, ...secrets } });
  // Whoever has written a link has also chosen the values of the incident that it has brought.
  const isImported = found?.entries.some(({ kind }) => kind === 'import');
  const imported = isImported
    ? Object.keys(stated).filter((name) => !(name in (base.given ?? {})))
    : [];
  const outside = [...(options.fromLink ?? []), ...imported];
  refuseLabelsAsCode(plan, isImported ? { ...base, given: stated } : base, outside);
  await asking.terminal.print(
    alertNotes([plan], { ...known, given }) + describeSuppliedValues([plan], known),
  );
  const restored = { ...found?.shell.variables, ...plan.parameters, ...secrets };
  return { ...plan, timeoutMs: unlimitedMs, parameters: restored };
}

/** Asks for the lists of loops that were lost with the shell of the journal. */
export async function askForLostLists(
  plan: Plan,
  { undo, param = {} }: GuideRequest['options'],
  { found, asking }: Omit<PlanningStart, 'target'>,
): Promise<Values> {
  const { lists } = createPageProgram(plan);
  const values: Record<string, string> = {};
  for (const name of undo ? [] : (found?.shell.lost.variables ?? [])) {
    if (lists.has(name)) values[name] = param[name] ?? (await askForList(name, asking));
  }
  return values;
}

/** An invalid value on the command line is a usage error; missing values are asked for. */
async function askForMissing(
  runbook: Runbook,
  around: Runbook | undefined,
  known: PlanOptions,
  asking: Asking,
): Promise<Values> {
  const { values, problems } = settleParameters(runbook, around, known);
  const wrong = problems.find(({ parameter }) => Object.hasOwn(values, parameter));
  if (wrong !== undefined) throw new UserError(wrong.message, wrong.hint);
  const missing = new Set(problems.map(({ parameter }) => parameter));
  const asked: Record<string, string> = {};
  for (const parameter of runbook.runbook?.parameters ?? []) {
    if (missing.has(parameter.name))
      asked[parameter.name] = await askForParameter(parameter, asking);
  }
  return asked;
}

/** Secrets, and values that contain one, are not in the journal, so they are asked for again. */
async function askForSecrets(
  names: readonly string[],
  known: Values,
  asking: Asking,
): Promise<Values> {
  const values: Record<string, string> = {};
  for (const name of names) {
    if (!Object.hasOwn(known, name)) values[name] = await askForSecret(name, asking);
  }
  return values;
}
