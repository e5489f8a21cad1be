// Compares pages with the site that publishes them: whether it takes them, and whether it has what they link to.
import { existsSync, globSync, readFileSync } from 'node:fs';
import { dirname, extname, join, relative, resolve } from 'node:path';
import type { Finding } from '../../check/rule.ts';
import type { SiteConfig } from '../../cli/runbook-config.ts';
import { UserError } from '../../errors.ts';
import { isExternal } from '../../model/decision.ts';
import { allSteps } from '../../model/outline.ts';
import type { Runbook } from '../../model/runbook.ts';
import { alertSlug, runbookUrlPath } from '../../parse/alert-slug.ts';
import { parseRunbook } from '../../parse/parse-runbook.ts';
import { readReferences } from '../../parse/references.ts';
import { spanInLine } from '../../parse/source-text.ts';
import { findLinked, pagePath } from '../../plan/site-paths.ts';

/** Those that the Starlight plugin adds. */
const pluginRoutes =
  /^\/(?:alerts|status|operations|alerts\.json|runs\.json|llms\.txt|runbooks\.html|badges\/.+\.svg)\/$/;

export class SiteLinks {
  readonly #root: string;
  readonly #folder: string;
  readonly #routes: readonly string[];
  /** By absolute file name. */
  readonly #texts = new Map<string, string>();
  readonly #parsed = new Map<
    string,
    { readonly runbook: Runbook; readonly anchors: readonly string[] }
  >();
  readonly #byPath = new Map<string, string>();
  #bySlug: ReadonlyMap<string, string> | undefined;

  /** `root`: the folder of the config file. */
  constructor(root: string, { folder, routes = [] }: SiteConfig) {
    this.#root = root;
    this.#folder = resolve(root, folder);
    this.#routes = routes.map(withSlash);
    if (!existsSync(this.#folder))
      throw new UserError(`Cannot find \`${folder}\`, which is \`site.folder\` in the config`);
    for (const name of globSync('**/*.{md,mdx}', { cwd: this.#folder })) {
      if (/(?:^|\/)_/.test(name)) continue;
      const file = join(this.#folder, name);
      const text = readFileSync(file, 'utf8');
      this.#texts.set(file, text);
      this.#byPath.set(pagePath(this.#folder, file, text), file);
    }
  }

  /** `file` is absolute. Files outside the site's folder are none of its business. */
  check(file: string, text: string, isRunbook: boolean): readonly Finding[] {
    if (!file.startsWith(`${this.#folder}/`)) return [];
    const reason = isRunbook ? this.#whyUnpublished(file, text) : undefined;
    if (reason !== undefined)
      return [
        {
          code: 'check/unpublished',
          span: spanInLine(1, 1, 3),
          message: `The site cannot publish this runbook: ${reason}`,
        },
      ];
    if (!this.#texts.has(file)) return [];
    return readReferences(text).links.flatMap(({ target, span }) => {
      const message = isExternal({ page: target }) ? undefined : this.#whyDead(file, target);
      return message === undefined ? [] : [{ code: 'check/dead-link', span, message }];
    });
  }

  #whyUnpublished(file: string, text: string): string | undefined {
    if (extname(file) !== '.md') return `its name ends in \`${extname(file)}\`, not \`.md\``;
    if (!this.#texts.has(file)) return 'a name in its path starts with an underscore or a dot';
    return /^["']?title["']?\s*:/m.test(text) ? undefined : 'its front matter has no `title`';
  }

  #whyDead(file: string, target: string): string | undefined {
    const [link = '', anchor = ''] = target
      .replace(/\?[^#]*/, '')
      .split('#')
      .map(decoded);
    const own = pagePath(this.#folder, file, this.#texts.get(file));
    const path = withSlash(resolve(own, link));
    const page =
      link === ''
        ? file
        : (findLinked({ folder: this.#folder, file }, link, (each) => this.#texts.has(each)) ??
          this.#byPath.get(path) ??
          this.#pageOfAlert(path));
    if (page === undefined)
      return this.#hasOther(file, link, path) ? undefined : `The site has no \`${link}\``;
    if (anchor === '' || this.#parse(page).anchors.includes(anchor)) return undefined;
    return `\`${relative(this.#root, page)}\` has no anchor \`#${anchor}\``;
  }

  #hasOther(file: string, link: string, path: string): boolean {
    if (pluginRoutes.test(path) || this.#routes.includes(path)) return true;
    const isImage = /^[^/].*\.(?:png|jpe?g|gif|svg|webp|avif)$/i.test(link);
    return existsSync(
      isImage ? join(dirname(file), link) : join(this.#root, 'public', path.slice(0, -1)),
    );
  }

  #pageOfAlert(path: string): string | undefined {
    const slug = path.split('/').at(-2) ?? '';
    if (path !== runbookUrlPath(slug)) return undefined;
    this.#bySlug ??= new Map(
      [...this.#texts.keys()].toReversed().flatMap((file) => {
        const { alerts = [], aliases = [] } = this.#parse(file).runbook.runbook ?? {};
        return [...alerts, ...alerts.map(alertSlug), ...aliases].map((name) => [name, file]);
      }),
    );
    return this.#bySlug.get(slug);
  }

  #parse(file: string) {
    const known = this.#parsed.get(file);
    if (known !== undefined) return known;
    const text = this.#texts.get(file) ?? '';
    const { runbook } = parseRunbook({ path: file, text });
    const anchors = [
      '_top',
      ...(runbook.headings ?? []).map(({ anchor }) => anchor),
      ...allSteps(runbook).map(({ id }) => `step-${id}`),
      ...readReferences(text).htmlAnchors,
    ];
    this.#parsed.set(file, { runbook, anchors });
    return { runbook, anchors };
  }
}

function withSlash(path: string): string {
  return path.replace(/\/?$/, '/');
}

/** A malformed escape stays as it is. */
function decoded(part: string): string {
  return process.getBuiltinModule('node:querystring').unescape(part);
}
