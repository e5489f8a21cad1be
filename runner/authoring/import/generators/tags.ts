// The shortcodes of Hugo and the components of Docusaurus that have a counterpart in Markdown.
import { findFencedLines, indentOf, type Line, replaceLine } from '../lines.ts';
import { openAside } from './asides.ts';

const asides =
  'admonition|alert|callout|caution|danger|hint|important|info|note|notice|pageinfo|tip|warning';
const shortcodes = `${asides}|details|expand|figure|highlight|tab|tabpane|tabs`;
const components = 'Admonition|Tab|TabItem|Tabs';
/** Matches `{{% alert title="Note" %}}`, `{{< /tab >}}` and `<TabItem value="a">`, unless it is quoted as code. */
const tag = new RegExp(
  `(?<!\`)(\\{\\{[<%] */?(?:${shortcodes})(?: .*?)?[>%]\\}\\}|</?(?:${components})(?: (?:"[^"]*"|[^<>"])*)?>)`,
);
/** Matches a line that begins with such a tag. */
const tagStart = new RegExp(`^\\s*(?:\\{\\{[<%] *(?:${shortcodes})|<(?:${components}))(?: |$)`);

interface Tag {
  readonly name: string;
  readonly isClosing: boolean;
  /** It closes itself, as `<Tab />` does. */
  readonly isEmpty: boolean;
  /** It is a shortcode in `{{< >}}`, whose content Hugo does not take for Markdown. */
  readonly isRaw: boolean;
  /** Those without a name have their position as the key, from 0. */
  readonly attributes: Readonly<Record<string, string>>;
}

export function convertTags(written: readonly Line[]): readonly Line[] {
  if (!written.some(({ text }) => tag.test(text))) return written;
  const body = joinTags(written);
  const fenced = findFencedLines(body);
  const writer = new TagWriter();
  return body.flatMap((line, index) => {
    if (fenced.has(index) || !tag.test(line.text) || /^\s*\|/.test(line.text))
      return writer.mark(line);
    const indent = indentOf(line.text);
    // The pattern has one group, so tags and the text between them take turns.
    return line.text.split(tag).flatMap((piece, position) => {
      const texts = position % 2 === 1 ? writer.write(readTag(piece)) : [piece.trim()];
      if (piece.trim() === '') return [];
      return replaceLine(
        writer.mark(line),
        texts.map((text) => text && indent + text),
      );
    });
  });
}

/** Puts each tag that has several lines on one. */
function joinTags(body: readonly Line[]): readonly Line[] {
  const fenced = findFencedLines(body);
  const joined: Line[] = [];
  for (let index = 0; index < body.length; index++) {
    const line = body[index] as Line;
    let { text } = line;
    let last = index;
    const isUnfinished = () => tagStart.test(text) && !tag.test(text);
    while (!fenced.has(index) && isUnfinished() && body[last + 1]?.text.trim())
      text += ` ${body[++last]?.text.trim()}`;
    // A tag that cannot be read stays as it is.
    if (isUnfinished()) joined.push(line);
    else {
      joined.push({ ...line, text });
      index = last;
    }
  }
  return joined;
}

function readTag(text: string): Tag {
  const [, slash, name = '', rest = ''] =
    /^(?:\{\{[<%] *|<)(\/?)(\w+)(.*?)\/?(?:[>%]\}\}|>)$/.exec(text) ?? [];
  const words = [...rest.matchAll(/(?:([\w-]+)=)?(?:"([^"]*)"|'([^']*)'|(\S+))/g)];
  const attributes = words.map(([, key, double, single, bare], position) => [
    key ?? position,
    double ?? single ?? bare,
  ]);
  return {
    name: name.toLowerCase(),
    isClosing: slash === '/',
    isEmpty: /\/(?:[>%]\}\}|>)$/.test(text),
    isRaw: text.startsWith('{{<'),
    attributes: Object.fromEntries(attributes),
  };
}

interface TabGroup {
  /** Undefined if the tag of the group could not be read. */
  readonly opening?: Tag;
  isPastFirstTab: boolean;
}

class TagWriter {
  readonly #groups: TabGroup[] = [];
  #isInCodeTab = false;
  #openAsides = 0;

  mark(line: Line): Line {
    const isAlternative = this.#groups.some(({ isPastFirstTab }) => isPastFirstTab);
    return isAlternative ? { ...line, isAlternative } : line;
  }

  write(found: Tag): readonly string[] {
    const { name, isClosing, attributes } = found;
    switch (name) {
      case 'tabs':
      case 'tabpane':
        if (isClosing) this.#groups.pop();
        else this.#groups.push({ opening: found, isPastFirstTab: false });
        return [''];
      case 'tab':
      case 'tabitem':
        return this.#writeTab(found);
      case 'figure':
        return isClosing ? [] : ['', writeImage(found), ''];
      case 'highlight':
        return [isClosing ? '```' : `\`\`\`${attributes[0] ?? 'text'}`];
      default:
        return this.#writeAside(found);
    }
  }

  #writeTab(tab: Tag): readonly string[] {
    if (this.#groups.length === 0) this.#groups.push({ isPastFirstTab: false });
    const group = this.#groups.at(-1) as TabGroup;
    group.isPastFirstTab ||= tab.isClosing || tab.isEmpty;
    if (tab.isClosing) {
      const lines = this.#isInCodeTab ? [codeFence, ''] : [''];
      this.#isInCodeTab = false;
      return lines;
    }
    const title = ['label', 'header', 'name', 'title', 'tabName', 'value', '0']
      .map((key) => tab.attributes[key])
      .find((text) => text !== undefined);
    const language = findCodeLanguage(tab, group.opening, title);
    this.#isInCodeTab = language !== undefined;
    const heading = title === undefined ? [''] : ['', `**${title}**`, ''];
    return language === undefined ? heading : [...heading, codeFence + language];
  }

  #writeAside({ name, isClosing, attributes }: Tag): readonly string[] {
    // Starlight needs more colons around an aside than in it, so an inner one is left as plain text.
    this.#openAsides = Math.max(this.#openAsides + (isClosing ? -1 : 1), 0);
    if (isClosing) return this.#openAsides === 0 ? ['', ':::'] : [''];
    if (this.#openAsides > 1) return [''];
    const kind = attributes['color'] ?? attributes['type'] ?? attributes[0] ?? name;
    return [openAside(kind, attributes['title']), ''];
  }
}

/** The fence around the content of a code tab, which may show a fence itself. */
const codeFence = '````';

/** Returns undefined if the content of the tab is Markdown. In Docsy's `tabpane`, it is code by default. */
function findCodeLanguage(tab: Tag, group: Tag | undefined, title = ''): string | undefined {
  const { codelang, lang, langEqualsHeader, text, code } = {
    ...group?.attributes,
    ...tab.attributes,
  };
  if (tab.isEmpty) return undefined;
  if (codelang !== undefined) return codelang;
  if (!tab.isRaw || text === 'true' || code === 'false') return undefined;
  if (langEqualsHeader === 'true') return tab.attributes['lang'] ?? title.toLowerCase();
  return lang ?? (group?.name === 'tabpane' ? '' : undefined);
}

function writeImage({ attributes: { alt, caption, title, src = '' } }: Tag): string {
  return `![${alt ?? caption ?? title ?? ''}](${src.replaceAll(' ', '%20')})`;
}
