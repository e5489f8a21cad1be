// @module-tag full
// The cluster dies in the middle of a run: the run ends with a verdict, and nothing is left behind.
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { waitUntil } from '../../scripts/processes/wait-until.ts';
import { hostsOf, root } from '../ops/support/ops.ts';
import { processesWith } from '../support/find-processes.ts';
import { scratchFolder } from '../support/scratch.ts';

const page = 'content/_scenarios/upgrades/whole-upgrade.md';

test.each(['namespace', 'loopback'] as const)(
  'a %s cluster killed in the middle of a run',
  async (isolation) => {
    const home = await scratchFolder();
    const report = join(home, 'report.json');
    const clusters = join(home, 'clusters');
    const run = execa({
      cwd: root,
      reject: false,
      all: true,
      env: { NO_COLOR: '1', ENGRAM_OPS_HOME: clusters, ENGRAM_TEST_HOSTS: hostsOf[isolation] },
    })(process.execPath, ['runner/cli/main.ts', 'run', page, '--report', report]);

    let printed = '';
    run.all.on('data', (chunk: Buffer) => {
      printed += chunk.toString();
    });
    await waitUntil(() => printed.includes('await-client'), 60_000, 'the writer to be running');
    const supervisors = await processesWith('ENGRAM_OPS_SUPERVISOR', clusters);
    expect(supervisors).toHaveLength(1);
    for (const pid of supervisors) process.kill(pid, 'SIGKILL');

    const ended = await run;
    expect([1, 3]).toContain(ended.exitCode);
    const verdict = JSON.parse(await readFile(report, 'utf8')) as { outcome: string };
    expect(['fail', 'error']).toContain(verdict.outcome);
    expect(await processesWith('ENGRAM_OPS_HOME', clusters)).toEqual([]);
    expect(await readdir(clusters)).toEqual([]);
  },
  180_000,
);
