// What the last run said about a step, from the report that every run leaves in `.runbook/`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RunbookReport, RunReport, StepReport } from '../../model/report.ts';
import { worstOutcome } from '../../model/verdict.ts';
import { lastRunFile } from '../../results/files/last-run.ts';
import { formatTime } from '../../results/report/format-time.ts';
import { markdownText } from '../../results/report/markdown-text.ts';
import { runbookName, stepId } from '../../results/report/name.ts';
import { rowLines } from '../../results/report/scenario-lines.ts';

export interface LastVerdict {
  readonly step: StepReport;
  /** RFC 3339. */
  readonly at: string;
  readonly hasPageChanged: boolean;
  /** Name of the run that `step` is from. */
  readonly run: string;
  /** All executions, with `step`. */
  readonly all: readonly StepReport[];
}

export class LastVerdicts {
  readonly #root: string;

  constructor(root: string) {
    this.#root = root;
  }

  /** Of all executions of the step, in any run, the one with the worst outcome. */
  find(file: string, sha256: string, id: string): LastVerdict | undefined {
    const all = (this.#read()?.runbooks ?? []).flatMap((run) =>
      run.steps
        .filter((step) => step.id === id && step.file === file && step.outcome !== 'skip')
        .flatMap((step) => (hashIn(run, file) === undefined ? [] : [{ step, run }])),
    );
    const outcome = worstOutcome(all.map(({ step }) => step.outcome));
    const worst = all.find(({ step }) => step.outcome === outcome);
    if (worst === undefined) return undefined;
    const { step, run } = worst;
    return {
      step,
      at: run.startedAt,
      hasPageChanged: hashIn(run, file) !== sha256,
      run: runbookName(run),
      all: all.map((each) => each.step),
    };
  }

  /** It may not be there, or be from another version: then there is no verdict. */
  #read(): RunReport | undefined {
    try {
      const read = JSON.parse(readFileSync(join(this.#root, lastRunFile), 'utf8')) as RunReport;
      return read.schema === 1 ? read : undefined;
    } catch {
      return undefined;
    }
  }
}

/** Undefined for a fixture. */
function hashIn({ scenario, linked, ...page }: RunbookReport, file: string): string | undefined {
  return [page, scenario].find((each) => each?.file === file)?.sha256 ?? linked?.[file];
}

export function describeVerdict({ step, at, hasPageChanged, run, all }: LastVerdict): string {
  const { outcome, reason, durationMs } = step;
  const passed = all.filter((each) => each.outcome === 'pass').length;
  const shown = markdownText(`${stepId(step)} in ${run}`);
  const rows = [...new Set(all.flatMap(rowLines))].map((line) => `- ${markdownText(line)}`);
  const words = {
    pass: '✓ passed',
    fail: '✗ failed',
    error: '! could not be judged',
    skip: 'skipped',
  };
  return [
    `**${words[outcome]}** in ${formatTime(durationMs)}, ${at.slice(0, 16).replace('T', ' ')} UTC`,
    ...(reason === undefined ? [] : [reason]),
    ...(all.length > 1 ? [`Passed ${passed} of ${all.length} times. Shown: ${shown}.`] : []),
    ...(rows.length > 0 ? [rows.join('\n')] : []),
    ...(hasPageChanged ? ['The page has changed since.'] : []),
  ].join('\n\n');
}
