// @module-tag full
// Every alert's page on healthy, lived-in clusters, with a policy that would let it change anything.
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { runReportSchema } from '../../runner/index.ts';
import { compareRecords, recordSchema } from '../../runner/judge/audit/record.ts';
import { needsMachines } from '../ops/support/machines.ts';
import { createOps, root } from '../ops/support/ops.ts';
import { publishedRunbooks } from '../site/support/project.ts';
import { scratchFolder } from '../support/scratch.ts';

/** The other two run on a monitoring host, as in the scenario `monitoring/false-alarm`. */
const pages = publishedRunbooks()
  .map(({ runbook }) => runbook)
  .filter(
    ({ file, runbook }) =>
      runbook?.alerts.length && !/\/(monitoring-fails|alerts-undelivered)\.md$/.test(file),
  )
  .map(({ file }) => file);

type Up = { operator_shell: string; record: string; drawn_order: string[] };

test.for([1, 2, 3, 4, 5, 6, 7, 8, 9, 10])(
  'with seed %i, doctor finds nothing and no page changes anything',
  { ...needsMachines, timeout: 900_000 },
  async (seed) => {
    const ops = await createOps();
    onTestFinished(() => ops.dispose());
    const options = `--hosts machines --lived-in --keys --json --seed ${seed}${seed % 2 ? ' --tls' : ''}`;
    const up = await ops.json<Up>(['cluster', 'up', ...options.split(' ')]);
    const shell = execa({ shell: true });
    await shell(`${up.operator_shell} engram-ops backup run --destination file:///mnt/backups`);
    const record = async () => recordSchema.parse(JSON.parse((await shell(up.record)).stdout));
    const before = await record();
    expect((await shell(`${up.operator_shell} engram-ops doctor`)).stdout).toContain(
      'No problem found',
    );
    const config = {
      site: { folder: join(root, 'content') },
      targets: { live: { policy: 'open', shell: up.operator_shell } },
    };
    const folder = await scratchFolder({
      'config.mjs': `export const config = ${JSON.stringify(config)};`,
    });
    const report = join(folder, 'report.json');
    const { all } = await execa({ cwd: root, reject: false, all: true })('runner/bin/runbook', [
      ...[
        'run',
        ...pages,
        '--config',
        join(folder, 'config.mjs'),
        '--target',
        'live',
        '--report',
        report,
      ],
      ...[
        '--param',
        `NODE=${up.drawn_order[0]}`,
        '--param',
        'BACKUPS=file:///mnt/backups',
        '--reporter',
        'brief',
      ],
    ]);
    const text = await readFile(report, 'utf8').catch(() => expect.fail(all));
    const { runbooks } = runReportSchema.parse(JSON.parse(text));
    // A page may stop to say that the alert does not fit what it sees.
    const ended = runbooks.filter(({ outcome, handOver }) => outcome === 'pass' || handOver);
    expect.soft(ended.map(({ file }) => file).sort(), all).toEqual(pages.toSorted());
    const changes = compareRecords(before, await record()).map(({ object }) => object);
    expect(
      changes.filter((object) => !object.startsWith('/var/lib/engram/data/')),
      all,
    ).toEqual([]);
  },
);
