// `runbook import`: converts files of similar tools and whole collections, and says what it could not carry over.

import { existsSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../../errors.ts';
import { readAlertRules } from '../../../project/alerts/alert-rules.ts';
import type { AlertRule } from '../../../project/alerts/rule-file.ts';
import { loadConfig } from '../../../project/config/config.ts';
import { count } from '../../../results/report/format-time.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';
import { readInput } from '../../../system/read-input.ts';
import { createFolder, giveToCaller } from '../../../system/sudo-owner.ts';
import { Collection, cramFile, renameFiles } from './collection.ts';
import { type Conversion, convert, convertInCollection, staysAsItIs } from './convert.ts';
import { listNotes, mostNotes, type PlacedNote, summarizeNotes } from './notes.ts';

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
      ? importFolder(file, to ?? '.', rules, io.cwd)
      : [
          {
            file,
            name: basename(file).replace(/\.[^.]*$/, '.md'),
            ...convert(file, read(file, io.cwd), { rules }),
          },
        ],
  );
  if (to === undefined) await printPages(all, io);
  else await writePages(all, to, folders.length === 0 && all.length <= mostFiles, io);
  return exitCodes.pass;
}

async function printPages(all: readonly Imported[], io: Io): Promise<void> {
  const notes = collectNotes(all);
  await io.stderr.write(
    notes.length > mostNotes
      ? `${summarizeNotes(notes)}With \`--to\`, a file lists all notes.\n`
      : listNotes(notes),
  );
  for (const { file, text, steps } of all) {
    if (steps > 0) await io.stderr.write(`${file}:1: ${defaultsNote}\n`);
    await io.stdout.write(text ?? read(file, io.cwd).toString());
  }
}

async function writePages(
  all: readonly Imported[],
  to: string,
  namesEach: boolean,
  io: Io,
): Promise<void> {
  refuseToOverwrite(all, to, io.cwd);
  for (const { file, name, text } of all) write(join(to, name), text ?? read(file, io.cwd), io.cwd);
  const notes = collectNotes(all);
  const list = notes.length > mostNotes ? writeNotes(notes, to, io.cwd) : undefined;
  await io.stderr.write(list === undefined ? listNotes(notes) : summarizeNotes(notes));
  await io.stdout.write(namesEach ? listFiles(all, to) : countFiles(all));
  await io.stdout.write(describeReview(all, list) + describeNextSteps(all, to));
}

function collectNotes(all: readonly Imported[]): readonly PlacedNote[] {
  return all.flatMap(({ file, notes }) => notes.map((note) => ({ ...note, file })));
}

/** Up to this many files are named one by one. */
const mostFiles = 5;

const defaultsNote =
  'the page has the defaults for its risk, duration, prerequisites and rollback: correct them, and replace each `risk=unknown`';

/** With its images and other files, so that links keep working. */
function importFolder(
  folder: string,
  to: string,
  rules: readonly AlertRule[],
  cwd: string,
): readonly Imported[] {
  const names = globSync('**', { cwd: resolve(cwd, folder), ignore: '**/node_modules/**' })
    .filter((name) => statOf(resolve(cwd, folder, name))?.isFile())
    .sort();
  if (names.length === 0) throw new UserError(`\`${folder}\` has no files`);
  const renamed = renameFiles(names, (name) => existsSync(resolve(cwd, to, name)));
  for (const [name, other] of renamed)
    if (name !== other && staysAsItIs(name, read(join(folder, name), cwd))) renamed.set(name, name);
  const collection = new Collection(resolve(cwd, folder), renamed);
  return [...renamed].map(([name, other]) => {
    const file = join(folder, name);
    const page = convertInCollection(file, read(file, cwd), { rules, place: { collection, name } });
    return {
      ...page,
      file,
      name: page.text === undefined ? other : other.replace(cramFile, '.md'),
    };
  });
}

/** Returns the path of the file, which no site publishes. That of an earlier import stays. */
function writeNotes(notes: readonly PlacedNote[], to: string, cwd: string): string {
  let path = join(to, '_import-notes.txt');
  for (let number = 2; existsSync(resolve(cwd, path)); number++)
    path = join(to, `_import-notes-${number}.txt`);
  write(path, listNotes(notes), cwd);
  return path;
}

function listFiles(all: readonly Imported[], to: string): string {
  return all
    .map(({ name, steps }) => `wrote  ${join(to, name)}  ${count(steps, 'step')}\n`)
    .join('');
}

function countFiles(all: readonly Imported[]): string {
  const pages = all.filter(isRunbook).length;
  const steps = all.reduce((sum, each) => sum + each.steps, 0);
  return [
    `\nwrote   ${count(pages, 'runbook')} with ${count(steps, 'step')}\n`,
    `copied  ${count(all.length - pages, 'other file')}\n`,
  ].join('');
}

function isRunbook({ text, steps, file }: Imported): boolean {
  return steps > 0 || (text !== undefined && cramFile.test(file));
}

function describeReview(all: readonly Imported[], list: string | undefined): string {
  const noted = all.filter(({ notes }) => notes.length > 0).length;
  if (noted === 0) return '';
  return `review  ${count(noted, 'page')}, listed ${list === undefined ? 'above' : `in ${list}`}\n`;
}

function describeNextSteps(all: readonly Imported[], to: string): string {
  const advice = [
    'In each runbook, correct the risk, duration, prerequisites and rollback.',
    'Replace each `risk=unknown`, and check each change with a read-only step.',
    'Give the page a fixture, or `local: true` if its steps may change this host.',
    'Output must match its sample. On a test system, `runbook update` rewrites it.',
    'Write a server as `bash background`, with its ready line in a `text expect` block.',
    'Give `skip="the reason"` to a step that cannot run in a test.',
  ];
  const lines = [...(all.some(isRunbook) ? ['', ...advice] : []), '', `next: runbook check ${to}`];
  return `${lines.join('\n')}\n`;
}

/** Before anything is written: a page may have been edited since the last import. */
function refuseToOverwrite(all: readonly Imported[], to: string, cwd: string): void {
  for (const [path, [first, second]] of Map.groupBy(all, ({ name }) => join(to, name))) {
    if (existsSync(resolve(cwd, path)))
      throw new UserError(
        `\`${path}\` already exists`,
        'an import never overwrites a file: move it away, or choose another folder for `--to`',
      );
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
