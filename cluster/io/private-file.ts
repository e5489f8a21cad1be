/** Files that hold secrets: for their owner alone, replaced whole. */
import { chmod, open, readFile, rename, stat, unlink } from 'node:fs/promises';
import { decodeUtf8 } from './utf8.ts';

/** The text of a file, which must be UTF-8. */
export async function readPrivateFile(path: string): Promise<string> {
  return decodeUtf8(await readPrivateBytes(path));
}

/** Rejects if others than its owner may change the file: then it proves nothing. */
export async function readPrivateBytes(path: string): Promise<Buffer> {
  const { mode } = await stat(path);
  if ((mode & 0o022) !== 0) {
    throw new Error(
      `users other than its owner can change \`${path}\` (mode ${(mode & 0o777).toString(8)}); run \`chmod 600 ${path}\``,
    );
  }
  return await readFile(path);
}

/** Others than the owner may read the file. The group does not count if this process has no other way in, as in a pod. */
export async function isReadByOthers(path: string): Promise<boolean> {
  const { mode, uid, gid } = await stat(path);
  const needsGroup = uid !== process.getuid?.() && gid === process.getgid?.();
  return (mode & (needsGroup ? 0o004 : 0o044)) !== 0;
}

/** Writes beside the file, syncs, and puts it in its place: a reader sees the old text or the new one. */
export async function replacePrivateFile(path: string, text: string): Promise<void> {
  const beside = `${path}.${process.pid}.new`;
  const file = await open(beside, 'w', 0o600);
  try {
    // A node must still be able to read what root has changed.
    const old = process.getuid?.() === 0 ? await stat(path).catch(() => null) : null;
    if (old !== null) await file.chown(old.uid, old.gid);
    await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
  try {
    await chmod(beside, 0o600);
    await rename(beside, path);
  } catch (cause) {
    await unlink(beside).catch(() => undefined);
    throw cause;
  }
}
