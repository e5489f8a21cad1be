// Bundles `runbook` beside the other programs, for the releases that test machines install.
// `scripts/set-up.sh` runs this when a source of the runner is newer than the bundle.
import { join, resolve } from 'node:path';
import { readFacts } from './bundle/facts.ts';
import { bundleRunner } from './bundle/runner.ts';

const root = resolve(import.meta.dirname, '..');
const facts = await readFacts(root);
await bundleRunner({
  ...{ root, facts, packageName: facts.name, pages: '../../../content/' },
  target: join(root, 'node_modules/.cache/engram/runner'),
});
