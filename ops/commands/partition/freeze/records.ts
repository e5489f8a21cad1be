// Saves the records of one node as it shows them itself, in a file for each space.
import { appendFile, mkdir, rename, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { ResponseOf } from '../../../../cluster/contract.ts';
import { describeReason, Failure } from '../../../cli/failure.ts';
import { get, getPath } from '../../../client/node-api.ts';

/** The most that a node returns at once. */
const pageSize = 1_000;
const pageMs = 60_000;

/** The folder gets its name only when it is complete. Returns a line that says how much it holds. */
export async function saveRecords(url: string, folder: string): Promise<string> {
  const { spaces } = await get(url, '/api/v1/cluster/spaces');
  const partial = `${folder}.partial`;
  const counts: string[] = [];
  try {
    await mkdir(partial, { recursive: true, mode: 0o700 });
    for (const { id } of spaces) {
      const count = await saveSpace(url, id, join(partial, `${encodeURIComponent(id)}.jsonl`));
      if (count !== undefined) counts.push(`${count} of ${id}`);
    }
    await rename(partial, folder);
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new Failure('could-not', `Could not write ${folder}`, {
      details: [describeReason(error)],
      hint: 'make room there, or let ~/engram-frozen be a link to another volume',
    });
  }
  return counts.length === 0 ? '  It has a copy of no space' : `  Records: ${counts.join(', ')}`;
}

/** Returns the number of records, or undefined if the node has no copy of the space. */
async function saveSpace(url: string, space: string, file: string): Promise<number | undefined> {
  let page = await readPage(url, space, 0).catch((error: unknown) => {
    // The node knows best, because the catalog of a side that is cut off may be out of date.
    if (error instanceof Failure && error.code === 'RESOURCE_NOT_FOUND') return undefined;
    throw error;
  });
  if (page === undefined) return undefined;
  await writeFile(file, '', { mode: 0o600 });
  let count = 0;
  while (page.length > 0) {
    await appendFile(file, page.map((record) => `${JSON.stringify(record)}\n`).join(''));
    count += page.length;
    page = await readPage(url, space, count);
  }
  return count;
}

async function readPage(url: string, space: string, offset: number) {
  const query = `space=${encodeURIComponent(space)}&consistency=local&limit=${pageSize}&offset=${offset}`;
  const path = `/api/v1/memories?${query}`;
  return (await getPath<ResponseOf<'listMemories'>>(url, path, pageMs)).memories;
}
