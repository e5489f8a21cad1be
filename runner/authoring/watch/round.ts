// One round of `runbook watch`: checks the affected pages and runs those without errors.

import { Engine } from '../../engine/engine.ts';
import type { RunReport } from '../../model/report.ts';
import { findDiagnosticsSite } from '../../project/config/diagnostics-site.ts';
import { resolveTarget } from '../../project/config/targets.ts';
import { filesOf, type LoadedPage } from '../../project/pages/load-pages.ts';
import { type OpenedPages, onlyTagged, type PageOptions } from '../../project/pages/open-pages.ts';
import { onlyErrors, printDiagnostics, summarize } from '../../project/pages/print-diagnostics.ts';
import { enforcePolicy } from '../../project/runs/enforce-policy.ts';
import { policyGate } from '../../project/runs/policy-gate.ts';
import { consentOf } from '../../project/runs/prepare-runs.ts';
import {
  type PlanningOptions,
  type SelectionOptions,
  selectRuns,
} from '../../project/runs/select-runs.ts';
import { reportRun } from '../../results/files/report-run.ts';
import { type Io, wantsColor } from '../../system/io.ts';

export interface RoundOptions extends PageOptions, PlanningOptions, Pick<SelectionOptions, 'step'> {
  readonly target?: string;
  /** Default 1. */
  readonly jobs?: number;
  /** Default 0. */
  readonly retry?: number;
  readonly bail?: boolean;
}

export interface Round {
  /** All runnable pages of the watch, including those with errors. */
  readonly runbooks: readonly string[];
  /** Pages of this round that have errors and do not run. */
  readonly broken: readonly string[];
  /** Pages that run whole, and scenarios that run without the others of their page. */
  readonly good: readonly string[];
  /** Prints the errors, then runs the other pages. Undefined: nothing ran. */
  readonly run: (paths: readonly string[], io: Io) => Promise<RunReport | undefined>;
}

/** `wanted`: display paths of pages and scenarios, or `all`. `wereBroken`: pages that have missed a round. */
export function planRound(
  opened: OpenedPages,
  wanted: ReadonlySet<string> | 'all',
  wereBroken: ReadonlySet<string>,
  options: RoundOptions,
): Round {
  const tagged = onlyTagged(opened, options);
  const bad = new Set(onlyErrors(tagged.diagnostics).map(({ file }) => file));
  const isBroken = (page: LoadedPage): boolean =>
    bad.size > 0 && filesOf(page).some((file) => bad.has(file));
  const all = tagged.pages.filter((page) => page.runbook.runbook !== undefined || isBroken(page));
  const dueOf = (page: LoadedPage): readonly string[] => {
    const { file } = page.runbook;
    const hasTurned = isBroken(page) !== wereBroken.has(file);
    if (wanted === 'all' || wanted.has(file) || hasTurned) return [file];
    return (page.scenarios ?? [])
      .map(({ scenario }) => scenario.file)
      .filter((own) => wanted.has(own));
  };
  const concerned = all.filter((page) => dueOf(page).length > 0);
  const broken = concerned.filter(isBroken);
  const good = concerned.filter((page) => !isBroken(page)).flatMap(dueOf);
  const whole = { ...tagged, pages: tagged.pages.filter((page) => !isBroken(page)) };
  return {
    runbooks: all.map(({ runbook }) => runbook.file),
    broken: broken.map(({ runbook }) => runbook.file),
    good,
    run: async (paths, io) => {
      await printBroken(tagged, broken, io);
      if (concerned.length > 0 && good.length === 0) return undefined;
      if (broken.length > 0) await io.stdout.write('\n');
      return await runGood(whole, good, { paths, options }, io);
    },
  };
}

async function printBroken(
  { diagnostics, sources, settings }: OpenedPages,
  broken: readonly LoadedPage[],
  io: Io,
): Promise<void> {
  if (broken.length === 0) return;
  const files = new Set(broken.flatMap(filesOf));
  const errors = onlyErrors(diagnostics).filter(({ file }) => files.has(file));
  const docs = findDiagnosticsSite(settings);
  await printDiagnostics(errors, sources, { output: io.stdout, env: io.env, docs });
  const pages = broken.map(({ runbook }) => runbook.file).join(', ');
  const summary = summarize(errors, broken.length, wantsColor(io.stdout, io.env));
  await io.stdout.write(`${summary}, not run: ${pages}\n`);
}

async function runGood(
  opened: OpenedPages,
  good: readonly string[],
  how: { readonly paths: readonly string[]; readonly options: RoundOptions },
  io: Io,
): Promise<RunReport | undefined> {
  const { step, param, alert, rollback, seed, jobs, retry, bail } = how.options;
  const target = resolveTarget(how.options.target, opened.settings.config);
  const selection = {
    files: new Set(good),
    keepsOthers: true,
    ...(seed !== undefined && { seed }),
    ...(step !== undefined && { step }),
    ...(param !== undefined && { param }),
    ...(alert !== undefined && { alert }),
    ...(rollback !== undefined && { rollback }),
  };
  const { plans, lacking } = await selectRuns(opened, how.paths, selection, { target, io });
  if (target !== undefined && !(await enforcePolicy(plans, target, consentOf({}), io)))
    return undefined;
  await using engine = new Engine({ opened, plans, options: how.options, io });
  const gate = target && policyGate(target, consentOf({}), io);
  const lead = { kind: 'nobody', gate, retries: retry } as const;
  const runs = plans.map((plan) => ({ plan, lead }));
  const events = engine.runAll(runs, {
    wrong: lacking,
    ...(jobs !== undefined && { jobs }),
    ...(bail !== undefined && { bail }),
  });
  return await reportRun(events, [{ name: 'pretty' }], io, { showsAttempts: true });
}
