// The steps and decisions of all runbooks, for the state machine in the browser. The format is internal.
import { publishLibrary } from '../../data/library.ts';

export async function GET(): Promise<Response> {
  const pages = await publishLibrary();
  // Following a page needs no more of a position than its line.
  const json = JSON.stringify(pages, (key, value) =>
    key === 'span' ? { line: value.line } : value,
  );
  return new Response(json, { headers: { 'content-type': 'application/json' } });
}
