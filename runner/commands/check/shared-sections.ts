// Keeps the copies of shared sections equal to their source. Pages hold copies, so that each file is complete wherever
// it is read: on GitHub, with curl, or in a review.
import { dirname, resolve } from 'node:path';
import type { Finding } from '../../check/rule.ts';
import { readPage } from '../../cli/page-files.ts';
import { decodeUtf8 } from '../../cli/utf-8.ts';
import { readReferences, type SharedCopy } from '../../parse/references.ts';
import { toLines } from '../../parse/source-text.ts';

/** `file` is absolute. `fixed` is the text with all copies up to date that can be made. */
export function compareShared(
  file: string,
  text: string,
): { readonly findings: readonly Finding[]; readonly fixed: string } {
  if (!/<!--\s*shared:/i.test(text)) return { findings: [], fixed: text };
  const findings: Finding[] = [];
  const lineEnd = /\r\n|\r|\n/.exec(text)?.[0] ?? '\n';
  let lines = text.split(/(?<=\n|\r(?!\n))/);
  for (const copy of readReferences(text).copies.toReversed()) {
    const { target, span, endLine = 0 } = copy;
    const report = (message: string) =>
      findings.unshift({ code: 'check/shared-section', span, message });
    const source = readSource(file, copy);
    if ('problem' in source) report(source.problem);
    else if (
      toLines(
        lines
          .slice(span.line, endLine - 1)
          .join('')
          .trim(),
      ).join('\n') !== source.lines.join('\n')
    ) {
      report(`This copy differs from \`${target}\`: update it with \`runbook check --fix\``);
      const fresh = ['', ...source.lines, ''].map((line) => line + lineEnd);
      lines = [...lines.slice(0, span.line), ...fresh, ...lines.slice(endLine - 1)];
    }
  }
  return { findings, fixed: lines.join('') };
}

function readSource(
  file: string,
  { target, span, endLine }: SharedCopy,
): { readonly lines: readonly string[] } | { readonly problem: string } {
  if (endLine === undefined)
    return { problem: 'Missing `<!-- /shared -->`: add it on a line of its own below' };
  if (span.column > 1) return { problem: 'A shared section cannot be inside a list or a quote' };
  const bytes = readPage(resolve(dirname(file), target));
  if (bytes === undefined) return { problem: `Cannot find \`${target}\` from this page's folder` };
  const text = decodeUtf8(bytes, target).trim();
  if (text.startsWith('---') || readReferences(text).copies.length > 0)
    return {
      problem: `\`${target}\` cannot be shared: it has front matter or a shared section of its own`,
    };
  return { lines: toLines(text) };
}
