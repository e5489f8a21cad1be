// Turns the links of Hugo and Jekyll into links between Markdown files.
import { posix } from 'node:path';
import type { ImportNote } from './page.ts';

/** `{{< ref "disk.md#full" >}}`, the same with `relref` or `%`, and `{% link _docs/disk.md %}`. */
const generatorLink = /\{\{[<%] *(?:rel)?ref +"([^"]+)" *[>%]\}\}|\{% *link +(\S+) *%\}/g;
/** The start of any other shortcode or tag, as in `{{< hint >}}` or `{% include note.html %}`. */
const otherShortcode = /\{\{[<%] *([a-z][\w-]*)|\{% *(?!end|raw)([a-z]\w*)/i;

/** `name` is the page's path in its collection, and `names` are those of all files. No line is added or removed. */
export function convertLinks(source: string, name: string, names: readonly string[]) {
  const notes: ImportNote[] = [];
  let isInBlock = false;
  const lines = source.split('\n').map((line, index) => {
    if (/^\s*(?:```|~~~)/.test(line)) isInBlock = !isInBlock;
    if (isInBlock) return line;
    const converted = line.replaceAll(
      generatorLink,
      (whole, hugo?: string, jekyll?: string) =>
        findTarget(hugo ?? jekyll ?? '', name, names) ?? whole,
    );
    const [, shortcode, tag] = otherShortcode.exec(converted) ?? [];
    if (shortcode ?? tag)
      notes.push({
        line: index + 1,
        message: `\`${shortcode ?? tag}\` of your site generator was not converted, and will be shown as text`,
      });
    return converted;
  });
  return { text: lines.join('\n'), notes };
}

/** These generators accept a path from the page or from the root, and a name that only one file has. */
function findTarget(written: string, name: string, names: readonly string[]): string | undefined {
  const [path = '', anchor] = written.split('#');
  const hash = anchor === undefined ? '' : `#${anchor}`;
  if (path === '') return hash;
  const folder = posix.dirname(name);
  const file = path.endsWith('.md') ? path : `${path.replace(/\/$/, '')}.md`;
  const sameName = names.filter((each) => posix.basename(each) === posix.basename(file));
  const target =
    [posix.join(folder, file), posix.join('.', file)].find((each) => names.includes(each)) ??
    (sameName.length === 1 ? sameName[0] : undefined);
  if (target === undefined) return undefined;
  const relative = posix.relative(folder, target);
  return `${relative.startsWith('.') ? '' : './'}${encodeURI(relative)}${hash}`;
}
