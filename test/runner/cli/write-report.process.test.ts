// A report is there whole or not at all, and takes the place of nothing that is no file.
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { writeReport } from '../../../runner/system/write-report.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { cliEnvironment, main, node, noTemplate, page, readIfThere, startCli } from './run-cli.ts';

test('a file is replaced, and no draft is left', async () => {
  const folder = await scratchFolder({ 'r.xml': 'old' });
  writeReport(join(folder, 'r.xml'), 'new');
  expect(readIfThere(join(folder, 'r.xml'))).toBe('new');
  expect(readdirSync(folder)).toEqual(['r.xml']);
});

test('a link stays a link, and what it leads to is written', async () => {
  const folder = await scratchFolder({ 'reports/latest.xml': 'old' });
  symlinkSync('reports/latest.xml', join(folder, 'r.xml'));
  writeReport(join(folder, 'r.xml'), 'new');
  expect(lstatSync(join(folder, 'r.xml')).isSymbolicLink()).toBe(true);
  expect(readIfThere(join(folder, 'reports/latest.xml'))).toBe('new');
});

test('a named pipe gets the report, and stays one', async () => {
  const folder = await scratchFolder({
    'a.md': page('## Steps\n\n```bash\necho 42\n```\n\n```text expect\n42\n```\n'),
    'runbook.config.ts': noTemplate,
  });
  const pipe = join(folder, 'pipe');
  execFileSync('mkfifo', [pipe]);
  const running = startCli(folder, ['run', 'a.md', '--reporter', 'tap:pipe']);
  const script = 'process.stdout.write(require("node:fs").readFileSync(process.argv[1]))';
  const read = execFileSync(node, ['-e', script, pipe], { encoding: 'utf8' });
  expect((await running).exitCode).toBe(0);
  expect(read).toMatch(/^TAP version 14\n/);
  expect(lstatSync(pipe).isFIFO()).toBe(true);
});

// Devices that behave like a full disk.
test.runIf(existsSync('/dev/full')).each([
  ['standard output', ['--reporter', 'pretty'], '> /dev/full'],
  ['a report on standard output', ['--json'], '> /dev/full'],
  ['a report file', ['--report', '/dev/full'], ''],
])(
  'a full disk under %s is said in one line, ends with 3, and Teardown runs',
  async (_name, args, to) => {
    const folder = await scratchFolder({
      'a.md': page(
        '## Steps\n\n```bash\necho 42\n```\n\n## Teardown\n\n```bash\ntouch torn-down\n```\n',
      ),
      'runbook.config.ts': noTemplate,
    });
    const run = await execa({ cwd: folder, reject: false, env: cliEnvironment })('bash', [
      '-c',
      `"$0" "$@" ${to}`,
      ...[node, main, 'run', 'a.md', ...args],
    ]);
    expect(run.exitCode).toBe(3);
    expect(run.stderr).toMatch(/^error: Cannot write .*: no space left on device \(ENOSPC\)$/m);
    expect(run.stderr).not.toContain('bug');
    expect(readdirSync(folder)).toContain('torn-down');
  },
);

test('a report path that is a folder is refused before anything runs', async () => {
  const folder = await scratchFolder({
    'a.md': page('## Steps\n\n```bash\ntouch ran\n```\n'),
    'runbook.config.ts': noTemplate,
    'reports/old.json': '',
  });
  const run = await startCli(folder, ['run', 'a.md', '--report', 'reports']);
  expect([run.exitCode, run.stderr]).toEqual([2, expect.stringContaining('it is a folder')]);
  expect(readdirSync(folder)).not.toContain('ran');
});
