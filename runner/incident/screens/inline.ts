// Converts inline Markdown to runs of text with one style each.
import type { PhrasingContent } from 'mdast';
import { escapeControls } from '../../model/escape-controls.ts';
import type { Colors } from '../../system/colors.ts';
import { type Paint, type Run, unbroken } from './wrap.ts';

export function inlineRuns(
  content: readonly PhrasingContent[],
  colors: Colors,
  paint: Paint = (text) => text,
): readonly Run[] {
  return content.flatMap((piece) => runsOf(piece, colors, paint));
}

/** The text without markup or colours. */
export function plainInline(content: readonly PhrasingContent[]): string {
  return content
    .map((piece) => {
      if ('children' in piece) return plainInline(piece.children);
      return 'value' in piece && piece.type !== 'html' ? clean(piece.value) : '';
    })
    .join('')
    .trim();
}

function runsOf(piece: PhrasingContent, colors: Colors, paint: Paint): readonly Run[] {
  const inside = (content: readonly PhrasingContent[], more: Paint): readonly Run[] =>
    inlineRuns(content, colors, (text) => paint(more(text)));
  switch (piece.type) {
    case 'text':
      // A line break inside a paragraph is a space.
      return [{ text: clean(piece.value), paint }];
    case 'inlineCode':
      return [code(piece.value, colors, paint)];
    case 'strong':
      return inside(piece.children, colors.bold);
    case 'emphasis':
      return inside(piece.children, colors.italic);
    case 'link':
      return [...inlineRuns(piece.children, colors, paint), ...address(piece.url, colors)];
    case 'image':
      return [{ text: clean(piece.alt ?? ''), paint }, ...address(piece.url, colors)];
    case 'break':
      return [{ text: '\n', paint }];
    case 'html':
      return [];
    default:
      return 'children' in piece ? inlineRuns(piece.children, colors, paint) : [];
  }
}

/** Commands up to this length are not wrapped. */
const longestWhole = 40;

/** Without colours the backticks are kept, to distinguish commands from text. */
function code(value: string, colors: Colors, paint: Paint): Run {
  const clear = clean(value);
  const text = clear.length > longestWhole ? clear : clear.replaceAll(' ', unbroken);
  if (!colors.hasColor) return { text: `\`${text}\``, paint };
  return { text, paint: (shown) => paint(colors.cyan(shown)) };
}

/** Only external URLs are shown: a relative path is useless in a terminal. */
function address(url: string, colors: Colors): readonly Run[] {
  if (!/^(?:https?|mailto):/.test(url)) return [];
  return [{ text: ` (${clean(url)})`, paint: colors.dim }];
}

function clean(text: string): string {
  return escapeControls(text.replaceAll(/[\r\n\t]+/g, ' '));
}
