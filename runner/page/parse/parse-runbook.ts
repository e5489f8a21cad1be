// Parses the bytes of a page and returns the runbook with all diagnostics. Never throws.

import type { Root } from 'mdast';
import type { Diagnostic } from '../../model/diagnostic.ts';
import type { Runbook } from '../../model/runbook.ts';
import { longestPage, type SourceSpan } from '../../model/source.ts';
import { listBlocks, type PageBlock } from './blocks.ts';
import { allowOneTry } from './decision.ts';
import { collectDiagnostics, type Report } from './diagnostics.ts';
import { withRoles } from './heading-roles.ts';
import type { JqProblem } from './jq-problem.ts';
import { parseMarkdown } from './markdown.ts';
import { reportNearMisses } from './near-misses.ts';
import { readHeadings, withOutline } from './outline.ts';
import { reportOverlooked } from './overlooked-blocks.ts';
import { type FrontMatter, locateValue, readFrontMatter } from './read-front-matter.ts';
import { reportRemovedForms } from './removed-forms.ts';
import { readSections } from './sections.ts';
import { readSource, type SourceText, spanInLine } from './source-text.ts';
import { withSqlFacts } from './sql-facts.ts';
import { withNotes } from './step-notes.ts';

export interface PageSource {
  /** As given by the caller; used in diagnostics and reports. */
  readonly path: string;
  readonly text: string | Uint8Array;
  /** Validates jq filters. Default: invalid filters are only detected when they are used. */
  readonly jqProblem?: JqProblem;
}

export interface ParsedRunbook {
  readonly runbook: Runbook;
  /** In page order. If one of them is an error, the page must not run. */
  readonly diagnostics: readonly Diagnostic[];
}

export function parseRunbook({ path, text, jqProblem }: PageSource): ParsedRunbook {
  const { report, inOrder } = collectDiagnostics(path);
  const source = readSource(text);
  // A page that is too long may have been cut in the middle of a character.
  if (source.damage !== undefined && source.text.length <= longestPage) {
    report('parse/not-utf-8', source.damage, 'Unexpected byte, expected UTF-8');
  }
  // Some site generators need an empty file to make a section of a folder.
  if (source.text.trim() === '' && !/(?:^|\/)(?:_?index|readme)\.md$/i.test(path))
    report('parse/empty-file', spanInLine(1, 1, 0), 'Unexpected empty file, expected a page');
  const root = isReadable(source, report) ? parseMarkdown(source.text) : undefined;
  const blocks = root === undefined ? [] : listBlocks(root, source.lines);
  const frontMatter = root === undefined ? {} : findFrontMatter(root, source, report);
  const title = frontMatter.title ?? firstHeading(blocks) ?? fileName(path);
  const runs =
    frontMatter.runbook !== undefined ||
    frontMatter.fixture !== undefined ||
    frontMatter.scenario !== undefined;
  const parameters = new Set(frontMatter.runbook?.parameters.map(({ name }) => name));
  const isMarked = frontMatter.runbook?.run === 'marked';
  if (root !== undefined && runs) {
    reportOverlooked(root, source.lines, isMarked, report);
    reportNearMisses(root, source.lines, blocks, report);
  }
  // Such a page has no steps at all, so that even a caller who ignores the error cannot run one.
  const isRefused = root !== undefined && reportRemovedForms(root, blocks, runs, report);
  const isRunbook = frontMatter.runbook !== undefined;
  const options = {
    runs,
    isMarked,
    isRunbook,
    pageTitle: title,
    parameters,
    jqProblem,
  };
  const read = readSections(isRefused ? [] : blocks, options, report);
  const headings = readHeadings(blocks, source.lines);
  const outline = {
    headings,
    blocks,
    lines: source.lines,
    parameters: frontMatter.runbook?.parameters ?? [],
  };
  const withSql = withSqlFacts(read.sections, parameters);
  const noted = withNotes(withSql, source.lines, frontMatter.runbook?.refusals);
  const sections = frontMatter.runbook?.tries === 1 ? allowOneTry(noted) : noted;
  const placed = withRoles(runs ? withOutline(sections, outline, report) : [], headings, blocks);
  return {
    runbook: {
      file: path,
      title,
      sha256: source.sha256,
      ...(frontMatter.runbook && { runbook: frontMatter.runbook }),
      ...(frontMatter.fixture && { fixture: frontMatter.fixture }),
      ...(frontMatter.scenario && { scenario: frontMatter.scenario }),
      ...read,
      ...(isRefused && { isRefused }),
      ...(runs && { sections: placed.sections }),
      ...(headings.length > 0 && { headings: placed.headings }),
    },
    diagnostics: inOrder(),
  };
}

/** Position of a front matter value such as `['runbook', 'fixture']`; line 1 if it does not exist. */
export function locateFrontMatter(text: string | Uint8Array, path: readonly string[]): SourceSpan {
  const { lines } = readSource(text);
  const end = lines.indexOf('---', 1);
  return locateValue(lines.slice(1, Math.max(end, 1)), 2, path) ?? spanInLine(1, 1, 3);
}

/** Limit for nested lists and quotes on one line, because the parsing time grows with its square. */
const deepestNesting = 100;
/** Such an indentation requires a hundred levels of nesting. */
const mark = '(?:>|(?:[-+*]|\\d{1,9}[.)])(?=[ \\t]|$))';
const farRight = new RegExp(`^[ \\t]{${2 * deepestNesting},}${mark}`);
const nested = new RegExp(`^[ \\t]*(?:${mark}[ \\t]*){${deepestNesting}}`);

function isReadable({ text, lines }: SourceText, report: Report): boolean {
  if (text.length > longestPage) {
    report(
      'parse/too-large',
      spanInLine(1, 1, 1),
      `Unexpected length of the page, expected at most ${longestPage} characters`,
    );
    return false;
  }
  const deep = lines.findIndex(
    (line) => farRight.test(line) || (nested.test(line) && !/^[ \t]*(?:[-*][ \t]*)+$/.test(line)),
  );
  if (deep < 0) return true;
  report(
    'parse/too-large',
    spanInLine(deep + 1, 1, 1),
    `Unexpected nesting, expected at most ${deepestNesting} nested lists and quotes`,
  );
  return false;
}

function findFrontMatter(root: Root, source: SourceText, report: Report): FrontMatter {
  const [first] = root.children;
  if (first?.type === 'yaml' && first.position !== undefined) {
    const { start, end } = first.position;
    return readFrontMatter(source.lines.slice(start.line, end.line - 1), start.line + 1, report);
  }
  reportMisplaced(source, report);
  return {};
}

/** A line of front matter in YAML, TOML or JSON. */
const frontMatterLine = /^(?:\s|[\w"'.-]+\s*[:=]|\[|[{}#-]|$)/;
/** The key that makes a page run, in any of the three. */
const runsLine =
  /^\s*(?:(?:runbook|fixture|scenario)\s*[:=]|\[(?:params\.)?(?:runbook|fixture|scenario)[\].]|"(?:runbook|fixture|scenario)"\s*:)/;

/**
 * Reports front matter that is not at the top, not closed, or not YAML: the page would be treated as a reference page.
 * Only a comment, a title and empty lines may stand above it; further down, `---` is a line across the page.
 */
function reportMisplaced({ lines }: SourceText, report: Report): void {
  const fence = lines.findIndex((line) => /^\s*(?:---|\+\+\+|\{)\s*$/.test(line));
  const isAtTop = /^\s*(?:<!--(?:(?!-->)[\s\S])*-->\s*|#[^\n]*\n\s*)*$/.test(
    lines
      .slice(0, Math.max(fence, 0))
      .map((line) => `${line}\n`)
      .join(''),
  );
  if (fence < 0 || !isAtTop) return;
  const end = lines.findIndex((line, index) => index > fence && !frontMatterLine.test(line));
  const frontMatter = lines.slice(fence + 1, end < 0 ? undefined : end);
  // The file may end before the key.
  const isCutOff =
    fence === 0 &&
    lines[0] === '---' &&
    !lines.slice(1).some((line) => /^(?:---|#)/.test(line)) &&
    /^\w+:/.test(lines[1] ?? '');
  if (!isCutOff && !frontMatter.some((line) => runsLine.test(line))) return;
  report(
    'parse/front-matter-place',
    spanInLine(fence + 1, 1, (lines[fence] ?? '').length),
    'Unexpected front matter, expected it between two `---` lines at the very top of the file',
    (lines[fence] ?? '').trim() !== '---'
      ? 'write the facts in YAML'
      : fence > 0
        ? 'remove everything above it'
        : 'write `---` on a separate line below the last key',
  );
}

function firstHeading(blocks: readonly PageBlock[]): string | undefined {
  const found = blocks.find((block) => block.kind === 'heading' && block.depth === 1);
  return found?.kind === 'heading' && found.title !== '' ? found.title : undefined;
}

function fileName(path: string): string {
  return path.split(/[/\\]/).at(-1)?.replace(/\.md$/, '') ?? path;
}
