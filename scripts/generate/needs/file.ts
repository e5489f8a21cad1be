// Generates the list from which `engram-ops conformance` tells what works on a server. The package has no pages, so the
// list is part of the program.
import { join, resolve } from 'node:path';
import type { GeneratedFile } from '../generated-file.ts';
import { alertNeeds } from './alerts.ts';
import { commandNeeds } from './commands.ts';
import { pageNeeds } from './pages.ts';

const root = resolve(import.meta.dirname, '../../..');
/** They work on any server. */
const general = ['api', 'conformance'];
/** Commands use these if a server has them. */
const optional = /\/cluster\/clients$|^engram_(tcp|rate_limited)_/;

export function needsFile(): GeneratedFile {
  const commands = new Map([...commandNeeds(root)].filter(([name]) => !general.includes(name)));
  const sorted = (all: ReadonlyMap<string, readonly string[]>) =>
    Object.fromEntries(
      [...all.keys()]
        .sort()
        .map((name) => [
          name,
          [...new Set(all.get(name))].filter((need) => !optional.test(need)).sort(),
        ]),
    );
  const needs = {
    commands: sorted(commands),
    alerts: sorted(alertNeeds(root)),
    pages: sorted(pageNeeds(root, commands)),
  };
  return {
    path: join(root, 'ops/commands/conformance/needs.json'),
    text: `${JSON.stringify(needs, null, 2)}\n`,
  };
}
