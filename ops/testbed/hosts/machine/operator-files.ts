// What a release holds for the operator host: `runbook`, the pages, the settings with which it finds them, and licences.

import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { docsUrl } from '../../../cli/docs.ts';
import { Failure } from '../../../cli/failure.ts';
import { programs } from '../../state/layout.ts';

/** `runbook explain` prints the guides and the reference. Fixtures and scenarios are not for operators. */
const published = ['operations', '_shared', 'guides', 'reference'];

const settings = `export const config = {
  pages: ['content/operations'],
  whatChanged: 'content/operations/distributed-troubleshooting/unknown-cause.md#list-changes',
  docs: '${docsUrl}',
  defaultTarget: 'production',
  targets: {
    production: { policy: { unclassed: 'confirm', mutating: 'confirm', destructive: 'refuse' } },
  },
};
`;

const launcher = `#!/bin/sh
here=$(readlink -f "$0")
here=\${here%/*}/lib
export RUNBOOK_CONFIG="\${RUNBOOK_CONFIG:-$here/runbook.config.mjs}"
exec "$here/node" "$here/build/runner/bin/runbook.cjs" "$@"
`;

/** `release`: the folder of one release. `bundles`: the folder of the bundled programs. */
export function writeOperatorFiles(release: string, bundles: string): void {
  for (const [from, to] of copies(bundles))
    cpSync(from, join(release, 'lib', to), { recursive: true });
  writeFileSync(join(release, 'lib/runbook.config.mjs'), settings);
  writeFileSync(join(release, 'runbook'), launcher, { mode: 0o755 });
}

/** Everything that `writeOperatorFiles` writes depends on these texts and files. */
export function listOperatorSources(bundles: string): { texts: string[]; files: string[] } {
  const files = copies(bundles)
    .flatMap(([from]) => readdirSync(from, { recursive: true, withFileTypes: true }))
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
  return { texts: [settings, launcher], files: files.sort() };
}

function copies(bundles: string): (readonly [from: string, to: string])[] {
  const runner = join(bundles, 'runner/bin');
  if (!existsSync(runner))
    throw new Failure('could-not', 'Hosts get the bundled `runbook`, which has not been built', {
      hint: 'run `sh scripts/set-up.sh run`, then the command again',
    });
  return [
    [runner, 'build/runner/bin'],
    [join(bundles, 'licenses'), '../licenses'],
    [join(programs.deployments, 'systemd'), 'deployments/systemd'],
    ...published.map((name) => [join(programs.pages, name), `content/${name}`] as const),
  ];
}
