// `runbook import`: converts files of similar tools and whole collections, and says what it could not carry over.

import { existsSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { globSync } from 'glob';
import {
  Collection,
  cramFile,
  markdownFile,
  renameFiles,
} from '../../../authoring/import/collection.ts';
import {
  type Conversion,
  convert,
  convertInCollection,
  staysAsItIs,
} from '../../../authoring/import/convert.ts';
import { convertImage } from '../../../authoring/import/images.ts';
import { UserError } from '../../../errors.ts';
import { readAlertRules } from '../../../project/alerts/alert-rules.ts';
import type { AlertRule } from '../../../project/alerts/rule-file.ts';
import { loadConfig } from '../../../project/config/config.ts';
import { imageFile } from '../../../project/site/images.ts';
import { count } from '../../../results/report/format-time.ts';
import { safeLine } from '../../../results/report/safe-lines.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';
import { readInput } from '../../../system/read-input.ts';
import { createFolder, giveToCaller } from '../../../system/sudo-owner.ts';
import { listNotes, mostNotes, type PlacedNote, summarizeNotes } from './notes.ts';

export interface ImportOptions {
  readonly to?: string;
}

interface Imported extends Conversion {
  readonly file: string;
  /** Below the folder of `--to`. */
  readonly name: string;
  /** What is written in the place of a file that is no page. */
  readonly bytes?: Buffer;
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
            name: basename(file)
              .replace(markdownFile, '.md')
              .replace(/\.[^.]*$/, '.md'),
            ...convert(file, read(file, io.cwd), { rules }),
          },
        ],
  );
  const hidden = folders.flatMap((each) => listLeftOut(each, io.cwd));
  if (to === undefined) await printPages(all, io);
  else await writePages(all, hidden, to, folders.length === 0 && all.length <= mostFiles, io);
  return exitCodes.pass;
}

async function printPages(all: readonly Imported[], io: Io): Promise<void> {
  const notes = collectNotes(all);
  await io.stderr.write(
    notes.length > mostNotes
      ? `${summarizeNotes(notes)}With \`--to\`, a file lists all notes.\n`
      : listNotes(notes),
  );
  for (const { file, text } of all) await io.stdout.write(text ?? read(file, io.cwd).toString());
}

async function writePages(
  all: readonly Imported[],
  leftOut: readonly string[],
  to: string,
  namesEach: boolean,
  io: Io,
): Promise<void> {
  refuseToOverwrite(all, to, io.cwd);
  for (const { file, name, text, bytes } of all)
    write(join(to, name), text ?? bytes ?? read(file, io.cwd), io.cwd);
  await io.stderr.write(reportNotes(collectNotes(all), to, io.cwd));
  await io.stdout.write(namesEach ? listFiles(all, to) : summarizeFiles(all, leftOut));
  await io.stdout.write(describeNextSteps(all, to));
}

/** Returns what the terminal shows. What does not fit on a screen goes into files, in which suggestions stand apart. */
function reportNotes(all: readonly PlacedNote[], to: string, cwd: string): string {
  if (all.length <= mostNotes) return listNotes(all);
  const notes = all.filter(({ isSuggestion }) => !isSuggestion);
  const suggestions = all.filter(({ isSuggestion }) => isSuggestion);
  const save = (list: readonly PlacedNote[], noun: string): string =>
    `${writeList(list, `_import-${noun}s`, to, cwd)} lists ${count(list.length, noun)}\n`;
  return [
    notes.length > mostNotes ? summarizeNotes(notes) + save(notes, 'note') : listNotes(notes),
    suggestions.length > 0 ? save(suggestions, 'suggestion') : '',
  ].join('');
}

function collectNotes(all: readonly Imported[]): readonly PlacedNote[] {
  return all.flatMap(({ file, notes }) => notes.map((note) => ({ ...note, file })));
}

/** Up to this many files are named one by one. */
const mostFiles = 5;

/** With its images and other files, so that links keep working. */
function importFolder(
  folder: string,
  to: string,
  rules: readonly AlertRule[],
  cwd: string,
): readonly Imported[] {
  // The pattern would not enter a folder that is a symbolic link.
  const root = realpathSync(resolve(cwd, folder));
  const names = globSync('**', { cwd: root, ignore: '**/node_modules/**' })
    .filter((name) => statOf(resolve(cwd, folder, name))?.isFile())
    .sort();
  if (names.length === 0) throw new UserError(`\`${folder}\` has no files`);
  const renamed = renameFiles(names, (name) => existsSync(resolve(cwd, to, name)));
  for (const [name, other] of renamed)
    if (name !== other && staysAsItIs(name, read(join(folder, name), cwd))) renamed.set(name, name);
  const images = new Map(
    names
      .filter((name) => imageFile.test(name))
      .map((name) => [name, convertImage(read(join(folder, name), cwd))]),
  );
  // A page that showed such an image would stop the build of the site.
  const usable = [...renamed].filter(([name]) => images.get(name)?.isBroken !== true);
  const collection = new Collection(resolve(cwd, folder), new Map(usable));
  return [...renamed].map(([name, other]) => {
    const file = join(folder, name);
    const image = images.get(name);
    if (image !== undefined) return { ...image, steps: 0, file, name };
    const page = convertInCollection(file, read(file, cwd), { rules, place: { collection, name } });
    const isUnpublished = page.text !== undefined && other.endsWith('.erb');
    const message =
      'its new name is taken, so no site publishes it: give it a name that ends in `.md`';
    return {
      ...page,
      notes: isUnpublished ? [{ line: 1, message }, ...page.notes] : page.notes,
      file,
      name: page.text === undefined ? other : other.replace(cramFile, '.md'),
    };
  });
}

/** Returns the hidden files and folders, those of packages, and links that lead to no file. */
function listLeftOut(folder: string, cwd: string): readonly string[] {
  const isSkipped = ({ name }: { name: string }) => name.startsWith('.') || name === 'node_modules';
  const root = realpathSync(resolve(cwd, folder));
  return globSync('**/*', {
    cwd: root,
    dot: true,
    withFileTypes: true,
    ignore: { childrenIgnored: (path) => path.relative() !== '' && isSkipped(path) },
  })
    .filter(
      (path) => isSkipped(path) || (path.isSymbolicLink() && !statOf(path.fullpath())?.isFile()),
    )
    .map((path) => join(folder, path.relative()))
    .sort();
}

/** Returns the path of the file, which no site publishes. That of an earlier import stays. */
function writeList(notes: readonly PlacedNote[], name: string, to: string, cwd: string): string {
  let path = join(to, `${name}.txt`);
  for (let number = 2; existsSync(resolve(cwd, path)); number++)
    path = join(to, `${name}-${number}.txt`);
  write(path, listNotes(notes), cwd);
  return path;
}

function listFiles(all: readonly Imported[], to: string): string {
  return all
    .map(({ name, steps }) => `wrote  ${join(to, name)}  ${count(steps, 'step')}\n`)
    .join('');
}

function summarizeFiles(all: readonly Imported[], leftOut: readonly string[]): string {
  const runbooks = all.filter(({ steps }) => steps > 0);
  const steps = runbooks.reduce((sum, each) => sum + each.steps, 0);
  const others = all.filter(({ text, steps: own }) => text !== undefined && own === 0);
  const copies = all.filter(({ text }) => text === undefined).map(({ file }) => file);
  const images = copies.filter((file) => imageFile.test(file));
  const unread = copies.filter((file) => !imageFile.test(file));
  const nameAll = (files: readonly string[]) => files.map(safeLine).join(', ');
  const lines = [
    `wrote     ${count(runbooks.length, 'runbook')} with ${count(steps, 'step')}`,
    others.length > 0 && `wrote     ${count(others.length, 'page')} without steps`,
    images.length > 0 && `copied    ${count(images.length, 'image')}`,
    unread.length > 0 &&
      `copied    ${count(unread.length, 'file')} unconverted: ${nameAll(unread)}`,
    leftOut.length > 0 && `left out  ${nameAll(leftOut)}`,
  ];
  return `\n${lines.filter(Boolean).join('\n')}\n`;
}

function describeNextSteps(all: readonly Imported[], to: string): string {
  const advice = all.some(({ steps }) => steps > 0)
    ? 'next: runbook explain existing-runbooks  says how to adopt a page\n'
    : '';
  return `\nnext: runbook check ${to}\n${advice}`;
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
