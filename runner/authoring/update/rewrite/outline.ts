// The parts of a page that an update must not change: everything except positions and the updated samples.
import type { Runbook, Step } from '../../../model/runbook.ts';

/** `samples`: `step-id index` of expectations that may differ, or `step-id added` if one may have been added. */
export function outline(runbook: Runbook, samples: ReadonlySet<string>): string {
  const { sections, ...facts } = runbook;
  const body = sections.map(({ steps, ...section }) => ({
    ...section,
    steps: steps.map((step) => outlineStep(step, samples)),
  }));
  return withoutPlaces([facts, body]);
}

export function outlineExpectations({ expectations }: Step): string {
  return withoutPlaces(expectations);
}

function withoutPlaces(part: unknown): string {
  return JSON.stringify(part, (key, value: unknown) => (places.has(key) ? undefined : value));
}

const places: ReadonlySet<string> = new Set(['span', 'line', 'lastLine', 'codeLine', 'sha256']);

function outlineStep(step: Step, samples: ReadonlySet<string>): unknown {
  const kept = step.expectations.filter(
    ({ kind }) => !samples.has(`${step.id} added`) || kind === 'exit-code' || kind === 'duration',
  );
  const expectations = kept.map((expectation, index) =>
    samples.has(`${step.id} ${index}`) ? expectation.kind : expectation,
  );
  return { ...step, expectations };
}
