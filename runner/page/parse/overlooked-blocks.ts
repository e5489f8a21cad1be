// Reports code blocks that readers take for steps or expectations, although Markdown does not: blocks inside HTML,
// blocks that are indented too far, blocks swallowed by the one above, and code blocks of site generators.
import type { Code, Parents, Root, RootContent } from 'mdast';
import type { Report } from './diagnostics.ts';
import { looksLikeShell } from './language.ts';
import { spanInLine } from './source-text.ts';

/** For pages that run. `lines` are those of the whole file. `isMarked`: only blocks with the word `run` count. */
export function reportOverlooked(
  root: Root,
  lines: readonly string[],
  isMarked: boolean,
  reportAlways: Report,
): void {
  const report: Report = (code, span, ...texts) => {
    if (!isMarked || /\srun(?:\s|$)/.test(lines[span.line - 1] ?? ''))
      reportAlways(code, span, ...texts);
  };
  const kinds = kindsOfLines(root, lines, report);
  lines.forEach((line, index) => {
    const kind = kinds[index];
    if (kind === 'code' || kind === 'comment') return;
    reportHidden(line, index + 1, kind, report);
    reportForeign(line, index + 1, report);
  });
}

/** What a line belongs to: a fenced block or front matter, an HTML comment or script, other HTML, or anything else. */
type LineKind = 'code' | 'comment' | 'html' | undefined;

function kindsOfLines(root: Root, lines: readonly string[], report: Report): readonly LineKind[] {
  const kinds: LineKind[] = [];
  const mark = ({ position }: RootContent, kind: LineKind): void => {
    if (position === undefined) return;
    for (let line = position.start.line; line <= position.end.line; line++) kinds[line - 1] = kind;
  };
  const visit = (parent: Parents): void => {
    for (const block of parent.children) {
      if (block.type === 'code' && block.data?.fences !== undefined) {
        mark(block, 'code');
        reportSwallowed(block, lines, report);
      } else if (block.type === 'yaml') mark(block, 'code');
      else if (block.type === 'html' || block.type === 'definition') {
        const first = lines[(block.position?.start.line ?? 1) - 1] ?? '';
        mark(block, /^[\s>]*<(?:!--|script|style|textarea)/i.test(first) ? 'comment' : 'html');
      } else if ('children' in block && block.type !== 'paragraph' && block.type !== 'heading')
        visit(block);
    }
  };
  visit(root);
  return kinds;
}

/** A fence line behind any number of quote and list marks. The info string of a backtick fence has no backticks. */
const opening =
  /^(?:[ \t]|>|[-+*](?=[ \t])|\d{1,9}[.)](?=[ \t]))*(?<fence>`{3,}|~{3,})[ \t]*(?<language>[^\s`]*)(?<info>[^`]*)$/;

interface Opening {
  readonly fence: string;
  /** The fence with its language, as written. */
  readonly text: string;
  /** Column of the fence. */
  readonly column: number;
}

/** Undefined unless the line begins a block that would be a step or an expectation. */
function readOpening(line: string): Opening | undefined {
  const { fence, language = '', info = '' } = opening.exec(line)?.groups ?? {};
  if (fence === undefined || /(?:^|\s)skip=/.test(info)) return undefined;
  const words = info.split(/\s+/);
  const isMeant = looksLikeShell(language) || words.includes('expect') || words.includes('run');
  if (!isMeant) return undefined;
  const at = line.indexOf(fence);
  return { fence, text: line.slice(at).trimEnd(), column: at + 1 };
}

function reportHidden(line: string, number: number, kind: LineKind, report: Report): void {
  const found = readOpening(line);
  if (found === undefined) return;
  const span = spanInLine(number, found.column, found.text.length);
  const [place, hint] =
    kind === 'html'
      ? [
          'directly below HTML, expected an empty line above it',
          'put an empty line above and below the block',
        ]
      : [
          'indented too far, expected it as far as the text around it',
          'indent the block less; if a site generator requires the indentation, write a quote (`> `) instead, which can contain blocks',
        ];
  report('parse/hidden-block', span, `Unexpected block ${place}: it would not run`, hint);
}

/** Directives of MyST that are written as code blocks and shown as boxes or tabs. */
const mystContainer =
  /^\{(?:admonition|attention|caution|danger|dropdown|hint|important|note|tab|tab-item|tab-set|tip|warning)\}$/;

/** The block above has the same kind of fence, and its closing fence is missing, too short or indented too far. */
function reportSwallowed(code: Code, lines: readonly string[], report: Report): void {
  const [first] = code.data?.fences ?? [];
  if (first === undefined || code.position === undefined) return;
  // A step is checked with the words of the shell, where here-documents and quotes may hold fences.
  const info = (lines[first.line - 1] ?? '').slice(first.endColumn - 1);
  const language = /^[ \t]*([^\s`]*)/.exec(info)?.[1] ?? '';
  if (looksLikeShell(language)) return;
  const outer = (lines[first.line - 1] ?? '').slice(first.column - 1, first.endColumn - 1);
  for (let number = first.line + 1; number < code.position.end.line; number++) {
    const found = readOpening(lines[number - 1] ?? '');
    // Further to the right it may be an example inside the block.
    if (found === undefined || found.column > first.column + 3) continue;
    if (mystContainer.test(language)) {
      report(
        'parse/hidden-block',
        spanInLine(number, found.column, found.text.length),
        `Unexpected block inside \`${language}\`, expected it outside: it would not run`,
        `write the directive with colons, as \`:::${language}\``,
      );
      return;
    }
    if (found.fence[0] !== outer[0] || found.fence.length < outer.length) continue;
    report(
      'parse/swallowed-block',
      spanInLine(number, found.column, found.text.length),
      `Unexpected fence inside the block on line ${first.line}, expected that block to be closed above`,
      'indent the closing fence by at most three spaces; to show fences in a block, use a longer fence for that block',
    );
    return;
  }
}

const shell = '(?:ba|z)?sh(?:ell)?|console|shell-?session|shellscript';
/** Code blocks in the words of Jekyll, Hugo, HTML, MDX, reStructuredText and AsciiDoc. */
const foreign = new RegExp(
  [
    `\\{%-?\\s*highlight\\s+(?:${shell})\\b`,
    `\\{\\{[<%]\\s*(?:highlight|code)\\s+(?:lang=)?"?(?:${shell})\\b`,
    `<pre\\b[^>]*>\\s*<code\\b[^>]*\\blang(?:uage)?-(?:${shell})\\b`,
    `<CodeBlock\\b[^>]*\\blang(?:uage)?=["'{]+(?:${shell})\\b`,
    `\\.\\.\\s+code(?:-block)?::\\s*(?:${shell})\\b`,
    `\\[source,\\s*(?:${shell})\\b`,
  ]
    .map((form) => `^[\\s>]*${form}`)
    .join('|'),
  'i',
);

function reportForeign(line: string, number: number, report: Report): void {
  const found = foreign.exec(line);
  if (found === null) return;
  const text = found[0].replace(/^[\s>]+/, '');
  report(
    'parse/hidden-block',
    spanInLine(number, found[0].length - text.length + 1, text.length),
    `Unexpected \`${text}\`, expected a fence such as \`\`\`\` \`\`\`bash \`\`\`\`: this block would not run`,
    'every site generator supports fenced blocks too',
  );
}
