// In a user namespace, root has no special rights to the files of other users, such as the home of whoever called sudo.
import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { packageFolder, scriptPath } from '../location.ts';

/** Command prefix after which a lab can reach its programs and the current folder. Empty if it can already. */
export function openPrivateFolders(): readonly string[] {
  if (process.getuid?.() !== 0) return [];
  const needed = [packageFolder(), dirname(process.execPath), process.cwd()];
  const closed = [...new Set(needed.flatMap(listFromTop))].filter((folder) => {
    const { uid, mode } = statSync(folder);
    return uid !== 0 && (mode & 0o001) === 0;
  });
  return closed.length === 0
    ? []
    : ['unshare', '--mount', 'sh', scriptPath('open-folders.sh', 'namespaces'), ...closed, '--'];
}

function listFromTop(folder: string): readonly string[] {
  return folder === '/' ? [] : [...listFromTop(dirname(folder)), folder];
}
