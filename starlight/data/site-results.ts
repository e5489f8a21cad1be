// Judges the tests of a site's pages, and returns what may be published of their results.
import { relative, resolve } from 'node:path';
import { readResults } from '../../runner/index.ts';
import type { Project } from '../project.ts';
import { publishResults } from './published-output.ts';

export interface ResultsSource
  extends Pick<Project, 'root' | 'folder' | 'configFolder' | 'hasExamples'> {
  /** The plugin's option. */
  readonly record: string | undefined;
}

/** Resolves to JSON. The runner takes its paths from the config's folder, and the plugin's options from the project. */
export async function readSiteResults(source: ResultsSource): Promise<string> {
  const { root, folder, configFolder, hasExamples, record } = source;
  const results = await readResults(
    relative(configFolder, folder) || '.',
    { cwd: configFolder, env: process.env },
    record && relative(configFolder, resolve(root, record)),
  );
  return JSON.stringify(publishResults(results, hasExamples));
}
