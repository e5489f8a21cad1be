// The latest edits of one file, with the texts that they replaced, in one JSON file on its host.
import { ChangesError } from '../model/error.ts';
import { type Login, readFile, replaceFile } from './transfer.ts';

/** An edit that is only `begun` may have been interrupted before it wrote the file. */
const states = ['begun', 'made', 'reverted'] as const;

export type PastEdit = {
  readonly at: string;
  /** The key; empty for a line. */
  readonly subject: string;
  readonly id: string;
  /** The text before the edit, or null if there was no file. */
  readonly before: string | null;
  readonly after: string;
  readonly hadFolder: boolean;
  readonly state: (typeof states)[number];
};

export type EditHistory = {
  readonly path: string;
  readonly edits: readonly PastEdit[];
  save(edits: readonly PastEdit[]): Promise<void>;
};

const editsMax = 20;

function isPastEdit(value: unknown): value is PastEdit {
  if (typeof value !== 'object' || value === null) return false;
  const { at, subject, id, before, after, hadFolder, state } = value as Record<string, unknown>;
  return (
    [at, subject, id, after].every((field) => typeof field === 'string') &&
    (before === null || typeof before === 'string') &&
    typeof hadFolder === 'boolean' &&
    states.some((known) => known === state)
  );
}

/** Returns null if the text is no history. */
function parseEdits(text: string): readonly PastEdit[] | null {
  try {
    const { edits } = JSON.parse(text);
    return Array.isArray(edits) && edits.every(isPastEdit) ? edits : null;
  } catch {
    return null;
  }
}

export async function openHistory(login: Login, file: string): Promise<EditHistory> {
  const path = `${login.privateFolder}/${encodeURIComponent(file.slice(1))}.edits.json`;
  let { bytes } = await readFile(login, path);
  const save: EditHistory['save'] = async (edits) => {
    const next = Buffer.from(
      `${JSON.stringify({ file, edits: edits.slice(-editsMax) }, null, 2)}\n`,
    );
    await replaceFile(login, path, bytes, next);
    bytes = next;
  };
  const edits = bytes === null ? [] : parseEdits(String(bytes));
  if (edits !== null) return { path, save, edits };
  throw new ChangesError(
    'could-not',
    `${path} on ${login.node} is damaged`,
    'move it away; earlier edits of the file can then be reverted only by hand',
  );
}
