// `runbook import`: converts files of similar tools and whole collections, and says what it could not carry over.

import { existsSync, globSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { AlertRule } from '../../alerts/rule-file.ts';
import { UserError } from '../../errors.ts';
import { readAlertRules } from '../../project/alerts/alert-rules.ts';
import { loadConfig } from '../../project/config/config.ts';
import { count } from '../../report/format-time.ts';
import { exitCodes } from '../../system/exit-code.ts';
import type { Io } from '../../system/io.ts';
import { readInput } from '../../system/read-input.ts';
import { createFolder, giveToCaller } from '../../system/sudo-owner.ts';
import { type Conversion, convert, convertInCollection, cramFile } from './convert.ts';
import { factsNote } from './page.ts';

export interface ImportOptions {
  readonly to?: string;
}

interface Imported extends Conversion {
  readonly file: string;
  /** Below the folder of `--to`. */
  readonly name: string;
}

export async function importCommand(
  paths: readonly string[],
  { to }: ImportOptions,
  io: Io,
): Promise<number> {
  const folders = paths.filter((path) => statOf(resolve(io.cwd, path))?.isDirectory());
  if (to === undefined && (paths.length > 1 || folders.length > 0))
    throw new UserError(
      `Unexpected ${folders.length > 0 ? 'folder' : `${paths.length} files`} without \`--to\`, expected one file`,
      '`--to FOLDER` writes one page per file',
    );
  const { config, folder } = await loadConfig(undefined, io.cwd);
  const rules = readAlertRules(config.alerts, folder);
  const all = paths.flatMap((file): readonly Imported[] =>
    folders.includes(file)
      ? importFolder(file, rules, io.cwd)
      : [
          {
            file,
            name: basename(file).replace(/\.[^.]*$/, '.md'),
            ...convert(file, read(file, io.cwd), { rules }),
          },
        ],
  );
  if (to !== undefined) refuseToOverwrite(all, to, io.cwd);
  for (const { file, notes } of all)
    for (const { line, message } of notes) await io.stderr.write(`${file}:${line}: ${message}\n`);
  for (const { file, name, text, steps } of all) {
    const content = text ?? read(file, io.cwd);
    if (to === undefined) await io.stdout.write(content.toString());
    else {
      write(join(to, name), content, io.cwd);
      if (folders.length === 0)
        await io.stdout.write(`wrote  ${join(to, name)}  ${count(steps, 'step')}\n`);
    }
  }
  if (folders.length > 0) await io.stdout.write(summary(all));
  if (to !== undefined) await io.stdout.write(`\nnext: runbook check ${to}\n`);
  return exitCodes.pass;
}

/** With its images and other files, so that links keep working. */
function importFolder(
  folder: string,
  rules: readonly AlertRule[],
  cwd: string,
): readonly Imported[] {
  const names = globSync('**', {
    cwd: resolve(cwd, folder),
    exclude: (path) => basename(path) === 'node_modules',
  }).filter((name) => statOf(resolve(cwd, folder, name))?.isFile());
  if (names.length === 0) throw new UserError(`\`${folder}\` has no files`);
  return names.sort().map((name) => {
    const file = join(folder, name);
    const page = convertInCollection(file, read(file, cwd), { rules, name, names });
    const notes = page.notes.filter((note) => note !== factsNote);
    return {
      ...page,
      file,
      notes,
      name: page.text === undefined ? name : name.replace(cramFile, '.md'),
    };
  });
}

function summary(all: readonly Imported[]): string {
  const pages = all.filter(
    ({ text, steps, file }) => steps > 0 || (text !== undefined && cramFile.test(file)),
  ).length;
  const steps = all.reduce((sum, each) => sum + each.steps, 0);
  const noted = all.filter(({ notes }) => notes.length > 0).length;
  return [
    `\nwrote   ${count(pages, 'runbook')} with ${count(steps, 'step')}\n`,
    `copied  ${count(all.length - pages, 'other file')}\n`,
    noted > 0 ? `review  ${count(noted, 'page')}, listed above\n` : '',
    pages > 0
      ? '\nIn each runbook, correct the risk, duration, prerequisites and rollback, and replace each `risk=unknown`.\n'
      : '',
  ].join('');
}

/** Before anything is written: a page may have been edited since the last import. */
function refuseToOverwrite(all: readonly Imported[], to: string, cwd: string): void {
  for (const [path, [first, second]] of Map.groupBy(all, ({ name }) => join(to, name))) {
    if (existsSync(resolve(cwd, path))) throw new UserError(`\`${path}\` already exists`);
    if (second !== undefined)
      throw new UserError(
        `\`${first?.file}\` and \`${second.file}\` would both become \`${path}\``,
        'to keep the folders, import the folder that contains both',
      );
  }
}

function statOf(path: string) {
  return existsSync(path) ? statSync(path) : undefined;
}

function read(file: string, cwd: string): Buffer {
  try {
    return readInput(file, cwd);
  } catch (error) {
    throw new UserError(`\`${file}\` could not be read (${(error as NodeJS.ErrnoException).code})`);
  }
}

function write(path: string, content: string | Buffer, cwd: string): void {
  try {
    createFolder(dirname(resolve(cwd, path)));
    writeFileSync(resolve(cwd, path), content, { flag: 'wx' });
    giveToCaller(resolve(cwd, path));
  } catch (error) {
    throw new UserError(`Cannot write \`${path}\` (${(error as NodeJS.ErrnoException).code})`);
  }
}
