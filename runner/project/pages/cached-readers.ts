// What the checks across files read from the text of a page. Several of them ask about every page of a site, so each
// answer is kept in the process and in the page cache until the text changes.
import { resolve } from 'node:path';
import type { Runbook } from '../../model/runbook.ts';
import { parseMarkdown } from '../../page/parse/markdown.ts';
import { type ParsedRunbook, parseRunbook } from '../../page/parse/parse-runbook.ts';
import { readPlainText } from '../../page/parse/plain-text.ts';
import { readReferences } from '../../page/parse/references.ts';
import { readSnippets } from '../../page/parse/snippets.ts';
import { buildId } from '../../system/build-id.ts';
import { openPageCache } from './page-cache.ts';

type Reader<Value> = (file: string, text: string) => Value;

/** Returns what the parser makes of a page, which it names by its absolute path. */
export const readParsed: Reader<ParsedRunbook> = cacheReader('parsed', (path, text) =>
  parseRunbook({ path, text }),
);

/** Returns the runbook of a page that is only referred to, so it is neither checked nor ready to run. */
export const readUnchecked: Reader<Runbook> = (file, text) => readParsed(file, text).runbook;

/** Returns the links, anchors and shared sections of a page, its commands, and the text that no run executes. */
export const readProse = cacheReader('prose', (_, text) => {
  const root = parseMarkdown(text);
  return { ...readReferences(root), ...readPlainText(root), snippets: readSnippets(root) };
});

function cacheReader<Value>(name: string, read: Reader<Value>): Reader<Value> {
  const latest = new Map<string, { readonly text: string; readonly value: Value }>();
  return (file, text) => {
    const absolute = resolve(file);
    const known = latest.get(absolute);
    if (known?.text === text) return known.value;
    const cache = openPageCache<Value>({ env: process.env, buildId });
    const key = { path: absolute, absolute, options: name };
    const cached = cache?.find(key, text);
    const value = cached ?? read(absolute, text);
    if (cached === undefined) cache?.keep(key, text, value);
    latest.set(absolute, { text, value });
    return value;
  };
}
