// Lists the test files, and matches paths against patterns and filters.
import { globSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { execa } from 'execa';

interface VitestFile {
  readonly file: string;
  readonly projectName: string;
}

let listing: Promise<readonly VitestFile[]> | undefined;

async function askVitest(): Promise<readonly VitestFile[]> {
  const { stdout } = await execa({ preferLocal: true })`vitest list --filesOnly --json`;
  return JSON.parse(stdout) as VitestFile[];
}

/** `projects`: names from `vitest.config.ts`. */
export async function listVitestFiles(projects: readonly string[]): Promise<readonly string[]> {
  listing ??= askVitest();
  return (await listing)
    .filter(({ projectName }) => projects.includes(projectName))
    .map(({ file }) => relative('.', file))
    .sort();
}

/** Returns the files of `npm test` that take no sample there, so that `npm run check` would only repeat them. */
export async function listWholeQuickFiles(): Promise<readonly string[]> {
  const files = await listVitestFiles(['quick']);
  return files.filter((file) => !/\b(?:isQuick|sampleIfQuick)\b/.test(readFileSync(file, 'utf8')));
}

/** Playwright cannot list them before the site is built. */
export function listBrowserFiles(): readonly string[] {
  return globSync('test/**/*.e2e.ts').sort();
}

/** Whether all its tests have the tag `full`. Vitest would load such a file only to skip them. */
export function isExhaustive(file: string): boolean {
  return /^\/\/ @module-tag full$/m.test(readFileSync(file, 'utf8'));
}

/** Without filters, everything matches. */
export function matchesFilters(file: string, filters: readonly string[]): boolean {
  const forms = filters.flatMap((filter) => [filter, relative('.', filter)]);
  return filters.length === 0 || forms.some((form) => file.includes(form.toLowerCase()));
}
