// Reads the recorded incident that visitors can follow on today's page.
import { readFileSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { settings } from 'virtual:runbooks/settings';
import { parseRecord } from '../../runner/index.ts';
import { publishedPage, readPage } from './site-data.ts';
import { listStepResults } from './step-results.ts';

export function readDemo() {
  const { root, configFolder, demo = '' } = settings;
  const [run, ...others] = parseRecord(demo, readFileSync(resolve(root, demo), 'utf8'));
  const alert = run?.scenario?.alert;
  // The record does not keep the order between the steps of different pages.
  const [visited, ...further] = Object.values(run?.pages ?? {}).filter(({ steps }) => steps.length);
  if (!run || !alert || !visited || others.length > 0 || further.length > 0)
    throw new Error(
      `Unexpected demo \`${settings.demo}\`, expected the record of one scenario that has an alert and stays on its page`,
    );
  if (run.end !== 'fixed')
    throw new Error(`Unexpected demo \`${settings.demo}\`, expected a scenario that ends as fixed`);
  const page = publishedPage(relative(root, resolve(configFolder, run.file)));
  const steps = visited.steps.map(({ id, example }) => {
    if (!page.steps.some((step) => step.id === id) || example === undefined)
      throw new Error(
        `Unexpected step \`${id}\` in \`${settings.demo}\`, expected one that the page has, with its output. Record the scenario again.`,
      );
    return { id, ...example };
  });
  // The alert's link would bring the values with which each parameter was first used.
  const values = page.parameters.flatMap(({ name }) => {
    const value = steps.find((step) => name in step.values)?.values[name];
    return value === undefined ? [] : [[name, value]];
  });
  // An edit of another step does not concern the recording.
  const unchanged = listStepResults([run], { ...readPage(page.file).runbook, file: run.file });
  return {
    run,
    alert,
    page,
    steps: steps.map(({ id, output }) => ({ id, output })),
    query: `?${new URLSearchParams(values)}`,
    isOutdated: steps.some(({ id }) => !unchanged.some((each) => each.id === id)),
  };
}
