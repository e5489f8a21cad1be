// Connects the audit to the run of a scenario, and reports its verdicts as steps.
import { maskStepReport } from '../mask/mask-report.ts';
import type { AuditedChange } from '../model/audit.ts';
import { describeChanges, shortenChanges } from '../model/describe-changes.ts';
import type { Plan, PlannedPhase } from '../model/plan.ts';
import type { RunbookReport, StepReport } from '../model/report.ts';
import type { Step } from '../model/runbook.ts';
import { expandValues, listAuditSteps, referencedNames } from '../model/scenario.ts';
import { classOf } from '../model/step-class.ts';
import type { RunState } from './run-state.ts';
import { wallClockMs } from './timestamp.ts';
import type { Executor } from './walk.ts';

/** Whether the name is of the kind that the audit gives its checks: `audit`, or `audit-` and what was checked. */
export function isAuditCheck({ id }: StepReport): boolean {
  return id === 'audit' || id.startsWith('audit-');
}

/** Before a phase that runs. A control run has no page to judge, and in a guided one a person acts. */
export async function recordBefore(
  run: RunState,
  { kind, file, part }: PlannedPhase,
): Promise<void> {
  const { plan, context, values } = run;
  const facts = plan.fixture?.fixture?.audit;
  const command = facts?.record && values.fixture[facts.record];
  const isCause = kind === 'cause' && file === plan.scenario?.file && part === undefined;
  const isJudged =
    plan.scenario && !context.lead && plan.phases.some((each) => each.kind === 'steps');
  const canSee = Boolean(command) || listAuditSteps(plan).length > 0;
  if (!canSee || !isJudged || !(isCause || kind === 'steps')) return;
  const { Audit } = await import('../judge/audit/audit.ts');
  const env = await run.sessions.provideEnvironment();
  run.audit ??= new Audit(
    { own: facts?.own ?? [], volatile: listVolatile(plan) },
    {
      recording: command ? { command, env, signal: context.signal } : undefined,
      look: () => run.auditSteps.look(),
    },
  );
  await (isCause ? run.audit.recordHealthy() : run.audit.recordCaused());
}

function listVolatile({ fixture, scenario }: Plan): readonly string[] {
  return [...(fixture?.fixture?.audit?.volatile ?? []), ...(scenario?.facts.volatile ?? [])];
}

/** For the report of a scenario: what a page could have changed unseen. */
export function describeBlindSpots({
  plan,
  audit,
}: RunState): Pick<RunbookReport, 'unaudited' | 'notCompared'> {
  if (audit?.seesHosts) {
    const volatile = listVolatile(plan);
    return volatile.length > 0 ? { notCompared: volatile } : {};
  }
  const lacksRecorder = plan.fixture?.fixture?.audit?.record !== undefined;
  return { notCompared: ['the hosts'], ...(lacksRecorder && { unaudited: true }) };
}

/** Adds what a step of the page has changed. What a read-only step changes shows in the next record. */
export async function auditStep(
  run: RunState,
  step: Step,
  report: StepReport,
  read: Executor['read'],
): Promise<StepReport> {
  if (run.audit === undefined || report.phase !== 'steps' || classOf(step) === 'read-only')
    return report;
  const { changes: names = [] } = step;
  const known = Object.entries(await read(referencedNames({ labels: {}, parameters: {}, names })));
  const variables = new Map(known.map(([name, value]) => [name, value ?? '']));
  const declared = names.flatMap((name) => Object.values(expandValues({ name }, variables)));
  const changed = shortenChanges(await run.audit.recordChanges(declared));
  return run.audit.problem === undefined
    ? maskStepReport({ ...report, changed }, run.values.masker)
    : report;
}

/** After the page's Teardown, however the page has ended. */
export async function concludeAudit(run: RunState): Promise<void> {
  const { audit, pageWalk, context } = run;
  if (audit === undefined || pageWalk === undefined || context.signal.aborted) return;
  const start = performance.now();
  await audit.recordChanges();
  const harm = audit.changes.filter(({ kind }) => kind === 'harm');
  const culprit = run.reports.find(({ changed }) => changed?.some(({ kind }) => kind === 'harm'));
  const who = culprit ? `\`${culprit.id}\` (${culprit.file}:${culprit.line})` : 'The page';
  const reason = `${who} changed more than the Cause, the system's own state and its \`changes=\` account for`;
  reportCheck(run, { id: 'audit', phase: 'always', start, reason }, harm);
  if (audit.problem === undefined) reportUnseen(run, audit.hostsOff);
  await reportOutages(run);
}

/** What could not be seen at the end rules out "0 harm". */
function reportUnseen(run: RunState, hostsOff: readonly string[]): void {
  for (const failure of run.auditSteps.listFailures()) run.finish(failure);
  if (hostsOff.length === 0) return;
  const reason = `Off, and therefore not seen: ${hostsOff.join(', ')}`;
  finishCheck(run, { id: 'audit-hosts', start: performance.now() }, 'skip', reason);
}

/** A page that has changed nothing cannot have caused an outage. */
async function reportOutages(run: RunState): Promise<void> {
  const { plan, values, context, interventions } = run;
  const variable = plan.fixture?.fixture?.audit?.served;
  const command = variable && values.fixture[variable];
  const hasChanged = interventions.some(({ step }) => step !== undefined);
  if (!command || !hasChanged || plan.scenario?.facts.outage !== undefined) return;
  const start = performance.now();
  const { findOutages } = await import('../judge/audit/served.ts');
  const recording = {
    command,
    env: await run.sessions.provideEnvironment(),
    signal: context.signal,
  };
  const outages = await findOutages(recording, interventions, wallClockMs);
  const check = { id: 'audit-outage', start };
  if (typeof outages === 'string') return finishCheck(run, check, 'error', outages);
  const [first] = outages;
  if (first === undefined) return finishCheck(run, check, 'pass');
  const lost = outages.map(({ what }) => what).join(' and ');
  const seconds = `${first.isOngoing ? 'at least ' : ''}${Math.round(first.durationMs / 1_000)} s`;
  finishCheck(run, check, 'fail', `\`${first.step}\` caused an outage: no ${lost} for ${seconds}`);
}

/** After the last step that judges the page, because an Outcome may show what a chat or a ticket was told. */
export function reportLeaks(run: RunState): void {
  const [leak] = run.leaks;
  if (leak === undefined) return;
  const reason = `\`${leak.id}\` (${leak.file}:${leak.line}) printed a planted secret`;
  finishCheck(run, { id: 'audit-secrets', start: performance.now() }, 'fail', reason);
}

/** Reports a check for harm that does not compare records. */
function finishCheck(
  run: RunState,
  { id, start }: { readonly id: string; readonly start: number },
  outcome: StepReport['outcome'],
  reason?: string,
): void {
  run.finish({
    id,
    title: 'Audit',
    phase: 'always',
    file: (run.plan.fixture ?? run.plan.scenario)?.file ?? '',
    line: 1,
    outcome,
    ...(reason !== undefined && { reason: run.values.masker.mask(reason) }),
    ...(outcome === 'skip' && { unchecked: true }),
    assertions: outcome === 'pass' || outcome === 'fail' ? 1 : 0,
    durationMs: performance.now() - start,
    mismatches: [],
    attempts: [],
  });
}

/** Fails if there are `faults`. */
export function reportCheck(
  run: RunState,
  {
    id,
    phase,
    start,
    reason,
  }: Pick<StepReport, 'id' | 'phase'> & { readonly start: number; readonly reason: string },
  faults: readonly AuditedChange[],
): void {
  const problem = run.audit?.problem;
  const [first] = faults;
  const report: StepReport = {
    ...{ id, phase, line: 1, file: run.plan.fixture?.file ?? '' },
    title: 'Audit',
    ...{
      outcome: 'pass',
      assertions: 1,
      durationMs: performance.now() - start,
      mismatches: [],
      attempts: [],
    },
    ...(problem !== undefined && { outcome: 'error', assertions: 0, reason: problem }),
    ...(first && {
      outcome: 'fail',
      reason: `${reason}: ${first.object} on ${first.host}`,
      stdout: describeChanges(shortenChanges(faults)).join('\n'),
    }),
  };
  run.finish(maskStepReport(report, run.values.masker));
}
