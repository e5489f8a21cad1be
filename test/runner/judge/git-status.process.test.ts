// Samples against the short status of a real git, in which the column of a letter says whether a change is staged.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { block, judgeBlocks } from '../../support/judge-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { firstSeed } from '../../support/seeds.ts';

const names = ['a.txt', 'b c.txt', 'b  c.txt'];
const states = fc.tuple(...names.map(() => fc.constantFrom('clean', 'edited', 'staged')));

test(`a sample of a status matches no other status (seed ${firstSeed})`, async () => {
  const cwd = await scratchFolder(Object.fromEntries(names.map((name) => [name, 'old'])));
  const git = async (...words: readonly string[]) =>
    (await execa('git', ['-c', 'user.name=T', '-c', 'user.email=t@example.org', ...words], { cwd }))
      .stdout;
  await git('init');
  await git('add', '.');
  await git('commit', '-m', 'First');
  const outputs = new Set<string>();
  for (const drawn of await fc.sample(states, { seed: firstSeed, numRuns: 30 })) {
    await git('reset', '--hard');
    for (const [at, name] of names.entries()) {
      if (drawn[at] !== 'clean') writeFileSync(join(cwd, name), 'newer');
      if (drawn[at] === 'staged') await git('add', name);
    }
    outputs.add(await git('status', '--short'));
  }
  for (const own of outputs) {
    const sample = block('text expect', own);
    const matching = [...outputs].filter((each) => judgeBlocks(sample, each).outcome === 'pass');
    expect(matching).toEqual([own]);
  }
});
