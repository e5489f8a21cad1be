// Tracks the background steps of a run: whether they are still running when the page ends, and how they ended.

import type { PlannedPhase } from '../../model/plan.ts';
import { type BackgroundFailure, findFailure } from '../../shell/background.ts';
import { backgroundMark } from '../../shell/background-mark.ts';
import type { BackgroundJob } from '../../shell/background-shell.ts';
import { endProcesses, graceDefaultMs } from '../../shell/process-group.ts';
import { findByEnvironment } from '../../shell/process-table.ts';
import type { Session } from '../../shell/session.ts';

export interface RunningJob extends BackgroundJob {
  readonly phase: PlannedPhase;
  readonly session: Session;
}

export class BackgroundJobs {
  #jobs: readonly RunningJob[] = [];

  add(job: BackgroundJob, phase: PlannedPhase, session: Session): void {
    this.#jobs = [...this.#jobs, { ...job, phase, session }];
  }

  /** Background steps that failed while later steps still depended on them. */
  async findFailures(): Promise<readonly (RunningJob & BackgroundFailure)[]> {
    const failures: (RunningJob & BackgroundFailure)[] = [];
    for (const job of this.#jobs) {
      const failure = await findFailure(job, job.session);
      if (failure !== undefined) failures.push({ ...job, ...failure });
    }
    return failures;
  }

  /** The shell and its process group have ended already. Processes outside the group are found by a mark (Linux). */
  async endOf(session: Session): Promise<void> {
    const own = this.#jobs.filter((job) => job.session === session);
    this.#jobs = this.#jobs.filter((job) => job.session !== session);
    const pids = own.flatMap(({ id }) => findByEnvironment(backgroundMark, id));
    if (pids.length > 0) await endProcesses(pids, graceDefaultMs);
  }
}
