// The commands and options of our programs, for `usage` in runbook.config.ts. Each program is asked itself.
import { join } from 'node:path';
import { execa } from 'execa';

const root = join(import.meta.dirname, '../..');

const entryPoints = [
  'ops/main.ts',
  'cluster/main.ts',
  'runner/cli/main.ts',
  'lab/main.ts',
  'host/doctor-main.ts',
  'host/changes-main.ts',
];

async function askProgram(entryPoint: string): Promise<Record<string, readonly string[]>> {
  const preload = join(import.meta.dirname, 'print-usage.ts');
  const run = execa({ cwd: root, stdin: 'ignore' });
  const { stdout } = await run`${process.execPath} --import ${preload} ${entryPoint} --help`;
  return JSON.parse(stdout);
}

const tables = await Promise.all(entryPoints.map(askProgram));

export const commands = Object.fromEntries(tables.flatMap(Object.entries));
