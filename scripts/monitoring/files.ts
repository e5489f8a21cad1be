/** The files that are written from the objectives, and those that hold the site's address. */

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import type { GeneratedFile } from '../generate/generated-file.ts';
import { burnRules } from './burn-rules.ts';
import { burnTests } from './burn-tests.ts';
import { linkedFiles } from './links.ts';
import { burnRatesTable, objectivesTable } from './objectives-table.ts';

const root = resolve(import.meta.dirname, '../..');
const rules = join(root, 'deployments/prometheus');
const page = join(root, 'content/operations/monitoring/slis-and-slos.md');

export function monitoringFiles(): readonly GeneratedFile[] {
  const text = readFileSync(page, 'utf8');
  const tables = { objectives: objectivesTable(), 'burn rates': burnRatesTable() };
  const generated = [
    { path: join(rules, 'slo-alerts.yml'), text: burnRules() },
    { path: join(rules, 'slo-burn.test.yml'), text: burnTests() },
    { path: page, text: withTables(text, tables) },
  ];
  return [
    ...generated,
    ...linkedFiles(rules).filter(({ path }) => !generated.some((file) => file.path === path)),
  ];
}

/** Replaces each table that follows a comment which names it. */
function withTables(text: string, tables: Readonly<Record<string, string>>): string {
  let result = text;
  for (const [name, table] of Object.entries(tables)) {
    const comment = `<!-- The table of ${name} is written by \`npm run reference\` from scripts/monitoring/objectives.ts. -->\n\n`;
    const start = result.indexOf(comment);
    if (start === -1) throw new Error(`\`${page}\` lacks the comment for the table of ${name}`);
    const from = start + comment.length;
    const end = result.indexOf('\n\n', from) + 1;
    result = result.slice(0, from) + table + result.slice(end);
  }
  return result;
}
