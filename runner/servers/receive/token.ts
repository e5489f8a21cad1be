// The token that a sender of alerts must have. Without one, any local process could run steps as the operator.
import { randomBytes } from 'node:crypto';
import { existsSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { openStateFolder } from './state.ts';

/** Returns the file of the receiver's own token. The first start creates it, and later ones keep it. */
export function provideTokenFile(state: string): string {
  const file = join(openStateFolder(state, 'secrets'), 'token');
  if (existsSync(file)) return file;
  // A start that is cut off must not leave half a token.
  const draft = `${file}.new`;
  writeFileSync(draft, `${randomBytes(32).toString('hex')}\n`, { mode: 0o600, flush: true });
  renameSync(draft, file);
  return file;
}
