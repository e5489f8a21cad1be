// `runbook import`: converts files of similar tools, and says what it could not carry over.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { exitCodes } from '../../cli/exit-code.ts';
import type { Io } from '../../cli/io.ts';
import { decodeUtf8 } from '../../cli/utf-8.ts';
import { UserError } from '../../errors.ts';
import { longestPage } from '../../parse/parse-runbook.ts';
import { count } from '../../report/format-time.ts';
import { fromCram } from './from-cram.ts';
import { fromMarkdown } from './from-markdown.ts';
import type { ImportedPage } from './page.ts';

export interface ImportOptions {
  readonly to?: string;
}

export async function importCommand(
  files: readonly string[],
  { to }: ImportOptions,
  io: Io,
): Promise<number> {
  const [first] = files;
  if (to === undefined && files.length > 1)
    throw new UserError(
      `Unexpected ${files.length} files without \`--to\`, expected one`,
      '`--to FOLDER` writes one page per file',
    );
  const pages = files.map((file) => ({ file, ...convert(file, io.cwd) }));
  for (const { file, notes } of pages)
    for (const { line, message } of notes) await io.stderr.write(`${file}:${line}: ${message}\n`);
  if (to === undefined) {
    await io.stdout.write(pages.find(({ file }) => file === first)?.text ?? '');
    return exitCodes.pass;
  }
  mkdirSync(resolve(io.cwd, to), { recursive: true });
  for (const { file, text, steps } of pages) {
    const path = join(to, basename(file).replace(/\.[^.]*$/, '.md'));
    write(path, text, io.cwd);
    await io.stdout.write(`wrote  ${path}  ${count(steps, 'step')}\n`);
  }
  await io.stdout.write(`\nnext: runbook check ${to}\n`);
  return exitCodes.pass;
}

function convert(file: string, cwd: string): ImportedPage {
  const name = basename(file).replace(/\.[^.]*$/, '');
  const text = read(file, cwd);
  const page = /\.(?:t|cram)$/i.test(file) ? fromCram(text, name) : fromMarkdown(text, name);
  if (page.text.length <= longestPage) return page;
  const message = `the page has ${page.text.length} characters, and runs only with at most ${longestPage}: replace long outputs with \`...\``;
  return { ...page, notes: [...page.notes, { line: 1, message }] };
}

function read(file: string, cwd: string): string {
  let bytes: Uint8Array;
  try {
    bytes = readFileSync(resolve(cwd, file));
  } catch (error) {
    throw new UserError(`\`${file}\` could not be read (${(error as NodeJS.ErrnoException).code})`);
  }
  return decodeUtf8(bytes, file).replaceAll(/\r\n?/g, '\n');
}

/** Never overwrites a page: it may have been edited since. */
function write(path: string, text: string, cwd: string): void {
  try {
    writeFileSync(resolve(cwd, path), text, { flag: 'wx' });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new UserError(
      code === 'EEXIST' ? `\`${path}\` already exists` : `Cannot write \`${path}\` (${code})`,
    );
  }
}
