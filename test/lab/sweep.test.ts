import { existsSync, mkdirSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { labs } from '../../lab/state/labs.ts';
import { scratchFolder } from '../support/scratch.ts';

/** No process has this pid: as that of a command in a namespace of its own looks from here. */
const unseen = 2 ** 22 + 1;

test('the folder that a command inside a cluster is just making stays; what was left there long ago goes', async () => {
  const home = await scratchFolder();
  const [fresh, old] = ['engram', 'engram-2'].map((name) => join(home, `.claim-${unseen}-${name}`));
  for (const folder of [fresh, old]) mkdirSync(folder ?? '');
  const longAgo = new Date(Date.now() - 120_000);
  utimesSync(old ?? '', longAgo, longAgo);
  expect(labs.sweep(home)).toEqual([]);
  expect([fresh, old].map((folder) => existsSync(folder ?? ''))).toEqual([true, false]);
});
