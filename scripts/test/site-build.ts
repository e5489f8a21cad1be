// Builds the published site for the browser tests, unless `dist/` still holds a build of the same inputs.
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { execa } from 'execa';
import { docsUrl } from '../../ops/cli/docs.ts';
import { type Count, countFailure } from './count.ts';
import { hashSiteInputs } from './passed.ts';

const stampFile = '.cache/test/built-site';
const log = '.cache/test/site.log';

/** The tests expect the site at the root of a host, whatever `homepage` says. One builds its own below a path. */
export const siteUrl = new URL(docsUrl).origin;

let building: Promise<Count | undefined> | undefined;

/** Resolves to the failure, if there is one. All callers in a process share one build, so it can be started early. */
export function buildSite(): Promise<Count | undefined> {
  building ??= buildUnlessCurrent();
  return building;
}

export function forgetSiteBuild(): void {
  rmSync(stampFile, { force: true });
}

async function buildUnlessCurrent(): Promise<Count | undefined> {
  const inputs = await hashSiteInputs();
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === describeBuild(inputs))
    return undefined;
  forgetSiteBuild();
  const { failed, all } = await execa('astro', ['build', '--force'], {
    stdin: 'ignore',
    all: true,
    reject: false,
    env: { SITE_URL: siteUrl, ASTRO_TELEMETRY_DISABLED: '1', NO_COLOR: '1' },
  });
  mkdirSync(dirname(log), { recursive: true });
  writeFileSync(log, all);
  if (failed) return countFailure('astro build failed', all);
  // A build counts for later runs only if its inputs stayed the same while it ran.
  if (inputs === (await hashSiteInputs())) writeFileSync(stampFile, describeBuild(inputs));
  return undefined;
}

/** The time of the home page shows whether another command has built or removed `dist/` since. */
function describeBuild(inputs: string): string {
  return `${inputs} ${statSync('dist/index.html', { throwIfNoEntry: false })?.mtimeMs}`;
}
