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

/** Makes a link of each emphasis that is exactly the title of a page. `urls` has the addresses by title. */
export function linkTitles(html: string, urls: ReadonlyMap<string, string>): string {
  let linked = html;
  for (const [title, url] of urls) {
    const text = escapeHtml(title);
    linked = linked.replaceAll(
      `<em>${text}</em>`,
      () => `<a href="${escapeHtml(url)}">${text}</a>`,
    );
  }
  return linked;
}
