// Preparation shared by all commands that run pages.

import { resolve } from 'node:path';
import type { Plan } from '../../model/plan.ts';
import type { AllowedClass } from '../../model/policy.ts';
import type { StepVeto } from '../../run/context.ts';
import { shellEnvironment } from '../../system/environment.ts';
import { exitCodes } from '../../system/exit-code.ts';
import { type Io, wantsColor } from '../../system/io.ts';
import { findDiagnosticsSite } from '../config/diagnostics-site.ts';
import { resolveTarget } from '../config/targets.ts';
import { describeOrphans } from '../pages/load-pages.ts';
import { type OpenedPages, openPages, type PageOptions } from '../pages/open-pages.ts';
import {
  countSeverities,
  onlyErrors,
  onlyOverlooked,
  printDiagnostics,
  summarize,
} from '../pages/print-diagnostics.ts';
import { findSuggestions } from '../pages/suggestions.ts';
import { type Consent, enforcePolicy, rejectUnusedApproval } from './enforce-policy.ts';
import { policyGate } from './policy-gate.ts';
import { type PlanningOptions, type SelectionOptions, selectRuns } from './select-runs.ts';
import { splitWrongPages, type WrongPage } from './wrong-pages.ts';

export interface ConsentOptions {
  readonly allow?: readonly AllowedClass[];
  readonly confirm?: string;
}

export interface PrepareOptions
  extends PageOptions,
    SelectionOptions,
    PlanningOptions,
    ConsentOptions {
  /** A page with a mistake, or without a value, keeps only itself from running. Default: nothing runs then. */
  readonly keepsOthers?: boolean;
}

export interface PreparedRuns {
  readonly opened: OpenedPages;
  /** Pages that cannot run; empty unless the caller keeps the others. */
  readonly wrong: readonly WrongPage[];
  /** Empty for a shard without runbooks only. */
  readonly plans: readonly Plan[];
  /** Environment variables of the shells. */
  readonly env: Readonly<Record<string, string>>;
  /** Applies the target's policy to the steps that a decision leads to. */
  readonly gate?: StepVeto;
}

/** Returns the exit code if nothing may run; the reason has been printed then. `before` may refuse the plans. */
export async function prepareRuns(
  paths: readonly string[],
  options: PrepareOptions,
  io: Io,
  before: (plans: readonly Plan[]) => Promise<void> = async () => undefined,
): Promise<PreparedRuns | number> {
  const all = await openPages(paths, options, io);
  const target = resolveTarget(options.target, all.settings.config, options.allow);
  const consent = consentOf(options);
  if (target === undefined) rejectUnusedApproval(consent);
  if (all.orphans?.length) await io.stderr.write(describeOrphans(all));
  const split = options.keepsOthers === true ? splitWrongPages(all) : undefined;
  if (await refusePages(all, io, split !== undefined)) return exitCodes.usage;
  const opened = split?.rest ?? all;
  const { plans, lacking } = await selectRuns(opened, paths, options, { target, io });
  const wrong = [...(split?.wrong ?? []), ...lacking];
  await before(plans);
  if (target !== undefined && !(await enforcePolicy(plans, target, consent, io)))
    return exitCodes.interrupted;
  const gate = target && { gate: policyGate(target, consent, io) };
  return { opened, wrong, plans, env: environmentOf(opened, io), ...gate };
}

export function consentOf({ allow = [], confirm }: ConsentOptions): Consent {
  return { allow, ...(confirm !== undefined && { confirm }) };
}

export function environmentOf(
  { settings: { config, folder } }: Pick<OpenedPages, 'settings'>,
  io: Io,
) {
  return shellEnvironment(io.env, {
    path: (config.path ?? []).map((path) => resolve(folder, path)),
    env: config.env ?? {},
  });
}

/**
 * Refuses all pages if one has an error, unless the others run. Warnings are only counted here, because `runbook check` prints them, but for
 * those about parts of a page that look as if they counted: a run without them proves less than its reader thinks.
 */
export async function refusePages(
  { diagnostics: all, pages, sources, settings }: OpenedPages,
  io: Io,
  othersRun = false,
): Promise<boolean> {
  // Among many pages, `check` would not show these either.
  const suggestions = findSuggestions(all, pages.length > 1 ? pages : []);
  const diagnostics = all.filter((each) => !suggestions.has(each));
  if (diagnostics.length === 0) return false;
  const { errors } = countSeverities(diagnostics);
  const summary = summarize(diagnostics, sources.size, wantsColor(io.stderr, io.env));
  const options = { output: io.stderr, env: io.env, docs: findDiagnosticsSite(settings) };
  if (errors === 0) {
    await printDiagnostics(onlyOverlooked(diagnostics), sources, options);
    await io.stderr.write(`${summary}; \`runbook check\` shows them\n\n`);
    return false;
  }
  const shown = new Set([
    ...onlyErrors(diagnostics),
    ...(othersRun ? onlyOverlooked(diagnostics) : []),
  ]);
  await printDiagnostics([...shown], sources, options);
  await io.stderr.write(`${summary}, ${othersRun ? 'the other pages run\n' : 'nothing was run'}\n`);
  return !othersRun;
}
