import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioSteps } from '../../runner/model/scenario.ts';
import { parseRunbook } from '../../runner/page/parse/parse-runbook.ts';

test.for(['content', 'examples/etcd/src/content'])(
  'every stand-in in %s says what the person must have been asked',
  (folder) => {
    const standIns = globSync(`${folder}/_scenarios/**/*.md`)
      .map((path) => parseRunbook({ path, text: readFileSync(path, 'utf8') }).runbook)
      .filter((scenario) => scenarioSteps(scenario, 'By hand').length > 0);
    expect(standIns).not.toEqual([]);
    expect(standIns.filter(({ scenario }) => !scenario?.asked).map(({ file }) => file)).toEqual([]);
  },
);
