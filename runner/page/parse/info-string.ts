// Splits the words after the language of a fence, with their positions: `name=x`, `skip="a reason"`, `expect`.
import type { SourceSpan } from '../../model/source.ts';
import type { Report } from './diagnostics.ts';
import type { Fence } from './fence.ts';
import { isSiteWord } from './site-words.ts';
import { spanInLine } from './source-text.ts';

export interface InfoWord {
  /** The part before `=`, or the whole word. */
  readonly name: string;
  readonly nameSpan: SourceSpan;
  /** Present if there is a `=`; without quotes. */
  readonly value?: string;
  /** Including quotes. */
  readonly valueSpan: SourceSpan;
}

/** Reports invalid words and continues with the others. */
export function readInfoWords(fence: Fence, report: Report): readonly InfoWord[] {
  const words: InfoWord[] = [];
  for (const match of fence.info.matchAll(/[^\s"=]+(?:="[^"]*"|=[^\s"]*)?(?=\s|$)|\S+/g)) {
    const text = match[0];
    if (isSiteWord(text)) continue;
    const column = fence.infoColumn + match.index;
    if (!wordForm.test(text)) {
      report(
        'parse/attribute-syntax',
        spanInLine(fence.line, column, text.length),
        `Unexpected \`${text}\`, expected \`key=value\` or \`key="a value"\``,
        text.split('"').length % 2 === 0 ? 'close the quote' : undefined,
      );
      continue;
    }
    const [name = '', ...rest] = text.split('=');
    const raw = rest.length === 0 ? undefined : rest.join('=');
    words.push({
      name,
      nameSpan: spanInLine(fence.line, column, name.length),
      ...(raw !== undefined && { value: raw.startsWith('"') ? raw.slice(1, -1) : raw }),
      valueSpan: spanInLine(fence.line, column + name.length + 1, raw?.length ?? 0),
    });
  }
  return words;
}

const wordForm = /^[\w.-]+(?:=(?:"[^"]*"|[^\s"]*))?$/;
