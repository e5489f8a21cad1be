// @module-tag full
// The section of CONTRIBUTING.md about a new runbook, followed literally in a copy of the project.
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeEach, expect, test } from 'vitest';
import { sidebar } from '../../src/sidebar.ts';
import { project } from '../site/support/project.ts';
import { requirePrograms } from '../support/needs.ts';
import { scratchFolder } from '../support/scratch.ts';

beforeEach(() => requirePrograms('promtool'));

test('its page passes on a cluster and is in the sidebar, and its alert passes the tests', async () => {
  const copy = await scratchFolder();
  const { stdout } = await execa({
    cwd: project,
  })`git ls-files -z --cached --others --exclude-standard`;
  const files = stdout.split('\0').filter((file) => file !== '' && existsSync(join(project, file)));
  await execa({ cwd: project })`cp -p --parents ${files} ${copy}`;
  symlinkSync(join(project, 'node_modules'), join(copy, 'node_modules'));
  const run = execa({ cwd: copy, env: { ENGRAM_OPS_HOME: await scratchFolder() } });
  const guide = readFileSync(join(copy, 'CONTRIBUTING.md'), 'utf8');
  for (const [, commands = ''] of guide.matchAll(/^```sh\n(.*?)^```/gms))
    await run('sh', ['-ec', commands]);
  const report = JSON.parse(readFileSync(join(copy, '.runbook/report.json'), 'utf8'));
  expect(report.runbooks).toMatchObject([{ outcome: 'pass', scenario: { ends: 'mended' } }]);
  expect(JSON.stringify(sidebar(copy))).toContain('my-first-runbook');
  await run({
    cwd: join(copy, 'deployments/prometheus'),
  })`promtool test rules cache-cold-alerts.test.yml`;
  await run`npm run -s runbook -- run content/operations/monitoring/cache-cold.md`;
  await run`node_modules/.bin/vitest run --project unit test/deployments test/content test/repo/needs test/repo/monitoring test/ops/condition`;
}, 900_000);
