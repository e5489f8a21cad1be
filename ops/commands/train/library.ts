// The files of an exercise: a scenario and its fixture, and a page that only waits for a person.
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Incident } from './incidents.ts';

/** In the operator's home folder: the page writes the first, and ends when the second is there. */
export const signals = { alert: '.exercise-alert', over: '.exercise-over' } as const;
/** Less than the time after which the fixture's cluster ends by itself. */
export const limitMinutes = 40;

const fence = (words: string, code: string): string => `\`\`\`${words}\n${code}\n\`\`\`\n\n`;

/** Returns the scenario's copy, and the file in which the fixture leaves the command prefix of the operator's shell. */
export function writeLibrary(root: string, folder: string, { file, alert }: Incident) {
  const [scenario, shell] = [join(folder, '_scenarios/exercise.md'), join(folder, 'shell')];
  cpSync(join(root, file), scenario);
  cpSync(join(root, 'content/_fixtures'), join(folder, '_fixtures'), { recursive: true });
  const tell = fence('bash risk=mutating', 'printf %s "$OPERATOR_SHELL" > "$EXERCISE_SHELL"');
  writeFileSync(
    join(folder, '_fixtures/cluster.md'),
    readFileSync(join(root, 'content/_fixtures/cluster.md'), 'utf8')
      .replace('## Before each scenario', (heading) => `${tell}${heading}`)
      // A person declares no changes, so the audit would take most fixes for harm.
      .replace(/^ {2}audit:\n(?: {4}.*\n)+/m, ''),
  );
  const facts = `risk: low, duration: 1m, prerequisites: [], rollback: None., timeout: 1h, alerts: [${alert}],
  parameters: { NODE: { description: The node., example: db-b, default: '-', label: node } }`;
  writeFileSync(
    join(folder, 'page.md'),
    `---\ntitle: Exercise\nrunbook: { ${facts} }\n---\n\n## Steps\n\n${[
      fence('bash risk=mutating', `echo "$NODE" > ~/${signals.alert}`),
      fence(`bash risk=read-only within=${limitMinutes}m every=1s`, `ls ~/${signals.over}`),
      fence('text expect', `<any>/${signals.over}`),
    ].join('')}`,
  );
  return { scenario, shell };
}
