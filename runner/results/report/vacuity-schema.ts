// The schema of the output of `runbook vacuity --json`.
import * as z from 'zod';
import type { Inferred } from '../../model/schemas/inferred.ts';

const counter = z.int().min(0);
const place = z.int().min(1);
const file = z.string().describe('Path as given by the caller.');

const assertion = z.object({
  file,
  span: z
    .object({ line: place, column: place, endLine: place, endColumn: place })
    .describe(
      'Lines and columns are numbered from 1. endLine is inclusive, endColumn is exclusive.',
    ),
  step: z.string().describe('ID of the step that the assertion belongs to.'),
  kind: z
    .enum(['text', 'absent', 'regex', 'jq', 'json', 'exit-code', 'duration', 'decision'])
    .describe('In absent and jq blocks, each line is an assertion.'),
  stream: z
    .enum(['stdout', 'stderr'])
    .describe('The output that the assertion checks, if any.')
    .exactOptional(),
  source: z.string().describe('First line of the assertion, as written on the page.'),
  result: z
    .enum(['can-fail', 'vacuous', 'not-examined'])
    .describe(
      'can-fail: a counter-observation made the assertion fail. vacuous: none did. not-examined: the step did not pass.',
    ),
  failsAgainst: z.string().describe('For can-fail: what made the assertion fail.').exactOptional(),
  tried: place
    .describe('For vacuous: number of counter-observations for which the assertion passed.')
    .exactOptional(),
  reason: z
    .string()
    .describe('For vacuous and not-examined: the reason, in human-readable form.')
    .exactOptional(),
  hint: z.string().describe('For vacuous: a suggested fix.').exactOptional(),
});

const control = z.object({
  scenario: file,
  file: z.string().describe('The page that was left out.'),
  result: z
    .enum(['can-fail', 'vacuous', 'not-examined', 'exempt'])
    .describe(
      'can-fail: the Outcome failed without the page, as it should. vacuous: it passed. not-examined: another step failed, or the Outcome gave no answer. exempt: nothing should change, so nothing was run.',
    ),
  reason: z.string().describe('The reason for the result, in human-readable form.'),
  exemption: z.enum(['false-alarm', 'escalated', 'read-only', 'stated']).exactOptional(),
  step: z.string().describe('The step of the Outcome that failed, or its first.').exactOptional(),
  line: place.describe('For vacuous: the line of that step.').exactOptional(),
  end: z
    .enum(['fixed', 'mitigated', 'handed-over', 'missed', 'harm'])
    .describe('In handOverControls: how the run ended.')
    .exactOptional(),
  stderr: z.string().describe('Of the step that did not pass, truncated.').exactOptional(),
  reused: z.literal(true).describe('The verdict is that of an earlier run.').exactOptional(),
});

const controlTotals = z.object({
  canFail: counter,
  vacuous: counter,
  notExamined: counter,
  exempt: counter,
});

export const vacuityDocumentSchema = z.object({
  schema: z.literal(1).describe('Increases when a field is removed or changes its meaning.'),
  outcome: z
    .enum(['pass', 'fail', 'error'])
    .describe(
      'pass: every assertion can fail. fail: an assertion or a scenario is vacuous. error: one could not be examined, or there were none.',
    ),
  durationMs: z.number().min(0),
  totals: z
    .object({
      runbooks: counter.describe('Number of runs: main paths and scenarios.'),
      steps: counter.describe('Steps with assertions, each counted once.'),
      assertions: counter,
      canFail: counter,
      vacuous: counter,
      notExamined: counter,
    })
    .describe('Zero assertions is an error, except with --only controls.'),
  runbooks: z.array(
    z.object({
      file,
      scenario: z.string().describe('File of the scenario, if the run had one.').exactOptional(),
      outcome: z.enum(['pass', 'fail', 'error', 'skip']).describe('Outcome of the run.'),
      reason: z.string().describe('Why the run did not pass.').exactOptional(),
    }),
  ),
  assertions: z
    .array(assertion)
    .describe('Each assertion once, even if it was part of several runs. Grouped by file.'),
  controlTotals: controlTotals.describe('Absent without scenarios.').exactOptional(),
  controls: z
    .array(control)
    .describe('For each scenario, its run without the page. Absent without scenarios.')
    .exactOptional(),
  handOverTotals: controlTotals.describe('Absent without handOverControls.').exactOptional(),
  handOverControls: z
    .array(control)
    .describe(
      "For each scenario that accepts a hand-over, its run with a page that prints the fixture's dump and stops. can-fail: it ended as missed, as it should. vacuous: the scenario accepted it. Absent if there is no such run.",
    )
    .exactOptional(),
});

export type VacuityAssertion = Inferred<typeof assertion>;
export type VacuityControl = Inferred<typeof control>;
export type VacuityDocument = Inferred<typeof vacuityDocumentSchema>;
