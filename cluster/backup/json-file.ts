/** The byte form of the JSON files that belong to a backup. A hash of such a file names its content. */
import type * as z from 'zod';

export function encodeJsonFile(value: unknown): Buffer {
  return Buffer.from(`${JSON.stringify(value, null, 2)}\n`);
}

/** Null if the bytes are not JSON, or do not fit the schema. */
export function decodeJsonFile<T>(schema: z.ZodType<T>, bytes: Uint8Array): T | null {
  try {
    return schema.parse(JSON.parse(Buffer.from(bytes).toString('utf8')));
  } catch {
    return null;
  }
}
