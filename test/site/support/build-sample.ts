// Builds the sample site for the browser tests: it runs some of the sample pages, so that each verdict appears.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { astro, layOutSite, runPage } from './scratch-site.ts';

const drill = {
  ...{ alert: 'EngramNodeDown', file: 'page.md', startedAt: '2026-01-05T10:00:00.000Z', runs: 5 },
  ...{ deliveredMs: 84_000, resolvedMs: null, receiver: 'channel', link: null, problems: [] },
};
const root = layOutSite('site-sample', { '.runbook/drills.json': JSON.stringify([drill]) });
const exitCodes = {
  'node-care/all-pass.md': 0,
  'node-care/one-fails.md': 1,
  'disk-care/cannot-judge.md': 3,
  'disk-care/changed-since.md': 0,
};
for (const [page, expected] of Object.entries(exitCodes)) {
  const { exitCode, all } = await runPage(root, `content/operations/${page}`);
  if (exitCode !== expected) throw new Error(`${page} exited with ${exitCode}:\n${all}`);
}
const untested = 'content/operations/disk-care/never-ran.md';
const checked = await runPage(root, untested, '--target', 'staging', '--read-only');
if (checked.exitCode !== 0) throw new Error(`The check has failed:\n${checked.all}`);
const edited = join(root, 'content/operations/disk-care/changed-since.md');
writeFileSync(edited, readFileSync(edited, 'utf8').replace('echo hello from before', 'echo hello'));
const built = await astro(root, ['build', '--force']);
if (built.exitCode !== 0) process.stderr.write(`${String(built.all)}\n`);
process.exitCode = built.exitCode ?? 1;
