// Reads the results of the tests in a thread of its own, for the dev server. Node never loads a module twice, so only a
// new thread sees the config, and all that it imports, as they are now.
import { parentPort, workerData } from 'node:worker_threads';
import { readSiteResults } from '../data/site-results.ts';

parentPort?.postMessage(await readSiteResults(workerData));
