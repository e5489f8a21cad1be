// Parses blocks with the word `expect`, and selects their matcher and stream.

import { closestWord } from '../../model/closest-word.ts';
import type { Expectation, JsonPattern, OutputStream } from '../../model/expectation.ts';
import { readAbsentLines } from './absent-lines.ts';
import type { Report } from './diagnostics.ts';
import type { Fence } from './fence.ts';
import { readFilters, readRegex } from './filters.ts';
import { readInfoWords } from './info-string.ts';
import { readJsonPattern } from './json-pattern.ts';
import type { ReadContext } from './read-context.ts';
import { readTextPattern } from './text-pattern.ts';
import { readUnorderedLines } from './unordered-lines.ts';

/** Reports misspelt forms of `expect`, because the block would be ignored otherwise. */
export function classifyFence(fence: Fence, report: Report): 'expectation' | 'misspelt' | 'other' {
  if (/^expect(?:ed)?$/i.test(fence.language)) {
    report(
      'parse/expectation-language',
      fence.languageSpan,
      `Unexpected language \`${fence.language}\`, expected \`text expect\`, \`json expect\`, \`jq expect\` or \`regex expect\``,
    );
    return 'misspelt';
  }
  const words = fence.info.split(/\s+/);
  if (words.includes('expect')) return 'expectation';
  const isOutput = languages.has(fence.language.toLowerCase());
  const near = words.find((word) => {
    const [name = '', value] = word.split(/[=:]/);
    if (name === 'expect' || closestWord(name, ['expect']) !== undefined) return true;
    return isOutput && value === undefined && modifiers.includes(name);
  });
  // Other words may be meant for the site generator.
  if (near === undefined) return 'other';
  const column = fence.infoColumn + fence.info.indexOf(near);
  const isWithout = modifiers.includes(near);
  report(
    'parse/unknown-attribute',
    { line: fence.line, column, endLine: fence.line, endColumn: column + near.length },
    isWithout
      ? `Unexpected \`${near}\` without \`expect\`, expected both`
      : `Unexpected word \`${near}\`, expected \`expect\``,
    isWithout ? `write \`${fence.language} expect ${near}\`` : meant(near),
  );
  return 'misspelt';
}

/** Suggests `expect stderr` for `expect=stderr`, and `expect` for other misspellings. */
function meant(near: string): string {
  const [, stream] = /^\w+[=:](absent|stderr|unordered)$/.exec(near) ?? [];
  return stream === undefined ? 'did you mean `expect`?' : `did you mean \`expect ${stream}\`?`;
}

type BlockExpectation = Exclude<Expectation, { kind: 'exit-code' | 'duration' }>;

/** Invalid content is reported, but the expectation still counts, so that no lint rule reports it as missing too. */
export function readExpectation(fence: Fence, context: ReadContext): BlockExpectation {
  const { report, noteCapture } = context;
  const kind = languages.get(fence.language.toLowerCase());
  const { isAbsent, isUnordered, stream } = readWords(fence, kind, report);
  const block = { stream, span: fence.span, source: fence.content.join('\n') };
  switch (kind) {
    case 'text':
      if (isAbsent) return { kind: 'absent', ...block, lines: readAbsentLines(fence, report) };
      return isUnordered
        ? { kind, ...block, lines: readUnorderedLines(fence, context), isUnordered }
        : { kind, ...block, lines: readTextPattern(fence, report, noteCapture) };
    case 'json':
      return {
        kind,
        ...block,
        pattern: readJsonPattern(fence, report, noteCapture) ?? unreadable,
      };
    case 'jq':
      return { kind, ...block, filters: readFilters(fence, context) };
    case 'regex':
      return { kind, ...block, pattern: readRegex(fence, report) };
    case undefined:
      report(
        'parse/expectation-language',
        fence.languageSpan,
        `Unexpected language \`${fence.language}\` of an expectation, expected \`text\`, \`json\`, \`jq\` or \`regex\``,
      );
      return { kind: 'text', ...block, lines: [] };
  }
}

const unreadable: JsonPattern = { kind: 'literal', value: null };

type Language = 'text' | 'json' | 'jq' | 'regex';

const languages: ReadonlyMap<string, Language> = new Map([
  ['text', 'text'],
  ['txt', 'text'],
  ['plain', 'text'],
  ['plaintext', 'text'],
  ['none', 'text'],
  ['json', 'json'],
  ['jq', 'jq'],
  ['regex', 'regex'],
]);

function readWords(
  fence: Fence,
  kind: Language | undefined,
  report: Report,
): { readonly isAbsent: boolean; readonly isUnordered: boolean; readonly stream: OutputStream } {
  const seen = new Set<string>();
  for (const { name, value, nameSpan } of readInfoWords(fence, report)) {
    if (value === undefined && seen.has(name)) {
      report(
        'parse/duplicate-attribute',
        nameSpan,
        `Unexpected second \`${name}\`, expected the word once`,
      );
    } else if (value === undefined && (name === 'expect' || modifiers.includes(name))) {
      seen.add(name);
      if (name === 'expect' || name === 'stderr' || kind === 'text') continue;
      report(
        'parse/attribute-conflict',
        nameSpan,
        `Unexpected \`${name}\` on \`${fence.language}\`, expected it on \`text\``,
        kind === 'jq' ? 'express this in the filter itself, such as `.errors == []`' : undefined,
      );
    } else {
      const near = closestWord(name, modifiers);
      report(
        'parse/unknown-attribute',
        nameSpan,
        `Unexpected \`${name}\` on an expectation, expected only the words \`expect\`, \`absent\`, \`unordered\` and \`stderr\``,
        near === undefined ? 'put attributes on the step above' : `did you mean \`${near}\`?`,
      );
    }
  }
  if (seen.has('absent') && seen.has('unordered')) {
    report(
      'parse/attribute-conflict',
      fence.languageSpan,
      'Unexpected `unordered` beside `absent`, expected one of them',
      'the lines of an `absent` block have no order anyway',
    );
  }
  return {
    isAbsent: seen.has('absent'),
    isUnordered: seen.has('unordered'),
    stream: seen.has('stderr') ? 'stderr' : 'stdout',
  };
}

/** The words that may stand beside `expect`. */
const modifiers: readonly string[] = ['absent', 'unordered', 'stderr'];
