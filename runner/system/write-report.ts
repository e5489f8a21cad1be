// Writes reports atomically, so that readers never see a partial file.
import { closeSync, openSync, realpathSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { HostTrouble, UserError } from '../errors.ts';
import { randomWord } from './random-word.ts';
import { replaceFile } from './replace-file.ts';
import { createOutputFolder } from './state-folder.ts';

/** Called before the run, so that a long run cannot end without its report. */
export function prepareReport(path: string, option = '--report'): void {
  const refuse = (reason: string, cause?: unknown): never => {
    throw new UserError(`Cannot write \`${path}\` of \`${option}\`: ${reason}`, undefined, {
      cause,
    });
  };
  const found = statSync(path, { throwIfNoEntry: false });
  if (found?.isDirectory()) refuse('it is a folder, expected a file');
  // `/dev/stdout` and named pipes are written to as they are.
  if (found !== undefined && !found.isFile()) return;
  try {
    createOutputFolder(dirname(path));
    const probe = join(dirname(path), `.${randomWord()}.tmp`);
    closeSync(openSync(probe, 'wx'));
    rmSync(probe);
  } catch (error) {
    refuse('its folder cannot be created or is not writable', error);
  }
}

/** Throws `HostTrouble` if the disk is full or the file cannot be written. */
export function writeReport(path: string, text: string): void {
  try {
    writeFileWhole(path, text);
  } catch (error) {
    throw new HostTrouble(`Cannot write \`${path}\``, error);
  }
}

function writeFileWhole(path: string, text: string): void {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found !== undefined && !found.isFile()) {
    // `/dev/stdout` or a named pipe must be written to, not replaced by a file.
    writeFileSync(path, text);
    return;
  }
  // If the path is a link, its target is replaced and the link is kept.
  replaceFile(found === undefined ? path : realpathSync(path), text);
}
