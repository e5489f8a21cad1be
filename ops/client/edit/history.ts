// The latest edits of one file, with the texts that they replaced, in one JSON file on its host.
import * as z from 'zod';
import { Failure } from '../../cli/failure.ts';
import { type Host, keptFolder, readHostFile, replaceHostFile } from '../host-file.ts';

const entry = z.object({
  at: z.string(),
  /** The key; empty for a line. */
  subject: z.string(),
  id: z.string(),
  /** Null: there was no file. */
  before: z.string().nullable(),
  after: z.string(),
  hadFolder: z.boolean(),
  /** `begun`: the command may have been interrupted before it wrote the file. */
  state: z.enum(['begun', 'made', 'reverted']),
});

export type PastEdit = z.infer<typeof entry>;
export type EditHistory = {
  readonly path: string;
  readonly edits: readonly PastEdit[];
  save(edits: readonly PastEdit[]): Promise<void>;
};

const editsMax = 20;

export async function openHistory(host: Host, file: string): Promise<EditHistory> {
  const path = `${keptFolder}/${encodeURIComponent(file.slice(1))}.edits.json`;
  let { bytes } = await readHostFile(host, path);
  const save: EditHistory['save'] = async (edits) => {
    const next = Buffer.from(
      `${JSON.stringify({ file, edits: edits.slice(-editsMax) }, null, 2)}\n`,
    );
    await replaceHostFile(host, path, bytes, next);
    bytes = next;
  };
  try {
    return {
      path,
      save,
      edits: bytes === null ? [] : z.array(entry).parse(JSON.parse(String(bytes)).edits),
    };
  } catch {
    throw new Failure('could-not', `${path} on ${host.node} is damaged`, {
      hint: 'move it away; earlier edits of the file can then be reverted only by hand',
    });
  }
}
