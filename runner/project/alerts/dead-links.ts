// Finds the links of alerts that lead nowhere on a Starlight site, without being told the site's address.

import type { Diagnostic } from '../../model/diagnostic.ts';
import { findRoute, removeBase, type SiteLayout } from '../../model/site.ts';
import type { Violation } from '../../page/check/rule.ts';
import { toDiagnostics } from '../../page/check/to-diagnostics.ts';
import { pagePath } from '../../plan/site-paths.ts';
import type { LoadedConfig } from '../config/config.ts';
import { publishedPages } from '../pages/published-pages.ts';
import { SiteMap } from '../site/site-map.ts';
import { AlertLinks } from './alert-links.ts';
import { isSilenced, listAlertNames, readRuleFiles } from './alert-rules.ts';
import type { SitePage } from './generators.ts';
import type { LocatedRule } from './rule-file.ts';

export interface CheckedRules {
  /** It is absolute. */
  readonly path: string;
  readonly text: string;
  readonly diagnostics: readonly Diagnostic[];
}

/** `builtBase` is Astro's `base`, which only a build knows. The config outranks it, so that a preview can have another. */
export function findDeadLinks(
  { config, folder }: Pick<LoadedConfig, 'config' | 'folder'>,
  layout: SiteLayout,
  builtBase?: string,
): readonly CheckedRules[] {
  const { alerts, rules: severities = {} } = config;
  const published = alerts && 'rules' in alerts ? alerts : undefined;
  if (published !== undefined && published.generator !== 'starlight') return [];
  const files = readRuleFiles(alerts, folder);
  const without = published?.without ?? [];
  const listLinked = ({ rules, grafanaRules }: (typeof files)[number]) =>
    [...rules, ...grafanaRules].filter(({ rule }) => !without.includes(rule.name) && readUrl(rule));
  const urls = files.flatMap(listLinked).flatMap(({ rule }) => readUrl(rule) ?? []);
  if (urls.length === 0) return [];

  const pages = publishedPages({ folder: layout.folder, generator: 'starlight' }, folder, layout);
  const route = findRoute(layout, '/operations/runbooks/');
  const routed = urls.find(({ pathname }) => pathname.includes(route))?.pathname;
  const stated = config.site?.base ?? (published && new URL(published.url).pathname);
  const guessed = routed?.slice(0, routed.indexOf(route)) ?? '';
  const base = (stated ?? builtBase ?? guessed).replace(/\/$/, '');
  const site = new SiteMap(layout);
  const findPath = ({ pathname }: URL) => removeBase(base, pathname.replace(/\/?$/, '/'));
  // A page had one of these addresses before it got a `slug:`.
  const filePaths = new Set(pages.map(({ runbook }) => pagePath('/', `/${runbook.file}`, '')));
  // Every site has a home page, so a link to that says nothing about its host.
  const showsHost = (url: URL): boolean => {
    const path = findPath(url) ?? '/';
    const isPage = site.findPage(path) !== undefined || filePaths.has(path);
    return url.pathname.includes(route) || (path !== '/' && isPage);
  };
  const hosts = new Set(urls.filter(showsHost).map(({ origin }) => origin));
  const names = files.flatMap(listAlertNames);
  const linksByHost = new Map<string, AlertLinks>();

  const check = (located: LocatedRule, file: string, lines: readonly string[]) => {
    const url = readUrl(located.rule);
    if (url === undefined) return [];
    const path = findPath(url);
    if (path !== undefined && (site.hasOther(path) || site.isForeign(path))) return [];
    const isBesideSite = path === undefined && !url.pathname.includes(route);
    const isOwn = hasPage(located, pages) || (hosts.has(url.origin) && !isBesideSite);
    if (!isOwn && hosts.size > 0) return [];
    const links = linksByHost.get(url.origin) ?? new AlertLinks(url.origin + base, pages, names);
    linksByHost.set(url.origin, links);
    const dead = [...links.check(located)].filter(
      (found) => isFaultOfLink(found) && !isSilenced(found, lines),
    );
    return toDiagnostics(dead, file, severities).map((each) =>
      isOwn ? each : asForeignLink(each),
    );
  };
  return files.map((file) => {
    const { path, text } = file;
    const lines = text.split('\n');
    return {
      path,
      text,
      diagnostics: listLinked(file).flatMap((rule) => check(rule, path, lines)),
    };
  });
}

/** Returns undefined for a link that only a notification completes. */
function readUrl({ runbookUrl = '' }: LocatedRule['rule']): URL | undefined {
  const [address = ''] = runbookUrl.split('?');
  const isWhole = /^https?:\/\//.test(address) && !address.includes('{{');
  return isWhole && URL.canParse(address) ? new URL(address) : undefined;
}

function hasPage({ rule }: LocatedRule, pages: readonly SitePage[]): boolean {
  return pages.some(({ runbook }) => runbook.runbook?.alerts.includes(rule.name));
}

function isFaultOfLink({ code }: Violation): boolean {
  return ['check/alert-link', 'check/alert-query', 'check/alert-without-page'].includes(code);
}

/** No link leads to the site yet, so this one may be meant for another site, such as a wiki. */
function asForeignLink(found: Diagnostic): Diagnostic {
  const hint = 'no alert links to this site yet; name the alert under `alerts` on its page';
  return { ...found, severity: 'warning', hint };
}
