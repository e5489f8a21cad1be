// The addresses and anchors that site generators give to a page with their default settings.

import { basename, dirname, join } from 'node:path/posix';
import { allSteps } from '../../model/outline.ts';
import type { Heading, Runbook } from '../../model/runbook.ts';
import { addLocale, type SiteLayout, splitLocale } from '../../model/site.ts';
import { listAlertRoutes, runbookUrlPath } from '../../page/parse/alert-slug.ts';
import { foreignFrontMatter } from '../../page/parse/foreign-front-matter.ts';
import { pagePath } from '../../plan/site-paths.ts';
import type { AlertsConfig } from '../config/runbook-config.ts';
import { readProse, readUnchecked } from '../pages/cached-readers.ts';

type Generator = AlertsConfig['generator'];

export interface SitePage {
  /** Its `file` is relative to the site's folder. */
  readonly runbook: Runbook;
  readonly text: string;
  /** Below the site's address, starting with a slash; its own first. None for a page that is not published. */
  readonly paths: readonly string[];
  readonly headings: readonly Heading[];
  readonly hasAnchor: (anchor: string) => boolean;
}

/** Returns whether the generator leaves a file out for its name, so that it need not be parsed. */
export function isHidden(file: string, generator: Generator): boolean {
  return (generator === 'starlight' || generator === 'docusaurus') && `/${file}`.includes('/_');
}

/** `folder` is the site's, and `file` is relative to it. */
export function readSitePage(
  folder: string,
  file: string,
  text: string,
  generator: Generator,
  site?: SiteLayout,
): SitePage {
  const absolute = join(folder, file);
  const runbook = { ...readUnchecked(absolute, text), file };
  const taken = new Set<string>();
  const headings = (runbook.headings ?? []).map((heading) => {
    const [, title = heading.title, own] =
      /^(.*?)\s*\{:?\s*#([^\s}]+)[^}]*\}$/.exec(heading.title) ?? [];
    return {
      ...heading,
      title,
      anchor: own ?? (generator === 'mkdocs' ? mkdocsAnchor(title, taken) : heading.anchor),
    };
  });
  const steps = allSteps(runbook).map(({ id }) => `step-${id}`);
  const ofPlugin = generator === 'starlight' ? ['_top', ...steps] : [];
  const anchors = new Set([...headings.map(({ anchor }) => anchor), ...ofPlugin]);
  const hasAnchor = (anchor: string): boolean =>
    anchors.has(anchor) || readProse(absolute, text).htmlAnchors.includes(anchor);
  const data = foreignFrontMatter(text) ?? {};
  const values = (key: string): readonly string[] => [data[key] ?? []].flat().map(String);
  const stem = `/${file.replace(/\.\w+$/, '')}`;
  const paths = pathsBy[generator]({
    runbook,
    text,
    stem,
    values,
    site,
    isDraft: data['draft'] === true,
  });
  return { runbook, text, paths: isHidden(file, generator) ? [] : paths, headings, hasAnchor };
}

interface Source extends Pick<SitePage, 'runbook' | 'text'> {
  /** `/disks/Full` for `disks/Full.md`. */
  readonly stem: string;
  /** Of a key of the front matter. */
  readonly values: (key: string) => readonly string[];
  readonly isDraft: boolean;
  readonly site: SiteLayout | undefined;
}

const pathsBy: Readonly<Record<Generator, (page: Source) => readonly string[]>> = {
  none: ({ runbook, stem }) => [
    `/${runbook.file}`,
    ...(/\/readme$/i.test(stem) ? [dirname(stem)] : []),
  ],
  mkdocs: ({ stem }) => [`${stem.replace(/\/(?:index|README)$/, '')}/`],
  hugo({ stem, values, isDraft }) {
    const page = stem.replace(/(?<=\/)_?index$/, '');
    const [slug = basename(page)] = values('slug');
    const [own = hugoPath(join(dirname(page), slug, '/'))] = values('url');
    return isDraft
      ? []
      : [join('/', own), ...values('aliases').map((alias) => from(dirname(own), alias))];
  },
  docusaurus({ stem, values, isDraft }) {
    if (isDraft) return [];
    // A number in front only orders the sidebar, unless it looks like a date or a version.
    const page = stem.replaceAll(/\/(?!\d+[-_.]\d)\d+\s*[-_.]+\s*/g, '/');
    const isIndex = ['index', 'readme', basename(dirname(stem)).toLowerCase()].includes(
      basename(stem).toLowerCase(),
    );
    const [id = basename(page)] = values('id');
    const [slug = isIndex ? '' : id] = values('slug');
    return [from(dirname(page), slug)];
  },
  starlight({ runbook, text, values, isDraft, site }) {
    if (isDraft) return [];
    const { alerts = [], aliases = [] } = runbook.runbook ?? {};
    const routes = [...listAlertRoutes(alerts), ...aliases].map((slug) =>
      runbookUrlPath(slug, site?.move['/operations/runbooks/']),
    );
    const own = pagePath('/', `/${runbook.file}`, text);
    const locales = site?.locales ?? [];
    const [locale, rest] = splitLocale(locales, own);
    const shared = locale === locales[0] ? [rest, ...routes] : routes;
    const localized = locales.flatMap((each) => shared.map((path) => addLocale(each, path)));
    const paths = [...new Set([own, ...routes, ...localized, ...values('redirectFrom')])];
    const files = site?.isFileFormat ? paths.map((path) => path.replace(/\/?$/, '.html')) : [];
    return [...paths, ...files];
  },
};

function hugoPath(path: string): string {
  return path
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{M}\p{N}\s./_#+~@-]/gu, '')
    .replaceAll(/\s*-\s*|\s+/g, '-');
}

function from(folder: string, path: string): string {
  return path.startsWith('/') ? path : join('/', folder, path);
}

/** As in https://python-markdown.github.io/extensions/toc/ */
function mkdocsAnchor(title: string, taken: Set<string>): string {
  const slug = title
    .normalize('NFKD')
    .replaceAll(/[^\w\s-]/g, '')
    .trim()
    .toLowerCase()
    .replaceAll(/[-\s]+/g, '-');
  let anchor = slug;
  for (let count = 1; anchor === '' || taken.has(anchor); count += 1) anchor = `${slug}_${count}`;
  taken.add(anchor);
  return anchor;
}
