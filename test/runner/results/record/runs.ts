// Recorded runs written down in code, for the tests of the record's pure functions.
import { projectInputs } from '../../../../runner/model/run-inputs.ts';

/** `minute` orders the runs. `files` stands for the project's version, and `given` for the caller's values. */
export function sketchRun(minute, { outcome = 'pass', files = 'a', given = {}, ...rest } = {}) {
  const file = rest.file ?? 'page.md';
  const project = { ...Object.fromEntries(projectInputs.map((name) => [name, ''])), files };
  return {
    file,
    outcome,
    startedAt: new Date(Date.UTC(2027, 0, 1, 0, minute)).toISOString(),
    ms: minute,
    pages: { [file]: { digest: 'a', steps: [] } },
    inputs: { project, commands: {}, given },
    ...rest,
  };
}
