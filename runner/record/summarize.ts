// Turns the runs of a report into those of a record.

import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { hasPassed, type RunbookReport, type RunReport, type StepReport } from '../model/report.ts';
import { maskTrace, type Trace } from '../model/trace.ts';
import { parseRunbook } from '../parse/parse-runbook.ts';
import { readPageBytes } from '../site/page-bytes.ts';
import { digestSteps } from './digests.ts';
import type { RecordedRun, RecordedStep } from './format.ts';
import { createPrivacyMask } from './private-text.ts';
import { removeProofs } from './without-proofs.ts';

export interface RecordPlace {
  /** The folder of the config file. */
  readonly root: string;
  /** From which the report's paths start. */
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** An older report has no digests. Its page then gets an empty one, which matches no text, if it has been edited since. */
export function summarizeRuns(
  { runbooks, environment }: Pick<RunReport, 'runbooks' | 'environment'>,
  { root, cwd, env }: RecordPlace,
): readonly RecordedRun[] {
  const mask = createPrivacyMask(root, env);
  const isPrivate = (text: string): boolean => mask(text) !== text;
  const locate = (file: string): string => relative(root, resolve(cwd, file));
  const digests = new Map<string, string>();
  const summarizePage = (run: RunbookReport, file: string, sha256: string) => {
    const digest =
      run.digests?.[file] ?? digests.get(sha256) ?? readDigest(resolve(cwd, file), sha256);
    digests.set(sha256, digest);
    const mayShow = (step: StepReport): boolean =>
      hasPassed(run) && step.refusal === undefined && !listTexts(step).some(isPrivate);
    const steps = run.steps
      .filter((step) => step.file === file && !(run.scenario && step.outcome === 'skip'))
      .map((step) => summarizeStep(step, mayShow(step)));
    return [locate(file), { digest, steps }] as const;
  };
  return runbooks.map(removeProofs).map((run) => {
    const { scenario, branch, outcome, end, startedAt } = run;
    const pages = Object.entries({ [run.file]: run.sha256, ...run.linked });
    const unchecked = run.steps.filter((step) => step.unchecked).map(({ id }) => id);
    return {
      file: locate(run.file),
      scenario: scenario && {
        file: locate(scenario.file),
        title: scenario.title,
        alert: scenario.alert,
      },
      branch,
      outcome,
      end,
      acceptedEnd: run.recordedEnd,
      firstScreen: run.firstScreen,
      retries: run.flaky?.length,
      unchecked: unchecked.length > 0 ? unchecked : undefined,
      seed: run.seed,
      startedAt,
      commit: environment['commit']?.slice(0, 8),
      ms: Math.round(run.durationMs),
      hosts: run.facts?.['ISOLATION'],
      pages: Object.fromEntries(pages.map(([file, sha256]) => summarizePage(run, file, sha256))),
      trace: run.trace && hasPassed(run) ? relocate(maskTrace(run.trace, mask), locate) : undefined,
    };
  });
}

function relocate(trace: Trace, locate: (file: string) => string): Trace {
  return {
    ...trace,
    visits: trace.visits.map((visit) => ({ ...visit, file: locate(visit.file) })),
    undos: trace.undos?.map((undo) => ({ ...undo, file: locate(undo.file) })),
  };
}

function readDigest(path: string, sha256: string): string {
  if (!existsSync(path)) return '';
  const { runbook } = parseRunbook({ path, text: readPageBytes(path) });
  return runbook.sha256 === sha256 ? digestSteps(runbook) : '';
}

function summarizeStep(
  { id, outcome, durationMs, row, example, each, changed }: StepReport,
  mayShow: boolean,
): RecordedStep {
  return {
    id,
    ...(outcome !== 'pass' && { outcome }),
    ms: Math.round(durationMs),
    row: row?.index,
    ...(mayShow &&
      example && { example: { ...example, values: { ...example.values, ...each } }, changed }),
  };
}

function listTexts({ example, each, changed = [] }: StepReport): readonly string[] {
  return [
    example?.output ?? '',
    ...Object.entries({ ...example?.values, ...each }).map((pair) => pair.join('=')),
    ...changed.flatMap(({ host, object, diff }) => [host, object, ...diff]),
  ];
}
