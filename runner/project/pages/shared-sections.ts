// Keeps the copies of shared sections equal to their source. Pages hold copies, so that each file is complete wherever
// it is read: on GitHub, with curl, or in a review.

import { dirname, resolve } from 'node:path';
import { visit } from 'unist-util-visit';
import { isUserError } from '../../errors.ts';
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { Violation } from '../../page/check/rule.ts';
import { toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { parseMarkdown } from '../../page/parse/markdown.ts';
import type { SharedCopy } from '../../page/parse/references.ts';
import { toLines } from '../../page/parse/source-text.ts';
import { decodeUtf8 } from '../../system/utf-8.ts';
import type { RunbookConfig } from '../config/runbook-config.ts';
import { readProse } from './cached-readers.ts';
import { readPage } from './page-files.ts';

interface Comparison {
  readonly findings: readonly Violation[];
  /** The findings about copies with which a run would do something else than with their sources. */
  readonly unsafe: ReadonlySet<Violation>;
  /** The text with all copies up to date that can be made. */
  readonly fixed: string;
}

/** For a run: other prose, or a page that was copied without the source, is only a warning. */
export function findStaleCopies(
  sources: ReadonlyMap<string, string>,
  cwd: string,
  rules: RunbookConfig['rules'] = {},
): readonly Diagnostic[] {
  return [...sources].flatMap(([file, text]) => {
    const { findings, unsafe } = compareShared(resolve(cwd, file), text);
    return findings.flatMap((finding) =>
      toDiagnostics([finding], file, rules).map(
        (found): Diagnostic => (unsafe.has(finding) ? found : { ...found, severity: 'warning' }),
      ),
    );
  });
}

/** `file` is absolute. */
export function compareShared(file: string, text: string): Comparison {
  const findings: Violation[] = [];
  const unsafe = new Set<Violation>();
  if (!/<!--\s*shared:/i.test(text)) return { findings, unsafe, fixed: text };
  const lineEnd = /\r\n|\r|\n/.exec(text)?.[0] ?? '\n';
  let lines = text.split(/(?<=\n|\r(?!\n))/);
  for (const copy of readProse(file, text).copies.toReversed()) {
    const { target, span, endLine = span.line + 1 } = copy;
    const report = (message: string, isUnsafe: boolean): void => {
      const finding: Violation = { code: 'check/shared-section', span, message };
      findings.unshift(finding);
      if (isUnsafe) unsafe.add(finding);
    };
    const source = readSource(file, copy);
    const between = lines.slice(span.line, endLine - 1).join('');
    const own = toLines(between.trim());
    if ('problem' in source) report(source.problem, !/\w/.test(between));
    else if (own.join('\n') !== source.lines.join('\n')) {
      report(
        `This copy differs from \`${target}\`: update it with \`runbook check --fix\``,
        dropProse(own) !== dropProse(source.lines),
      );
      const fresh = ['', ...source.lines, ''].map((line) => line + lineEnd);
      lines = [...lines.slice(0, span.line), ...fresh, ...lines.slice(endLine - 1)];
    }
  }
  return { findings, unsafe, fixed: lines.join('') };
}

/** Leaves blocks, rows of tables, and comments, which mark loops and tabs. */
function dropProse(lines: readonly string[]): string {
  const parts: unknown[] = lines.filter((line) => /\||<!--|\{\/\*/.test(line));
  visit(parseMarkdown(lines.join('\n')), 'code', ({ lang, meta, value }) => {
    parts.push([lang, meta, value]);
  });
  return JSON.stringify(parts);
}

function readSource(
  file: string,
  { target, span, endLine }: SharedCopy,
): { readonly lines: readonly string[] } | { readonly problem: string } {
  if (endLine === undefined)
    return { problem: 'Missing `<!-- /shared -->`: add it on a line of its own below' };
  if (span.column > 1) return { problem: 'A shared section cannot be inside a list or a quote' };
  const source = resolve(dirname(file), target);
  let text: string;
  try {
    const bytes = readPage(source);
    if (bytes === undefined)
      return { problem: `Cannot find \`${target}\` from this page's folder` };
    text = decodeUtf8(bytes, target).trim();
  } catch (error) {
    if (!isUserError(error)) throw error;
    return { problem: error.message };
  }
  if (text.startsWith('---') || readProse(source, text).copies.length > 0)
    return {
      problem: `\`${target}\` cannot be shared: it has front matter or a shared section of its own`,
    };
  return { lines: toLines(text) };
}
