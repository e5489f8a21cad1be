// `runbook init`: creates a first, working runbook.
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { FirstFile } from '../../../authoring/init/first-pages.ts';
import { scaffoldNightlyCheck } from '../../../authoring/init/nightly-check.ts';
import { type ScaffoldOptions, scaffold } from '../../../authoring/init/scaffold.ts';
import { UserError } from '../../../errors.ts';
import { createColors } from '../../../system/colors.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import { type Io, wantsColor } from '../../../system/io.ts';
import { createFolder, giveToCaller } from '../../../system/sudo-owner.ts';

export interface InitCommandOptions extends ScaffoldOptions {
  readonly json: boolean;
  /** The name of a target. */
  readonly nightly?: string;
}

/** `folder` is relative to the working directory. Never overwrites files: if one of them exists, nothing is written. */
export async function initCommand(
  folder: string,
  { json, nightly, ...options }: InitCommandOptions,
  io: Io,
): Promise<number> {
  const { files, kept, notes, next } =
    nightly === undefined
      ? scaffold(folder, options, io)
      : await scaffoldNightlyCheck(folder, nightly, io);
  for (const { path } of files) if (existsSync(resolve(io.cwd, path))) throw inTheWay(path);
  for (const file of files) writeNew(file, io.cwd);
  const written = files.map(({ path }) => path);
  if (json) {
    await io.stdout.write(
      `${JSON.stringify({ schema: 1, written, kept, next, ...(notes.length > 0 && { notes }) }, null, 2)}\n`,
    );
    return exitCodes.pass;
  }
  const { green, dim, bold } = createColors(wantsColor(io.stdout, io.env));
  const lines = [
    ...written.map((path) => `${green('wrote')}  ${path}`),
    ...kept.map((path) => `${dim('kept')}   ${path}`),
    '',
    ...notes.map((note) => `note: ${note}`),
    ...next.map(({ command, what }) => `next: ${bold(command)}  ${dim(what)}`),
  ];
  await io.stdout.write(`${lines.join('\n')}\n`);
  return exitCodes.pass;
}

function writeNew({ path, text }: FirstFile, cwd: string): void {
  const absolute = resolve(cwd, path);
  try {
    createFolder(dirname(absolute));
    writeFileSync(absolute, text, { flag: 'wx' });
    giveToCaller(absolute);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Another process created the file in the meantime.
    if (code === 'EEXIST' && existsSync(absolute)) throw inTheWay(path);
    throw new UserError(
      `\`${path}\` could not be written (${code})`,
      'name a folder in which you may create files',
      { cause: error },
    );
  }
}

function inTheWay(path: string): UserError {
  return new UserError(
    `\`${path}\` already exists, and \`init\` does not overwrite files`,
    path.startsWith('.github/')
      ? 'edit that workflow, or remove it first'
      : 'choose another folder: `runbook init FOLDER`',
  );
}
