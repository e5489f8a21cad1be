// Judges the tests of a site's pages, and posts what may be published of their results as JSON. Node never loads a module
// twice, so only a thread of its own sees the config, and all that it imports, as they are now.
import { relative, resolve } from 'node:path';
import { parentPort, workerData } from 'node:worker_threads';
import { readChecks, readResults } from '../../runner/index.ts';
import { publishResults } from '../data/published-output.ts';
import type { Project } from '../project.ts';

export interface ResultsSource
  extends Pick<Project, 'root' | 'folder' | 'configFolder' | 'hasExamples'> {
  /** The plugin's option. */
  readonly record: string | undefined;
}

const { root, folder, configFolder, hasExamples, record }: ResultsSource = workerData;
// The runner takes its paths from the config's folder, and the plugin's options from the project.
const pattern = record && relative(configFolder, resolve(root, record));
const results = await readResults(
  relative(configFolder, folder) || '.',
  { cwd: configFolder, env: process.env },
  pattern,
);
const checks = await readChecks(configFolder, pattern);
parentPort?.postMessage(JSON.stringify({ results: publishResults(results, hasExamples), checks }));
