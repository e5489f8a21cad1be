// Reports what a reader takes for a row, a tab, a loop, an undo or a step by hand, although a run would not.
import type { Root } from 'mdast';
import { SKIP, visit } from 'unist-util-visit';
import type { PageBlock } from './blocks.ts';
import type { Report } from './diagnostics.ts';
import { type Fence, fenceLine } from './fence.ts';
import { spanInLine } from './source-text.ts';

/** For a fence that is not a step. */
export function reportUnreadWord(fence: Fence, report: Report): void {
  const words = `${fence.language} ${fence.info}`.replaceAll(/(?<!by)=(?:"[^"]*"|'[^']*')/gi, '=');
  const isByHand =
    /(?:^|[\s{,])(?:by\s*[=:]|(?:by[\s_-]*)?hand(?![\w.-])|manual(?:ly)?(?![\w.-]))|=hand(?![\w.-])/i.test(
      words,
    ) || /^(?:te?xt|plain\w*) .*\brisk=/i.test(words);
  if (isByHand)
    report(
      'parse/near-miss',
      fenceLine(fence),
      'This looks like a step by hand, but no run would wait for it',
      'write `text by=hand`',
    );
  else if (/(?:^|\s)undo(?:\s|$)/i.test(words))
    report(
      'parse/near-miss',
      fenceLine(fence),
      'This looks like an undo, but it would never run',
      'write `undo` behind the language of a step, as in `bash undo`, or `text undo by=hand`',
    );
}

/** The start of a comment in HTML, MDX, Jinja or a link definition. */
const commentStart = /<![-–—]+|\{\/\*|\{#|^\[[^\]\n]*\]: (?:#|<>) ["(]/gm;
const marks: readonly (readonly [RegExp, string, string])[] = [
  [
    /^\s*tabs?(?:\s*[:=](?!\s*(?:start|end)\b)|\s+\w+\s*(?:[=:]|-->|\*\/))/i,
    'a tab',
    '`<!-- tab: NAME=choice -->` on its own line below the heading',
  ],
  [
    /^\s*(?:(?:[Ff]or[ _-]?)?[Ee]ach|EACH|[Ll]oop|[Rr]epeat)(?:\s*=|[\s:]+["$]?[A-Z][A-Z0-9_]+\b)/,
    'a loop',
    '`<!-- each=NAME -->` on its own line below the heading',
  ],
  [/^\s*by\s*[=:-]\s*"?hand\b/i, 'a step by hand', '`by=hand` in the fence of the step'],
];
const strayRow =
  /^[\s>|*_]*(?:`|anything else|nothing|no answer)[^|]*(?:\|[^|]*)*?\|[^\w|]*?(?:\[[^\]]*\][([]|(?:stop|continue|return|done|escalate|undo)\b)/i;
const strayHeader =
  /(?:^[\s>]*|\||<t[hd][^>]*>)[\s*_]*if it (?:reports|prints|shows|says|contains)[\s*_]*(?:\||<\/t[hd]>)/i;

export function reportNearMisses(
  root: Root,
  lines: readonly string[],
  blocks: readonly PageBlock[],
  report: Report,
): void {
  const read = new Set(
    blocks.flatMap((block) =>
      block.kind === 'tab' || block.kind === 'loop' ? block.span.line : [],
    ),
  );
  const tabs: number[] = [];
  const locate = (line: number) => spanInLine(line, 1, (lines[line - 1] ?? '').trimEnd().length);
  visit(root, ['paragraph', 'html', 'heading', 'definition', 'code', 'table'], (node) => {
    if (node.type === 'table' || (node.type === 'code' && node.data?.fences)) return SKIP;
    const first = node.position?.start.line ?? 1;
    const text = lines
      .slice(first - 1, node.position?.end.line)
      .join('\n')
      .replaceAll(/`[^`\n]*`/g, '``');
    const mark = node.type === 'code' || read.has(first) ? undefined : findMark(text);
    if (mark)
      report(
        'parse/near-miss',
        locate(first),
        `This looks like ${mark[1]}, but a run would ignore it`,
        `write ${mark[2]}`,
      );
    if (foreignTab.test(text)) tabs.push(first);
    const row = /^[\s>]*<!--/.test(text)
      ? -1
      : text.split('\n').findIndex((line) => strayRow.test(line) || strayHeader.test(line));
    if (row >= 0)
      report(
        'parse/not-a-decision',
        locate(first + row),
        'This row is in no Markdown table, so no run would follow it',
        'a table has an empty line above it, none inside it, and one `---` for each column',
      );
    return SKIP;
  });
  const second = findSecondChangingTab(tabs, blocks);
  if (second !== undefined)
    report(
      'parse/near-miss',
      locate(second),
      'A reader would choose one of these tabs, but a run would make the changes of all',
      'write a heading for each, with `<!-- tab: NAME=choice -->` below it',
    );
}

function findMark(text: string): (typeof marks)[number] | undefined {
  const comments = text.split(commentStart).slice(1);
  return marks.find(([form]) => comments.some((comment) => form.test(comment)));
}

/** In the words of Starlight, Docusaurus, MkDocs, Hugo, Jekyll and MyST. */
const foreignTab =
  /<Tab(?:Item)?\s|^\s*===\s+"|\{(?:\{[<%]|%)\s*tab\s|^:::+\s*\{?tab(?:-item)?\}?\s/m;

function findSecondChangingTab(
  tabs: readonly number[],
  blocks: readonly PageBlock[],
): number | undefined {
  const changing = blocks.flatMap((block) => {
    if (block.kind !== 'fence') return [];
    const { info, line } = block.fence;
    const isChange = /\brisk=(?!"?read-only)/.test(info) && !/\bskip=/.test(info);
    return isChange ? (tabs.findLast((tab) => tab < line) ?? []) : [];
  });
  return [...new Set(changing)][1];
}
