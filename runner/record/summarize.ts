// Turns the runs of a report into those of a record.

import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import type { RunbookReport, RunReport, StepReport } from '../model/report.ts';
import type { Runbook } from '../model/runbook.ts';
import { parseRunbook } from '../parse/parse-runbook.ts';
import { readPageBytes } from '../site/page-bytes.ts';
import { outlineParameters, outlineSteps } from '../site/step-outline.ts';
import type { RecordedRun, RecordedStep } from './format.ts';
import { detectPrivateText } from './private-text.ts';

export interface RecordPlace {
  /** The folder of the config file. */
  readonly root: string;
  /** From which the report's paths start. */
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** Changes with the commands, expectations, decisions and parameters of a page, and not with its prose. */
export function digestSteps(page: Runbook): string {
  const outline = [outlineParameters(page), ...outlineSteps(page)].join('\n');
  return createHash('sha256').update(outline).digest('hex').slice(0, 16);
}

/** A page that has been edited since the run gets an empty digest, which matches no text. */
export function summarizeRuns(
  { runbooks, environment }: Pick<RunReport, 'runbooks' | 'environment'>,
  { root, cwd, env }: RecordPlace,
): readonly RecordedRun[] {
  const isPrivate = detectPrivateText(root, env);
  const locate = (file: string): string => relative(root, resolve(cwd, file));
  const digests = new Map<string, string>();
  const summarizePage = (run: RunbookReport, file: string, sha256: string) => {
    const digest = digests.get(sha256) ?? readDigest(resolve(cwd, file), sha256);
    digests.set(sha256, digest);
    const mayShow = (step: StepReport): boolean =>
      (run.outcome === 'pass' || run.outcome === 'skip') &&
      step.refusal === undefined &&
      !listTexts(step).some(isPrivate);
    const steps = run.steps
      .filter((step) => step.file === file && !(run.scenario && step.outcome === 'skip'))
      .map((step) => summarizeStep(step, mayShow(step)));
    return [locate(file), { digest, steps }] as const;
  };
  return runbooks.map((run) => {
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
    };
  });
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
