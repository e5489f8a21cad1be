// The packed file in an empty folder, with exactly the oldest Node that package.json names.
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { execa } from 'execa';
import { expect } from 'vitest';
import { readPackageInfo } from '../../scripts/bundle/package-info.ts';
import { labEnv } from '../lab/lab.ts';

/** A command line, what it prints on either stream, and its exit code. Default: 0. */
export type Call = readonly [line: string, prints: string | RegExp, exitCode?: number];

export async function installOnOldestNode(files: Readonly<Record<string, string>> = {}) {
  const cwd = mkdtempSync(join(tmpdir(), 'old-'));
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), text);
  }
  const version = `${(await readPackageInfo('.')).oldestNode}.0.0`;
  const { stdout: packed } = await execa`npm pack --silent --pack-destination ${cwd}`;
  await execa({
    cwd,
  })`npm install --prefer-offline ./${packed} node-${process.platform}-${process.arch}@${version}`;
  const others = `${process.env['PATH']}`
    .split(delimiter)
    .filter((entry) => !entry.startsWith(process.cwd()));
  const env = {
    ...labEnv,
    PATH: [join(cwd, 'node_modules/.bin'), ...others].join(delimiter),
    HOME: cwd,
    TMPDIR: tmpdir(),
    ENGRAM_OPS_HOME: join(cwd, 'ops'),
    NO_COLOR: '1',
  };
  const options = {
    cwd,
    env,
    extendEnv: false,
    all: true,
    reject: false,
    stdin: 'ignore',
  } as const;
  const shell = (line: string) => execa('bash', ['-o', 'pipefail', '-ec', line], options);
  expect((await shell('node --version')).all).toBe(`v${version}`);

  /** `prefix`: a command that runs each line elsewhere. */
  async function expectCalls(calls: readonly Call[], prefix = ''): Promise<void> {
    for (const [line, prints, code = 0] of calls) {
      const { all, exitCode } = await shell(
        prefix ? `${prefix} bash -o pipefail -ec '${line.replaceAll("'", "'\\''")}'` : line,
      );
      process.stdout.write(`$ ${line}\n${all}\n`);
      expect.soft(all, line).toMatch(prints);
      expect
        .soft(all, line)
        .not.toMatch(/TypeError|ReferenceError|is not a function|this is a bug/);
      expect.soft(exitCode, `${line}\n${all}`).toBe(code);
    }
  }

  /** Of those that the help of `command` lists. */
  async function findUncalled(command: string, calls: readonly Call[]): Promise<string[]> {
    const { all: help } = await shell(`${command} --help`);
    const list = help
      .split('\n\n')
      .filter((group) => /^(?:Commands|For .+):\n/.test(group))
      .join('\n');
    const names = list.match(/(?<=^ {2})[a-z-]+/gm) ?? ['(no commands are listed)'];
    return names.filter(
      (name) => name !== 'help' && !calls.some(([line]) => line.includes(`${command} ${name}`)),
    );
  }
  return { cwd, env, shell, expectCalls, findUncalled };
}
