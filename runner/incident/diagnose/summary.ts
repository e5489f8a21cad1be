// A summary is what a ticket and a message begin with. All of it is masked, and it is the JSON that a plain webhook gets.

import { maskValues } from '../../mask/mask-report.ts';
import { type Diagnosis, listSkippedSteps, type Values } from './diagnosis.ts';
import { type PostedFinding, pickFinding } from './finding.ts';
import { type AlertGroup, nameAlerts } from './incidents.ts';
import { linkDiagnosis } from './link.ts';
import { describeNextStep, type NextStep } from './next-step.ts';
import type { Project } from './project.ts';
import { nameIncident } from './title.ts';

export interface Summary {
  readonly title: string;
  readonly alert: string;
  readonly labels: Values;
  readonly page: string;
  readonly target: string;
  readonly startedAt: string;
  /** A diagnosis has `stopped` if the next step is not read-only, or if only skipped steps are left. */
  readonly state: 'stopped' | 'escalated' | 'passed' | 'failed' | 'unfinished';
  readonly finding: PostedFinding;
  readonly changes?: string | undefined;
  readonly next?: NextStep | undefined;
  /** This says why there is no next step. */
  readonly reason?: string | undefined;
  readonly link?: string | undefined;
}

export async function summarizeDiagnosis(
  diagnosis: Diagnosis,
  {
    incident,
    project,
    changes,
  }: {
    readonly incident: AlertGroup;
    readonly project: Project;
    readonly changes: string | undefined;
  },
): Promise<Summary> {
  const { run, plan, labels, masker } = diagnosis;
  const next = describeNextStep(diagnosis, project.opened.sources);
  return {
    title: masker.mask(nameIncident(incident, project)),
    alert: masker.mask(nameAlerts(incident.alerts)),
    labels: maskValues(labels, masker),
    page: masker.maskKnown(run.title),
    target: plan.target?.name ?? 'local',
    startedAt: run.startedAt,
    state: findState(diagnosis),
    finding: pickFinding(diagnosis),
    changes: changes && masker.mask(changes),
    next,
    reason: next ? undefined : explainEnd(diagnosis),
    link: await linkDiagnosis(diagnosis, project),
  };
}

/** Says why a diagnosis has ended without a next step. */
function explainEnd(diagnosis: Diagnosis): string | undefined {
  const { run } = diagnosis;
  if (run.handOver) return run.handOver.reason;
  const failed = run.steps.find(({ outcome }) => outcome === 'fail' || outcome === 'error');
  if (failed) return `Step \`${failed.id}\`: ${failed.reason}`;
  const skipped = listSkippedSteps(diagnosis).map(({ id, reason }) => `${id} (${reason})`);
  return skipped.length > 0 ? `These steps are left to you: ${skipped.join(', ')}` : run.reason;
}

function findState(diagnosis: Diagnosis): Summary['state'] {
  const {
    run: { outcome, handOver },
    isPartial,
  } = diagnosis;
  if (isPartial) return 'unfinished';
  if (handOver) return handOver.kind === 'escalation' ? 'escalated' : 'stopped';
  if (outcome === 'skip' && listSkippedSteps(diagnosis).length > 0) return 'stopped';
  return outcome === 'pass' ? 'passed' : 'failed';
}
