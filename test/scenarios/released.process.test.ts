// @module-tag full
// The planned procedures as earlier releases published them, with their own scenarios and fixtures, and today's tools.
import { mkdtemp, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll } from 'vitest';
import { expectAllPass } from '../content/expect-scenarios.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { root } from '../ops/support/ops.ts';
import { firstSeed } from '../support/seeds.ts';
import { testEachScenario } from './chosen.ts';

const projects = new Map<string, Promise<string>>();

async function unpackPages(commit: string): Promise<string> {
  const git = execa({ cwd: root });
  await git`git cat-file -e ${commit}`.catch(() => {
    throw new Error(`This checkout lacks the release ${commit}. Run: git fetch --unshallow`);
  });
  const folder = await mkdtemp(join(tmpdir(), `release-${commit}-`));
  await git({ encoding: 'buffer' })`git archive ${commit} content`.pipe`tar --extract -C ${folder}`;
  for (const name of ['deployments', 'ops']) await symlink(join(root, name), join(folder, name));
  const config = { path: [join(root, 'ops/bin')], pages: ['content'], site: { folder: 'content' } };
  await writeFile(
    join(folder, 'runbook.config.mjs'),
    `export const config = ${JSON.stringify(config)};\n`,
  );
  return folder;
}

testEachScenario(
  "passes as it was released, with today's tools",
  () => needsMachines,
  async (id) => {
    const [commit = '', file = ''] = id.split(':');
    const project = projects.get(commit) ?? unpackPages(commit);
    projects.set(commit, project);
    await expectAllPass('machine', [file], firstSeed, await project);
  },
);

afterAll(async () => {
  for (const project of await Promise.allSettled(projects.values()))
    if (project.status === 'fulfilled') await rm(project.value, { recursive: true });
});
