// A project with one page and one scenario, in which the host `db-1` is down until the file `state` says `up`.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runReportSchema } from '../../../runner/index.ts';
import { inFolder } from '../consent/person.ts';
import { fence, livePage } from './live-page.ts';

export const does = (code: string, attributes = '') =>
  fence(`bash risk=mutating ${attributes}`, code);

export const decide = (code: string, row: string) =>
  `${fence('bash risk=read-only', code)}| If it reports | Then |\n| - | - |\n| ${row} |\n\n`;

interface Parts {
  /** Further keys of `scenario:`. */
  readonly keys?: string;
  /** Further sections of the scenario. */
  readonly sections?: string;
  /** The keys of `fixture:`. */
  readonly fixture?: string;
  readonly files?: Record<string, string>;
}

export async function createProject(body: string, parts: Parts = {}) {
  const { keys = '', sections = '', fixture = '', files = {} } = parts;
  const outcome = fence('bash risk=read-only', 'cat state') + fence('text expect', 'up');
  const { folder } = await livePage(
    body,
    '  alerts: [Down]\n  parameters:\n    NODE: { description: A node., example: a, label: node }\n',
    {
      '_fixtures/world.md': `---\nfixture: { ${fixture} }\n---\n\n## Setup\n\n${does('echo "$RUNBOOK_SEED"')}`,
      '_scenarios/down.md': `---\ntitle: Down\nscenario: { fixture: world, alert: Down, labels: { node: $HIT }, ${keys} }\n---\n\n## Cause\n\n${does('HIT=db-1; echo down >state')}${sections}## Outcome\n\n${outcome}`,
      ...files,
    },
  );
  const runPage = async (...options: string[]) => {
    const args = ['run', 'a.md', '--report', 'report.json', ...options];
    const screen = await inFolder(folder, args, () => undefined);
    if (!screen.includes('1 scenario')) throw new Error(screen);
    const text = readFileSync(join(folder, 'report.json'), 'utf8');
    const [run] = runReportSchema.parse(JSON.parse(text)).runbooks;
    if (run === undefined) throw new Error(screen);
    return { run, screen, text };
  };
  return { folder, runPage };
}

export async function runScenario(body: string, parts: Parts = {}) {
  return (await createProject(body, parts)).runPage();
}
