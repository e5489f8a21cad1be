// Turns the runs of a report into those of a record.

import { homedir, hostname, tmpdir } from 'node:os';
import { relative, resolve } from 'node:path';
import { maskRunbookReport } from '../../mask/mask-report.ts';
import { maskTrace, type TraceMasker } from '../../mask/mask-trace.ts';
import { createMasker } from '../../mask/plan-masker.ts';
import { secretMarker } from '../../mask/spans.ts';
import {
  hasPassed,
  type RunbookReport,
  type RunReport,
  type StepReport,
} from '../../model/report.ts';
import type { Trace } from '../../model/trace.ts';
import type { RecordedRun, RecordedStep } from './format.ts';
import { removeProofs } from './without-proofs.ts';

export interface RecordPlace {
  /** The folder of the config file. */
  readonly root: string;
  /** From which the report's paths start. */
  readonly cwd: string;
  /** Its secrets are masked, because a release that masked less may have written the report. Absent: it is masked already. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** Whether the config asks for the output of the steps. */
  readonly keepsOutput: boolean;
  /** For a report that an older release may have written without digests. It loads the parser, which a run does without. */
  readonly readDigest?: (path: string, sha256: string) => string;
}

export function summarizeRuns(
  { runbooks, environment }: Pick<RunReport, 'runbooks' | 'environment'>,
  { root, cwd, env, keepsOutput, readDigest }: RecordPlace,
): readonly RecordedRun[] {
  const masker = env && createMasker(env);
  const places = createPlaceMasker(root);
  const isPrivate = (text: string): boolean => places.mask(text) !== text;
  const locate = (file: string): string => relative(root, resolve(cwd, file));
  const digests = new Map<string, string>();
  const summarizePage = (run: RunbookReport, file: string, sha256: string) => {
    const digest =
      run.digests?.[file] ?? digests.get(sha256) ?? readDigest?.(resolve(cwd, file), sha256) ?? '';
    digests.set(sha256, digest);
    const mayShow = (step: StepReport): boolean =>
      hasPassed(run) && step.refusal === undefined && !listTexts(step).some(isPrivate);
    const steps = run.steps
      .filter((step) => step.file === file && !(run.scenario && step.outcome === 'skip'))
      .map((step) => summarizeStep(step, mayShow(step)));
    return [locate(file), { digest, steps }] as const;
  };
  const masked = runbooks
    .map(removeProofs)
    .map((run) => (masker ? maskRunbookReport(run, masker) : run));
  const summarized = masked.map((run): RecordedRun => {
    const { scenario, outcome, end, startedAt } = run;
    const pages = Object.entries({ [run.file]: run.sha256, ...run.linked });
    const unchecked = run.steps.filter((step) => step.unchecked).map(({ id }) => id);
    const trace = hasPassed(run) && run.trace ? maskTrace(run.trace, places) : undefined;
    return {
      file: locate(run.file),
      scenario: scenario && {
        file: locate(scenario.file),
        title: scenario.title,
        alert: scenario.alert,
      },
      outcome,
      failure: hasPassed(run) ? undefined : describeFailure(run, locate, places),
      end,
      acceptedEnd: run.recordedEnd,
      firstScreen: run.firstScreen,
      retries: run.flaky?.length,
      unchecked: unchecked.length > 0 ? unchecked : undefined,
      seed: run.seed,
      proofs: run.proofs,
      startedAt,
      commit: environment['commit']?.slice(0, 8),
      ms: Math.round(run.durationMs),
      hosts: run.facts?.['ISOLATION'],
      pages: Object.fromEntries(pages.map(([file, sha256]) => summarizePage(run, file, sha256))),
      inputs: run.inputs,
      trace: trace && relocate(trace, locate),
    };
  });
  return keepsOutput ? summarized : summarized.map(removeOutput);
}

function describeFailure(
  run: RunbookReport,
  locate: (file: string) => string,
  places: TraceMasker,
): RecordedRun['failure'] {
  const step = run.steps.find(({ outcome }) => outcome === 'fail' || outcome === 'error');
  const reason = step?.reason ?? run.reason;
  return {
    file: locate((step ?? run).file),
    step: step?.id,
    reason: reason && places.mask(reason),
  };
}

/** The folders and the name of the machine that ran the test are no secrets, but do not belong in a repository. */
function createPlaceMasker(root: string): TraceMasker {
  const folders = [root, homedir(), tmpdir()].filter((path) => path !== '/' && path !== '/tmp');
  const host = hostname().replace(/\..*/, '');
  const maskHost = (word: string): string =>
    word === host && host !== 'localhost' ? secretMarker : word;
  const mask = (text: string): string =>
    folders
      .reduce((rest, folder) => rest.replaceAll(folder, secretMarker), text)
      .replaceAll(/[\w-]+/g, maskHost);
  return { mask, maskKnown: mask, maskValue: (_, value) => mask(value) };
}

/** Returns the run without all that quotes what its steps have printed. */
export function removeOutput<Run extends RecordedRun>(run: Run): Run {
  const { failure, trace } = run;
  const pages = Object.entries(run.pages).map(([file, page]) => {
    const steps = page.steps.map(({ example: _, changed: __, ...step }) => step);
    return [file, { ...page, steps }];
  });
  // A replay only needs to know that a command has declined or failed.
  const visits = trace?.visits.map((visit) => ({
    ...visit,
    output: undefined,
    refusal: visit.refusal && 'The command declined to act',
    noAnswer: visit.noAnswer && 'The command gave no answer',
  }));
  return {
    ...run,
    failure: failure && { ...failure, reason: undefined },
    pages: Object.fromEntries(pages),
    trace: trace && { ...trace, visits },
  };
}

function relocate(trace: Trace, locate: (file: string) => string): Trace {
  return {
    ...trace,
    visits: trace.visits.map((visit) => ({ ...visit, file: locate(visit.file) })),
    undos: trace.undos?.map((undo) => ({ ...undo, file: locate(undo.file) })),
  };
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
