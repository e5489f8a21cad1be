/** Explains to the operator why a node stops when its disk fails, from the error of the part that noticed. */
import { sentenceOf } from '../../errors.ts';

export function explainDiskFailure(thrown: unknown): string {
  const root = rootOf(thrown);
  const reason =
    root === thrown ? sentenceOf(thrown) : `${sentenceOf(thrown)} (${sentenceOf(root)})`;
  const code = root instanceof Error && 'code' in root ? root.code : undefined;
  if (code === 'ENOSPC' || code === 'EDQUOT') {
    return `The disk is full; free some space and start the node again. ${reason}`;
  }
  if (code === 'EFBIG') {
    return `A file may not grow any further; raise the limit on file sizes (LimitFSIZE) and start the node again. ${reason}`;
  }
  return `The disk failed; repair or replace it before you start the node again. ${reason}`;
}

/** Explains an error that comes from the host and not from a bug; null for any other. */
export function explainRefusal(thrown: unknown): string | null {
  const root = rootOf(thrown) as NodeJS.ErrnoException;
  if (!(root instanceof Error) || typeof root.syscall !== 'string') return null;
  if (root.code === 'ENOSPC' || root.code === 'EDQUOT' || root.code === 'EIO')
    return explainDiskFailure(thrown);
  // Node reports this error when it creates a folder with its parents.
  if (root.code === 'ENOENT' && root.syscall === 'mkdir')
    return `The folder cannot be created; is the file system read-only? ${root.message}.`;
  const what = refusals[root.code ?? ''];
  return what === undefined ? null : `${what} ${root.message}.`;
}

const refusals: Readonly<Record<string, string>> = {
  EACCES:
    'The user of this process lacks the permission; make it the owner of the folder, or run the process as the current owner.',
  EPERM:
    'The user of this process lacks the permission; make it the owner of the folder, or run the process as the current owner.',
  EROFS:
    'The file system is read-only; set `persistence.data_root` to a writable folder. A unit with `ProtectSystem=strict` can write only below its `StateDirectory=`.',
  EMFILE: 'This process has reached its limit of open files; raise `LimitNOFILE=` of its unit.',
};

function rootOf(thrown: unknown): unknown {
  let root = thrown;
  while (root instanceof Error && root.cause instanceof Error) root = root.cause;
  return root;
}
