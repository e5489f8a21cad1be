// Keeps a line of a command from ending inside a word. Browsers break after a hyphen or a slash, and no style forbids that.
import { type Element, type ElementContent, h, select } from '@expressive-code/core/hast';

/** Wraps each word that has such a place in an element, which the styles move to the next line as a whole. */
export function keepWordsWhole(line: Element): void {
  const code = select('.code', line);
  if (code === undefined) return;
  const children: ElementContent[] = [];
  let word: ElementContent[] = [];
  const endWord = (): void => {
    const mayBreak = /[^\w"'$.,;:=()*]./.test(word.map(readText).join(''));
    children.push(...(mayBreak ? [h('span.word', word)] : word));
    word = [];
  };
  for (const piece of code.children.flatMap(splitAtSpaces)) {
    if (/\S/.test(readText(piece))) word.push(piece);
    else {
      endWord();
      children.push(piece);
    }
  }
  endWord();
  code.children = children;
}

/** One colored token may have several words, and one word several tokens. */
function splitAtSpaces(token: ElementContent): readonly ElementContent[] {
  const text = readText(token);
  if (!/\S/.test(text)) return [token];
  return (text.match(/\s+|\S+/g) ?? []).map((value) => {
    const piece = { type: 'text', value } as const;
    return token.type === 'element' && /\S/.test(value) ? { ...token, children: [piece] } : piece;
  });
}

function readText(node: ElementContent): string {
  return node.type === 'element' ? node.children.map(readText).join('') : node.value;
}
