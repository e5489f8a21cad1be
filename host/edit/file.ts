// One edit of a text file on a host, which can be previewed, repeated and reverted.
import { isUtf8 } from 'node:buffer';
import { quoteWords } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import { openHistory, type PastEdit } from './history.ts';
import { EditConflict, findManagedHeader, listChangedLines } from './lines.ts';
import { type Login, readFile, removeEmptyFolderOf, replaceFile } from './transfer.ts';

export type Edit = {
  /** The key that is edited. It is empty for the edit of a line. */
  readonly subject: string;
  /** Two edits have the same id only if they do the very same thing. */
  readonly id: string;
  readonly mayCreate?: boolean;
  /** Returns the same text if there is nothing to do. May throw an EditConflict. */
  apply(text: string): string;
  /** Whether the subject is the same in both texts. Default: it is whenever the edit applies to both. */
  isSame?(left: string, right: string): boolean;
  /** Throws if the new text must not be installed. Returns warnings. */
  validate?(before: string, after: string): Promise<readonly string[]>;
};

export type Reversal = {
  readonly subject: string;
  /** Without an id, the latest edit of the subject is reverted. */
  readonly id?: string | undefined;
  /** Returns the text without the edit, or null if its subject has changed since. */
  apply(before: string, after: string, current: string): string | null;
};

export type EditOptions = { readonly dryRun?: boolean; readonly again?: boolean };
export type Edited = {
  readonly changed: boolean;
  readonly diff: readonly string[];
  readonly warnings: readonly string[];
};

const unchanged: Edited = { changed: false, diff: [], warnings: [] };
const dayMs = 86_400_000;
const bytesMax = 2 ** 20;

/** Reads a file as text, with its earlier edits. `write` keeps the file's encoding, and removes the file for null. */
async function openFile(login: Login, path: string) {
  const [{ bytes, hasFolder }, history] = await Promise.all([
    readFile(login, path),
    openHistory(login, path),
  ]);
  const name = `${path} on ${login.node}`;
  if (bytes !== null && (bytes.includes(0) || bytes.length > bytesMax))
    throw new ChangesError(
      'refused',
      `${name} is binary, UTF-16, or larger than 1 MiB`,
      'edit it by hand',
    );
  // Latin-1 keeps every byte of any other encoding.
  const encoding = bytes === null || isUtf8(bytes) ? 'utf8' : 'latin1';
  const whole = bytes?.toString(encoding);
  const byteOrderMark = whole?.startsWith('\uFEFF') ? '\uFEFF' : '';
  const text = whole?.slice(byteOrderMark.length) ?? null;
  // An edit that was begun, and has left the file as it was, never happened.
  const edits = history.edits.filter(({ state, before }) => state !== 'begun' || before !== text);
  const write = (next: string | null) => {
    const nextBytes = next === null ? null : Buffer.from(byteOrderMark + next, encoding);
    return replaceFile(login, path, bytes, nextBytes);
  };
  return { name, text, hasFolder, history, edits, write };
}

/** Returns the edited text, or the conflict that keeps the edit from applying. */
function tryEdit(edit: Edit, text: string): string | EditConflict {
  try {
    return edit.apply(text);
  } catch (error) {
    if (error instanceof EditConflict) return error;
    throw error;
  }
}

function isRecent({ at }: PastEdit): boolean {
  return Date.now() - Date.parse(at) < dayMs;
}

/** Throws if the same edit was made lately, and was undone by something other than a revert or a later edit. */
function refusePutBack(name: string, edit: Edit, text: string, edits: readonly PastEdit[]): void {
  const made = edits.filter(
    (one) => one.state === 'made' && isRecent(one) && one.before !== one.after,
  );
  const same = made.findLast(({ id }) => id === edit.id);
  if (same === undefined || edit.isSame?.(same.before ?? '', text) === false) return;
  const isIn = (version: string) => tryEdit(edit, version) === version;
  const later = made.slice(made.indexOf(same));
  const isUndoneByUs = later.some(({ before, after }) => isIn(before ?? '') && !isIn(after));
  if (isUndoneByUs) return;
  throw new ChangesError(
    'put back',
    `${name} got this edit at ${same.at}, and has the old text again`,
    'pause the configuration management of this host and fix the file at its source; then repeat the edit with --again',
    warnIfManaged(name, text),
  );
}

/** Returns a warning if the file's header says that configuration management will overwrite it. */
function warnIfManaged(name: string, text: string): readonly string[] {
  const header = findManagedHeader(text);
  return header === undefined
    ? []
    : [`${name} is managed by a tool, so make the change at its source too: ${header}`];
}

/** Makes an edit and records it for `revertFile`. A file that has the edit already is left as it is. */
export async function editFile(
  login: Login,
  path: string,
  edit: Edit,
  options: EditOptions,
): Promise<Edited> {
  const { name, text, hasFolder, history, edits, write } = await openFile(login, path);
  if (text === null && !edit.mayCreate) throw new ChangesError('refused', `${name} does not exist`);
  const before = text ?? '';
  const after = tryEdit(edit, before);
  if (after instanceof EditConflict)
    throw new ChangesError(
      'refused',
      `${name} ${after.message}`,
      `see \`${login.command} sudo cat -n ${quoteWords(path)}\``,
    );
  const { subject, id } = edit;
  const record = (state: PastEdit['state']) =>
    history.save([
      ...edits,
      {
        at: new Date().toISOString(),
        subject,
        id,
        before: text,
        after,
        hadFolder: hasFolder,
        state,
      },
    ]);
  if (after === before) {
    // The revert that follows an edit without effect must not hit an unrelated one.
    const open = edits.filter((one) => one.subject === subject && one.state !== 'reverted');
    if (!options.dryRun && open.length > 0 && open.every((one) => one.id !== id))
      await record('made');
    return unchanged;
  }
  if (!options.again) refusePutBack(name, edit, before, edits);
  const warnings = [
    ...warnIfManaged(name, before),
    ...((await edit.validate?.(before, after)) ?? []),
  ];
  if (!options.dryRun) {
    // The earlier text is saved first, so that an interrupted edit can still be reverted.
    await record('begun');
    await write(after);
    await record('made');
  }
  return { changed: true, diff: listChangedLines(before, after), warnings };
}

/** Takes back one recorded edit, and keeps whatever else has changed in the file since. */
export async function revertFile(
  login: Login,
  path: string,
  reversal: Reversal,
  options: EditOptions,
): Promise<Edited> {
  const { name, text, history, edits, write } = await openFile(login, path);
  const own = edits.filter(
    ({ subject, id }) => subject === reversal.subject && id === (reversal.id ?? id),
  );
  const last = own.findLast(({ state }) => state !== 'reverted');
  // One revert too many must not reach the work of another day.
  if (last === undefined || (last !== own.at(-1) && !isRecent(last))) return unchanged;
  const reverted = reversal.apply(last.before ?? '', last.after, text ?? '');
  if (reverted === null)
    throw new ChangesError(
      'refused',
      `${name} has changed since the edit of ${last.at}`,
      `find out who changed it; the earlier text is in ${history.path}`,
      listChangedLines(last.before ?? '', last.after),
    );
  // A file that the edit has created, or that has gone since, is not left behind empty.
  const wasAbsent = last.before === null || text === null;
  const next = reverted === '' && wasAbsent ? null : reverted;
  const result = {
    changed: next !== text,
    diff: listChangedLines(text ?? '', reverted),
    warnings: [],
  };
  if (options.dryRun) return result;

  if (next !== text) await write(next);
  if (next === null && !last.hadFolder) await removeEmptyFolderOf(login, path);
  const isUndone = (one: PastEdit) => one.id === last.id && one.before === last.before;
  await history.save(edits.map((one) => (isUndone(one) ? { ...one, state: 'reverted' } : one)));
  return result;
}
