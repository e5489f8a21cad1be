// Reads the recorded incident that visitors can click through, and pairs each of its outputs with the step of today's page.
import { settings } from 'virtual:runbooks/settings';
import { composeCommand } from '../../runner/browser.ts';
import { SiteLibrary } from '../../runner/incident/index.ts';
import { judgePasted, listNeeds, type Step } from '../../runner/index.ts';
import type { Example } from '../output/example.ts';
import { publishLibrary } from './library.ts';
import { readRecord } from './record.ts';
import { publishedPage } from './site-data.ts';

export interface DemoStep {
  readonly step: Step;
  /** The step before is in the same section. */
  readonly isContinued: boolean;
  /** With the values of the run above it. */
  readonly command: string;
  readonly example: Example;
}

export async function readDemo() {
  const [run, ...others] = readRecord(settings.demo, settings.root, settings.configFolder);
  const alert = run?.scenario?.alert;
  // The record does not keep the order between the steps of different pages.
  if (!run || !alert || others.length > 0 || run.steps.some(({ file }) => file !== run.file))
    throw new Error(
      `Unexpected demo \`${settings.demo}\`, expected the record of one scenario that has an alert and stays on its page`,
    );
  if (run.end !== 'fixed')
    throw new Error(`Unexpected demo \`${settings.demo}\`, expected a scenario that ends as fixed`);
  const library = new SiteLibrary(await publishLibrary());
  const steps: DemoStep[] = [];
  for (const { id, example } of run.steps) {
    const step = library.findStep(run.file, id);
    if (step === undefined || example === undefined)
      throw new Error(
        `Unexpected step \`${id}\` in \`${settings.demo}\`, expected one that the page has, with its output. Record the scenario again.`,
      );
    const needs = listNeeds([step], library.getPage(run.file));
    // The record does not say which row of a shared table has matched.
    const { row } = await judgePasted(step, example.output, example.values);
    steps.push({
      step,
      isContinued: steps.at(-1)?.step.title === step.title,
      command: composeCommand(step.code, needs, example.values).text,
      example: { ...example, row },
    });
  }
  const page = publishedPage(run.file);
  return { run, alert, page, steps, isOutdated: run.sha256 !== page.digest };
}
