// Finds the test files, and the vitest project of each.
import { globSync } from 'node:fs';
import { relative } from 'node:path';
import type { TestProjectInlineConfiguration } from 'vitest/config';
import config from '../../vitest.config.ts';
import { matchesAny } from './keys.ts';

const projects = (config.test?.projects ?? []) as TestProjectInlineConfiguration[];

export function listTestFiles(): readonly string[] {
  return globSync('test/**/*.{test,e2e}.ts').sort();
}

/** `browser` for the files of Playwright. */
export function findProject(file: string): string {
  const project = projects.find(
    ({ test }) => matchesAny(file, test?.include ?? []) && !matchesAny(file, test?.exclude ?? []),
  );
  return String(project?.test?.name ?? 'browser');
}

/** Without filters, everything matches. */
export function matchesFilters(file: string, filters: readonly string[]): boolean {
  const forms = filters.flatMap((filter) => [filter, relative('.', filter)]);
  return filters.length === 0 || forms.some((form) => file.includes(form.toLowerCase()));
}
