// Reads the markers with which the checks in the page's shell report failures.
import type { FailedCommand, Observation } from '../../model/observation.ts';

/** Bash code for the end of a step. A job started with `&` keeps the old number, so its lines are not taken for a later step's. */
export function countStep(mark: string): string {
  return `__rb_step=$((\${__rb_step:-0} + 1)); builtin printf '${mark} N next 0 0 %s\\n' "$__rb_step" >&21`;
}

export type Failures = Pick<Observation, 'failed' | 'pipeCodes'>;

/**
 * Adds by how much the shell's count of lines is ahead of the page in this step. A job may come from a step with another
 * shift, so its marker has the page's line, which is shifted here like the others.
 */
export function withLineShift(
  failures: Failures | undefined,
  lineShift: number,
): Failures & Pick<Observation, 'lineShift'> {
  if (lineShift === 0) return { ...failures };
  const failed = failures?.failed?.map((each) =>
    each.kind === 'job' ? { ...each, line: each.line + lineShift } : each,
  );
  return { ...failures, ...(failed !== undefined && { failed }), lineShift };
}

/** A loop may fail without end: only the first and the last ones are kept. */
const keptMax = 40;

/** Collects the markers of `defineChecks`. */
export class FailureLog {
  #step = 0;
  #failed: FailedCommand[] = [];
  /** A job's failure waits for the end of a step, because the runner's own questions have no verdict. */
  #failedJob: FailedCommand | undefined;
  readonly #pipeCodes = new Set<number>();

  /** False if the rest of a marker's line says something else. */
  read(rest: string): boolean {
    const [, kind, ...numbers] = /^ N (\S+) (\d+) (\d+) (\d+)$/.exec(rest) ?? [];
    const [exitCode = 0, line = 0, step = 0] = numbers.map(Number);
    if (kind === 'next') this.#step = step;
    else if (kind === 'job') this.#failedJob ??= { kind, exitCode, line };
    else if (kind === 'end') this.#takeFailedJob();
    else if (kind !== undefined && step < this.#step) return true;
    else if (kind === 'pipe') this.#pipeCodes.add(exitCode);
    else if (kind === 'early' || kind === 'not-found' || kind === 'other') {
      if (this.#failed.length === keptMax) this.#failed.splice(keptMax / 2, 1);
      this.#failed.push({ kind, exitCode, line });
    }
    return rest.startsWith(' N ');
  }

  #takeFailedJob(): void {
    if (this.#failedJob !== undefined) this.#failed.push(this.#failedJob);
    this.#failedJob = undefined;
  }

  /** Those since the last call. */
  take(): Failures {
    const [failed, pipeCodes] = [this.#failed, [...this.#pipeCodes]];
    this.#pipeCodes.clear();
    this.#failed = [];
    return { ...(failed.length > 0 && { failed }), ...(pipeCodes.length > 0 && { pipeCodes }) };
  }
}
