// The files that are imported together: what each is called afterward, and which of them a link means.
import { posix } from 'node:path';
import { nameKey, pageName } from '../../project/alerts/alert-name.ts';

export const cramFile = /\.(?:t|cram)$/i;
/** Matches the ending of a page, also one of Middleman, such as `.html.md.erb`. */
export const markdownFile = /(?:\.html)?\.(?:md|mdx|markdown)(?:\.erb)?$/i;

/** The files that are imported with a page, and its own path among them. */
export interface CollectedPage {
  readonly collection: Collection;
  readonly name: string;
}

export class Collection {
  /** The path of the folder that was imported. Addresses from a site's root may begin with its end. */
  readonly #folder: string;
  /** By the old and the new name in lower case, because sites often write their addresses so. */
  readonly #names: ReadonlyMap<string, string>;
  readonly #renamed: ReadonlyMap<string, string>;

  /** `renamed` has the new name for each old one. */
  constructor(folder: string, renamed: ReadonlyMap<string, string>) {
    this.#folder = folder.toLowerCase();
    this.#renamed = renamed;
    const own = [...renamed.values()].map((name) => [name, name] as const);
    this.#names = new Map([...own, ...renamed].map(([key, name]) => [key.toLowerCase(), name]));
  }

  /** Returns the new name of the file that a link in the page `from` means. `path` has no anchor and no escapes. */
  find(from: string, path: string): string | undefined {
    const folder = posix.dirname(from);
    // On a site, a page is a folder of its own.
    const address = from
      .replace(markdownFile, '.md')
      .replace(/(?:(?<=^|\/)(?:_?index|readme))?\.\w+$/i, '');
    const starts = markdownFile.test(path) ? [folder, address] : [address, folder];
    const paths = path.startsWith('/')
      ? this.#listFromRoot(path)
      : [...starts, '.'].map((start) => posix.join(start, path));
    return paths.map((each) => this.#findFile(each)).find((name) => name !== undefined);
  }

  /** Returns the only file with the last part of this path as its name. */
  findByName(path: string): string | undefined {
    const stem = (name: string) => posix.basename(name).toLowerCase().replace(markdownFile, '');
    const [only, other] = [...this.#renamed].filter(([old]) => stem(old) === stem(path));
    return other === undefined ? only?.[1] : undefined;
  }

  /** Whether another page has the same name, in any folder and spelling. */
  hasNamesake(name: string): boolean {
    return [...this.#renamed.keys()].some(
      (other) => other !== name && markdownFile.test(other) && keyOf(other) === keyOf(name),
    );
  }

  /** For the folder `content/docs/v2`, the address `/docs/v2/a` means `a`, but `/docs/v1/a` does not. */
  #listFromRoot(path: string): readonly string[] {
    const parts = path.split('/').slice(1);
    return parts.flatMap((_, index) => {
      const start = `/${parts.slice(0, index).join('/').toLowerCase()}`;
      return index === 0 || this.#folder.endsWith(start) ? parts.slice(index).join('/') : [];
    });
  }

  #findFile(path: string): string | undefined {
    const stem = path.replace(/\/$|\.html$/, '');
    const pages = [
      '.md',
      '.mdx',
      '.markdown',
      '/index.md',
      '/index.mdx',
      '/_index.md',
      '/README.md',
    ];
    return ['', ...pages]
      .map((ending) => posix.join('.', stem + ending))
      .map((name) => this.#renamed.get(name) ?? this.#names.get(name.toLowerCase()))
      .find((name) => name !== undefined);
  }
}

function keyOf(name: string): string {
  return nameKey(pageName(name.replace(markdownFile, '.md')));
}

/** Starlight publishes no page that is called `_index.md`, and a runbook only if its name ends in `.md`. */
export function renameFiles(
  names: readonly string[],
  isTaken: (name: string) => boolean,
): Map<string, string> {
  const renamed = new Map<string, string>();
  const used = new Set(names);
  for (const name of names) {
    const wanted = name.replace(markdownFile, '.md').replace(/(?<=^|\/)_(?=index\.md$)/, '');
    const hasSameAddress = wanted.endsWith('/index.md') && used.has(`${posix.dirname(wanted)}.md`);
    const isFree = !used.has(wanted) && !isTaken(wanted) && !hasSameAddress;
    renamed.set(name, isFree ? wanted : name);
    used.add(isFree ? wanted : name);
  }
  return renamed;
}
