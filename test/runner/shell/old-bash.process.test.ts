// macOS has bash 3.2, on which steps would run, but background steps and the end of processes would go wrong.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { localShell, remoteShell } from '../../support/shell.ts';

/** Returns a prefix after which bash gives this version as its own. */
async function pretend(version: string) {
  const folder = await scratchFolder({ 'version.sh': `BASH_VERSION='${version}'` });
  return { folder, prefix: ['env', `BASH_ENV=${folder}/version.sh`] };
}

const places = [
  ['on this host', (prefix: string[]) => localShell.openShell({ prefix })],
  ['on a target', (prefix: string[]) => remoteShell(...prefix).openShell()],
] as const;

test.for(places)('bash 3 %s is refused with advice, and runs no step', async ([, open]) => {
  const { folder, prefix } = await pretend('3.2.57(1)-release');
  const shell = open(prefix);
  expect(await shell.session.start()).toBe(
    `Cannot start the shell with \`${prefix.join(' ')} bash\`: bash 3.2.57(1)-release is too old. Install bash 4 or newer, and put it first in PATH. On macOS: brew install bash`,
  );
  expect((await shell.run(`touch ${folder}/ran`)).end).toBe('no-shell');
  expect(existsSync(join(folder, 'ran'))).toBe(false);
});

test.for(['4.0.0(1)-release', '10.1.0(1)-release'])('bash %s is accepted', async (version) => {
  const { prefix } = await pretend(version);
  expect(await localShell.openShell({ prefix }).session.start()).toBeUndefined();
});
