// Compares pages with the site that publishes them: whether it takes them, and whether it has what they link to.
import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { UserError } from '../../errors.ts';
import { isExternal } from '../../model/decision.ts';
import { allSteps } from '../../model/outline.ts';
import { removeBase, type SiteLayout } from '../../model/site.ts';
import type { SourceSpan } from '../../model/source.ts';
import type { Violation } from '../../page/check/rule.ts';
import { spanInLine } from '../../page/parse/source-text.ts';
import { findLinked, pagePath } from '../../plan/site-paths.ts';
import { readProse } from '../pages/cached-readers.ts';
import { findImageProblem, imageFile } from './images.ts';
import { SiteMap, withSlash } from './site-map.ts';

export class SiteLinks {
  readonly map: SiteMap;
  readonly #site: SiteLayout;
  /** By absolute file name. */
  readonly #anchors = new Map<string, readonly string[]>();

  constructor(site: SiteLayout) {
    if (!existsSync(site.folder))
      throw new UserError(
        `Cannot find \`${relative(site.root, site.folder)}\`, which is \`site.folder\` in the config`,
      );
    this.#site = site;
    this.map = new SiteMap(site);
  }

  /** `file` is absolute. Files outside the site's folder are none of its business. */
  check(file: string, text: string, isRunbook: boolean): readonly Violation[] {
    if (!file.startsWith(`${this.#site.folder}/`)) return [];
    const reason = isRunbook ? this.#whyUnpublished(file, text) : undefined;
    if (reason !== undefined)
      return [
        {
          code: 'check/unpublished',
          span: spanInLine(1, 1, 3),
          message: `The site cannot publish this runbook: ${reason}`,
        },
      ];
    if (!this.map.texts.has(file)) return [];
    return readProse(file, text).links.flatMap(({ target, span, isImage }): Violation[] => {
      if (
        isImage &&
        /^[^/]/.test(target) &&
        imageFile.test(target) &&
        !isExternal({ page: target })
      )
        return checkImage(file, decoded(target), span);
      const message = isExternal({ page: target })
        ? undefined
        : this.#whyDead(file, target, isRunbook);
      if (message === undefined) return [];
      const isUnknown =
        target.startsWith('/') && !this.#site.linksHaveBase && !this.map.claims(target);
      const hint =
        'if the link is right, set `site.base`, `site.locales` or `site.routes` in the config';
      return [{ code: 'check/dead-link', span, message, ...(isUnknown && { hint }) }];
    });
  }

  #whyUnpublished(file: string, text: string): string | undefined {
    if (extname(file) !== '.md') return `its name ends in \`${extname(file)}\`, not \`.md\``;
    if (!this.map.texts.has(file)) return 'a name in its path starts with an underscore or a dot';
    return /^["']?title["']?\s*:/m.test(text) ? undefined : 'its front matter has no `title`';
  }

  #whyDead(file: string, target: string, isRunbook: boolean): string | undefined {
    const [link = '', anchor = ''] = target
      .replace(/\?[^#]*/, '')
      .split('#')
      .map(decoded);
    const { map } = this;
    const { root, folder, base, linksHaveBase } = this.#site;
    const written = withSlash(resolve(pagePath(folder, file, map.texts.get(file)), link));
    const below = link.startsWith('/') ? removeBase(base, written) : written;
    const path = below ?? written;
    const page =
      link === ''
        ? file
        : (findLinked({ ...this.#site, file }, link, (each) => map.texts.has(each)) ??
          map.findPage(path));
    const isOutside =
      linksHaveBase && below === undefined && !(isRunbook && (page || map.claims(path)));
    if (isOutside || map.isForeign(written)) return undefined;
    if (page === undefined) {
      const isImage = !link.startsWith('/') && imageFile.test(link);
      const exists = isImage
        ? existsSync(join(dirname(file), link))
        : map.hasOther(path) || map.hasOther(written);
      return exists ? undefined : `The site has no \`${link}\``;
    }
    if (anchor === '' || this.#listAnchors(page).includes(anchor)) return undefined;
    return `\`${relative(root, page)}\` has no anchor \`#${anchor}\``;
  }

  #listAnchors(file: string): readonly string[] {
    const runbook = this.map.parse(file);
    const anchors = this.#anchors.get(file) ?? [
      '_top',
      ...(runbook.runbook ? ['tests'] : []),
      ...(runbook.headings ?? []).map(({ anchor }) => anchor),
      ...allSteps(runbook).map(({ id }) => `step-${id}`),
      ...readProse(file, this.map.texts.get(file) ?? '').htmlAnchors,
    ];
    this.#anchors.set(file, anchors);
    return anchors;
  }
}

function checkImage(page: string, path: string, span: SourceSpan): Violation[] {
  const file = join(dirname(page), path);
  const problem = statSync(file, { throwIfNoEntry: false })?.isFile()
    ? findImageProblem(readFileSync(file))
    : 'there is no such file';
  if (problem === undefined) return [];
  return [
    {
      code: 'check/broken-image',
      span,
      message: `The site would not build with \`${path}\`: ${problem}`,
      hint: `correct it, or put the image into \`public/\` and write \`/${basename(path)}\``,
    },
  ];
}

/** A malformed escape stays as it is. */
function decoded(part: string): string {
  return process.getBuiltinModule('node:querystring').unescape(part);
}
