// Reads a text file that a person has written or saved.
import { readFileSync } from 'node:fs';
import { decodeUtf8 } from '../../cluster/contract/functions.ts';
import { Failure } from './failure.ts';

/** The path `-` is standard input. `what` names the file in the error message. */
export function readTextFile(path: string, what: string): string {
  try {
    return decodeUtf8(readFileSync(path === '-' ? 0 : path));
  } catch (error) {
    throw new Failure('usage', `Cannot read ${what} \`${path}\`: ${(error as Error).message}`);
  }
}
