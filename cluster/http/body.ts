/** Reads request bodies: limited in size, and JSON or empty. */
import type { IncomingMessage } from 'node:http';
import { ApiError } from '../errors.ts';

/** Reads the whole body; rejects with 413 above `bytesMax`, without reading on. */
export async function readBody(request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  if (Number(request.headers['content-length'] ?? 0) > bytesMax) throw tooLarge(bytesMax);
  return await new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    let bytes = 0;
    request.on('data', (chunk: Buffer) => {
      bytes += chunk.length;
      if (bytes > bytesMax) {
        request.pause();
        reject(tooLarge(bytesMax));
      } else chunks.push(chunk);
    });
    request.on('end', () =>
      resolve(chunks.length === 1 && chunks[0] ? chunks[0] : Buffer.concat(chunks)),
    );
    // A client that disconnects early is not an error of this node; the response reaches no client.
    const cut = (): void => {
      if (!request.readableEnded)
        reject(new ApiError('BAD_REQUEST', 'The request ended before its body was complete.'));
    };
    request.on('error', cut);
    request.on('close', cut);
    // It may have left while its key was checked. No event follows then.
    if (request.destroyed) cut();
  });
}

function tooLarge(bytesMax: number): ApiError {
  return new ApiError('PAYLOAD_TOO_LARGE', `Unexpected body, expected at most ${bytesMax} bytes.`);
}

/** The body as JSON; an empty one counts as `{}`. */
export function parseJsonBody(body: Buffer, contentType: string | undefined): unknown {
  if (body.length === 0) return {};
  const mediaType = contentType?.split(';')[0]?.trim().toLowerCase();
  if (mediaType !== undefined && mediaType !== 'application/json') {
    throw new ApiError(
      'UNSUPPORTED_MEDIA_TYPE',
      `Unexpected content type \`${mediaType}\`, expected \`application/json\`.`,
    );
  }
  try {
    return JSON.parse(utf8.decode(body));
  } catch (cause) {
    throw new ApiError('BAD_REQUEST', 'Unexpected body, expected JSON in UTF-8.', { cause });
  }
}

const utf8 = new TextDecoder('utf-8', { fatal: true });
