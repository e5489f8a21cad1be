// Splits test files by vitest's projects, which run one after the other anyway, so that each result is saved at once.
import type { TestProjectInlineConfiguration } from 'vitest/config';
import config from '../../vitest.config.ts';
import { matchesAny } from './keys.ts';

const projects = (config.test?.projects ?? []) as TestProjectInlineConfiguration[];

/** In the order in which vitest runs them. */
export function batchesOf(files: readonly string[]): readonly string[][] {
  return [...Map.groupBy(files, orderOf)].sort(([a], [b]) => a - b).map(([, batch]) => batch);
}

function orderOf(file: string): number {
  const project = projects.find(
    ({ test }) => matchesAny(file, test?.include ?? []) && !matchesAny(file, test?.exclude ?? []),
  );
  return project?.test?.sequence?.groupOrder ?? 0;
}
