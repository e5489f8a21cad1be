// Carries an incident in the fragment of a URL, which browsers do not send to a server.
import { incidentLimits, parseIncident, type SharedIncident, shortenOutput } from './entries.ts';

export const incidentFragment = '#incident=';

/** Chat programs cut off longer links. */
const charactersWanted = 2400;
/** Each output is cut to these lengths, one after the other, until the link is short enough. */
const outputLengths = [1000, 200, 0];

/** Shortens the output until the link fits. Rows and values always stay. */
export async function encodeIncident(incident: SharedIncident): Promise<string> {
  let encoded = await compressText(JSON.stringify(incident));
  for (const most of outputLengths) {
    if (encoded.length <= charactersWanted) break;
    const entries = incident.entries.map((entry) => ({
      ...entry,
      // No page has a typed command.
      ...(entry.kind !== 'command' && { command: undefined }),
      ...(entry.kind === 'result' && entry.output && { output: shortenOutput(entry.output, most) }),
    }));
    encoded = await compressText(JSON.stringify({ ...incident, entries }));
  }
  return incidentFragment + encoded;
}

/** Reads the incident in a fragment. Throws an error whose message is for the reader. */
export async function decodeIncident(fragment: string): Promise<SharedIncident> {
  const text = await expandText(fragment.slice(incidentFragment.length)).catch((cause: unknown) => {
    throw new Error('The link is incomplete. Ask for it again, or for the file.', { cause });
  });
  if (text === undefined) throw new Error(`It is larger than ${incidentLimits.bytes / 1e6} MB.`);
  return parseIncident(text);
}

/** Returns the deflated text in the form of Base64 that needs no escaping in a URL. */
async function compressText(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Returns undefined if the text is too large. It is read in parts, so that a small link cannot fill the memory. */
async function expandText(encoded: string): Promise<string | undefined> {
  const binary = atob(encoded.replaceAll('-', '+').replaceAll('_', '/'));
  const reader = new Blob([Uint8Array.from(binary, (character) => character.charCodeAt(0))])
    .stream()
    .pipeThrough(new DecompressionStream('deflate'))
    .getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (let part = await reader.read(); !part.done; part = await reader.read()) {
    text += decoder.decode(part.value, { stream: true });
    if (text.length <= incidentLimits.bytes) continue;
    await reader.cancel();
    return undefined;
  }
  return text;
}
