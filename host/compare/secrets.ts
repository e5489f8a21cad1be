// Which files are secrets. `print_texts` in shell/facts.sh leaves their text on the host, by the same rules.
import { isSecretPath } from '../model/mask.ts';
import type { FileEntry } from '../model/snapshot.ts';
import type { Context } from './context.ts';

// /etc/systemd/system/token-refresh.timer
const unitFile = /\/systemd\/.*\.(?:service|socket|timer|path|mount|slice|target)$/;
// /etc/db/revoked.conf
const revocationList = /revo[kc][^/]*$/i;

/** Whether every account may read the file. */
export const isPublic = ({ mode }: FileEntry): boolean => /[4-7]$/.test(mode);

/** Returns the file as it was and as it is, as far as it exists. */
export function listVersions({ before, now }: Context, path: string): readonly FileEntry[] {
  return [before, now].flatMap(({ files }) => files.get(path) ?? []);
}

/** A unit, a script or a *.conf that everybody may read holds no secret, even if it is named after one. */
export function isSecretFile(context: Context, path: string): boolean {
  if (!isSecretPath(path)) return false;
  const versions = listVersions(context, path);
  const isScript = path.endsWith('.sh') || versions.some(({ text }) => text?.startsWith('#!'));
  if (isScript || unitFile.test(path)) return false;
  const isPublicSettings =
    path.endsWith('.conf') && versions.length > 0 && versions.every(isPublic);
  return !isPublicSettings || revocationList.test(path);
}
