// Reads the files and folders of an import, and writes what has become of them.
import { existsSync, realpathSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { globSync } from 'glob';
import { UserError } from '../../errors.ts';
import { openJournal } from '../../incident/live/journal/file.ts';
import { maskAgain } from '../../incident/live/journal/late-secrets.ts';
import { createJournalMasker } from '../../incident/live/journal/masker.ts';
import { listTypedCommands } from '../../incident/live/journal/typed-commands.ts';
import { upgradeJournal } from '../../incident/live/journal/upgrade.ts';
import { DamagedJournal, parseJournal, splitJournal } from '../../incident/log/journal.ts';
import type { AlertRule } from '../../project/alerts/rule-file.ts';
import { imageFile } from '../../project/site/images.ts';
import type { Io } from '../../system/io.ts';
import { readInput } from '../../system/read-input.ts';
import { createFolder, giveToCaller } from '../../system/sudo-owner.ts';
import { Collection, cramFile, markdownFile, renameFiles } from './collection.ts';
import { type Conversion, convert, convertInCollection, staysAsItIs } from './convert.ts';
import { fromJournal } from './from-journal.ts';
import { convertImage } from './images.ts';

export interface Imported extends Conversion {
  readonly file: string;
  /** Below the folder of `--to`. */
  readonly name: string;
  /** What is written in the place of a file that is no page. */
  readonly bytes?: Buffer;
  /** It is made of a journal. */
  readonly isDraft?: true;
}

/** It goes by the first line, because a journal may have any name, and may be damaged further down. */
export function isJournal(file: string, cwd: string): boolean {
  const [first = ''] = read(file, cwd)
    .subarray(0, 1024 ** 2)
    .toString()
    .split('\n', 1);
  try {
    parseJournal(upgradeJournal(splitJournal(`${first}\n`)));
    return true;
  } catch (error) {
    if (error instanceof DamagedJournal) return false;
    throw error;
  }
}

/** Only its owner may read a journal, so none is copied. Returns the drafts, and the journals that have nothing for one. */
export function importJournals(folder: string, io: Io) {
  const journals = listFiles(folder, io.cwd).filter((name) =>
    isJournal(join(folder, name), io.cwd),
  );
  const typed = journals.filter(
    (name) => listTypedCommands(openJournal(join(folder, name), io.cwd)).length > 0,
  );
  return {
    drafts: typed.map((name): Imported => {
      const draft = importJournal(join(folder, name), io);
      return { ...draft, name: join(dirname(name), draft.name) };
    }),
    leftOut: journals.filter((name) => !typed.includes(name)).map((name) => join(folder, name)),
  };
}

/** The name of the draft begins with `_`, so sites that do not know `draft: true` leave it out too. */
export function importJournal(file: string, { cwd, env }: Io): Imported {
  const journal = openJournal(file, cwd);
  const masker = createJournalMasker(journal, env);
  const draft = fromJournal(maskAgain(journal, masker));
  if (draft === undefined)
    throw new UserError(
      `The journal \`${file}\` has no command that is not on its page`,
      'in `runbook guide`, type `!` and a command to run one',
    );
  const text = masker.mask(draft.text);
  return { ...draft, text, file, isDraft: true, name: `_${basename(file, '.jsonl')}.md` };
}

export function importFile(file: string, rules: readonly AlertRule[], cwd: string): Imported {
  const name = basename(file)
    .replace(markdownFile, '.md')
    .replace(/\.[^.]*$/, '.md');
  return { file, name, ...convert(file, read(file, cwd), { rules }) };
}

/** With its images and other files, so that links keep working, but without journals. */
export function importFolder(
  folder: string,
  to: string,
  rules: readonly AlertRule[],
  cwd: string,
): readonly Imported[] {
  const all = listFiles(folder, cwd);
  if (all.length === 0) throw new UserError(`\`${folder}\` has no files`);
  const names = all.filter((name) => !isJournal(join(folder, name), cwd));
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

function listFiles(folder: string, cwd: string): readonly string[] {
  // The pattern would not enter a folder that is a symbolic link.
  const root = realpathSync(resolve(cwd, folder));
  return globSync('**', { cwd: root, ignore: '**/node_modules/**' })
    .filter((name) => statOf(resolve(cwd, folder, name))?.isFile())
    .sort();
}

/** Returns the hidden files and folders, those of packages, and links that lead to no file. */
export function listLeftOut(folder: string, cwd: string): readonly string[] {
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

/** Before anything is written: a page may have been edited since the last import. */
export function refuseToOverwrite(all: readonly Imported[], to: string, cwd: string): void {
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

export function statOf(path: string) {
  return existsSync(path) ? statSync(path) : undefined;
}

export function read(file: string, cwd: string): Buffer {
  try {
    return readInput(file, cwd);
  } catch (error) {
    throw new UserError(
      `\`${file}\` could not be read (${(error as NodeJS.ErrnoException).code})`,
      'name a file or a folder that exists, and that you may read',
    );
  }
}

export function write(path: string, content: string | Buffer, cwd: string): void {
  try {
    createFolder(dirname(resolve(cwd, path)));
    writeFileSync(resolve(cwd, path), content, { flag: 'wx' });
    giveToCaller(resolve(cwd, path));
  } catch (error) {
    throw new UserError(`Cannot write \`${path}\` (${(error as NodeJS.ErrnoException).code})`);
  }
}
