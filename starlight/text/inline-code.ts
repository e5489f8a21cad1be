import { escapeHtml } from './html.ts';

/** Converts a sentence from the front matter to HTML: code and emphasis are kept, everything else is escaped. */
export function inlineCode(sentence: string): string {
  return escapeHtml(sentence)
    .replaceAll(/`([^`]+)`/g, '<code>$1</code>')
    .replaceAll(
      /(<code>.*?<\/code>)|(?<!\S)\*(\w[^*<]*)\*/g,
      (_, code, words) => code ?? `<em>${words}</em>`,
    );
}
