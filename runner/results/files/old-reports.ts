// Removes the report files of an earlier run, which CI would otherwise take for the result of one that wrote none.

import { lstatSync, readFileSync, rmSync, statSync, truncateSync } from 'node:fs';
import { resolve } from 'node:path';
import { HostTrouble } from '../../errors.ts';
import { listReportFiles } from './report-choices.ts';
import type { ReporterChoice } from './reporter-option.ts';

export interface OldReport {
  readonly path: string;
  /** Differs once the file has been written again. */
  readonly version: string;
}

/** The words are read here, because the command line may be refused before all of them are parsed. */
export function findOldReports(argv: readonly string[], cwd: string): readonly OldReport[] {
  const end = argv.includes('--') ? argv.indexOf('--') : argv.length;
  const words = argv
    .slice(0, end)
    .flatMap((word) => /^(--report(?:er)?)=(.*)$/s.exec(word)?.slice(1) ?? word);
  return words.flatMap((word, index) => {
    const value = words[index + 1] ?? '';
    const [name = '', ...rest] = (word === '--report' ? `json:${value}` : value).split(':');
    if ((word !== '--report' && word !== '--reporter') || rest.length === 0) return [];
    const path = resolve(cwd, rest.join(':'));
    const version = versionOf(path);
    return version === undefined || isInput(path, name, argv[0]) ? [] : [{ path, version }];
  });
}

/** Those that were not written since they were found. */
export function removeOldReports(reports: readonly OldReport[]): void {
  for (const { path, version } of reports) if (versionOf(path) === version) remove(path);
}

/** At the start of a run, which may be killed before it can write them. */
export function removeReports(choices: readonly ReporterChoice[], cwd: string): void {
  for (const path of listReportFiles(choices, cwd)) if (versionOf(path) !== undefined) remove(path);
}

/** Undefined unless it is a file with content. `/dev/stdout` may lead to the caller's log. */
function versionOf(path: string): string | undefined {
  if (/^\/(?:dev\/(?!shm\/)|proc\/)/.test(path)) return undefined;
  try {
    const found = statSync(path);
    return found.isFile() && found.size > 0 ? `${found.ino} ${found.mtimeMs}` : undefined;
  } catch {
    return undefined;
  }
}

/** With its value forgotten, as in `run --report page.md`, the option takes a file that was meant as an argument. */
function isInput(path: string, reporter: string, command: string | undefined): boolean {
  if (reporter !== 'markdown' && /\.mdx?$/i.test(path)) return true;
  try {
    const text = readFileSync(path, 'utf8');
    return /^\ufeff?---\r?\n/.test(text) || (command === 'merge' && /"shard": ?\{/.test(text));
  } catch {
    return false;
  }
}

/** A link stays a link, so its file is emptied instead, like one in a folder that cannot be written. */
function remove(path: string): void {
  try {
    if (lstatSync(path).isSymbolicLink()) truncateSync(path);
    else rmSync(path);
  } catch {
    try {
      truncateSync(path);
    } catch (error) {
      throw new HostTrouble(`Cannot remove \`${path}\`, the report of an earlier run`, error);
    }
  }
}
