// Follows the link of an alert through the sources of a site, and compares the page there with the alert's own.

import { unescape as decode } from 'node:querystring';
import { closestWord } from '../../model/closest-word.ts';
import { oneOf } from '../../model/one-of.ts';
import type { Violation } from '../../page/check/rule.ts';
import { alertSlug, runbookUrlPath } from '../../page/parse/alert-slug.ts';
import { nameKey, pageName } from './alert-name.ts';
import { AlertSections } from './alert-sections.ts';
import type { SitePage } from './generators.ts';
import type { LocatedRule } from './rule-file.ts';

interface Destination {
  readonly page: SitePage;
  /** Empty for the whole page. */
  readonly anchor: string;
}

/** Where a link leads, or why it leads nowhere. */
type Followed = (Destination & { readonly keys: readonly string[] }) | string;

/** How notifications complete the link of a rule. */
interface Completion {
  readonly linkPrefix?: string;
  readonly linksGetLabels?: boolean;
}

const incomplete = 'is not a complete URL';

export class AlertLinks {
  readonly #completion: Completion;
  readonly #base: string;
  readonly #sections: AlertSections;
  /** Each suggestion compares an anchor with all headings of its page. */
  #suggestionsLeft = 100;
  readonly #byPath: ReadonlyMap<string, SitePage>;
  /** By the key of a name: the pages that declare it, those that are named after it, and sections named after it. */
  readonly #claims: readonly ReadonlyMap<string, readonly Destination[]>[];
  /** The pages that the rules checked so far name or link to. */
  readonly reached = new Set<SitePage>();

  constructor(
    url: string,
    pages: readonly SitePage[],
    alerts: readonly string[],
    completion: Completion = {},
  ) {
    this.#completion = completion;
    this.#base = withoutSlash(new URL(url).href);
    this.#sections = new AlertSections(pages, alerts);
    this.#byPath = new Map(
      pages.flatMap((page) => page.paths.map((path) => [withoutSlash(path), page])),
    );
    const whole = (page: SitePage, names: readonly string[]) =>
      [...new Set(names.map(nameKey))].map((key) => ({ key, page, anchor: '' }));
    this.#claims = [
      pages.flatMap((page) => whole(page, page.runbook.runbook?.alerts ?? [])),
      pages.flatMap((page) => whole(page, [pageName(page.runbook.file), page.runbook.title])),
      pages.flatMap((page) =>
        page.headings.map(({ title, anchor }) => ({ key: nameKey(title), page, anchor })),
      ),
    ].map((claims) => Map.groupBy(claims, ({ key }) => key));
  }

  *check(located: LocatedRule): Iterable<Violation> {
    const {
      rule: { name, runbookUrl },
      nameSpan,
      urlSpan,
      urlKey,
      otherLink,
    } = located;
    const owners = this.#claims.map((claims) => claims.get(nameKey(name))).find(Boolean) ?? [];
    for (const { page } of owners) this.reached.add(page);
    const [owner] = owners;
    // An index may repeat the heading of a section, so only whole pages compete.
    if (owners.length > 1 && owner?.anchor === '')
      yield {
        code: 'check/alert-with-several-pages',
        span: nameSpan,
        message: `\`${name}\` has ${owners.length} pages: ${owners.map(({ page }) => quoted(page)).join(', ')}`,
        ...(owners.every(
          ({ page }) => pageName(page.runbook.file) === pageName(owner.page.runbook.file),
        ) && {
          hint: 'if one is a translation, list the languages in `site.locales` of the config',
        }),
      };
    const advice = otherLink ? `; if the link in \`${otherLink}\` is meant, copy it there` : '';
    const link = runbookUrl ? this.#follow(runbookUrl) : `is missing${advice}`;
    const { wrong, own = owner } =
      typeof link === 'string' ? { wrong: link } : this.#whyMisled(name, link, owners);
    if (link === incomplete && own === undefined)
      yield {
        code: 'check/alert-link',
        span: urlSpan,
        message: `The \`${urlKey}\` of \`${name}\` ${incomplete}`,
        hint: 'if your notifications put an address before it, set that as `alerts.linkPrefix`',
      };
    else if (wrong !== undefined)
      yield own === undefined
        ? {
            code: 'check/alert-without-page',
            span: urlSpan,
            message: `\`${name}\` has no page, and its \`${urlKey}\` ${wrong}`,
          }
        : {
            code: 'check/alert-link',
            span: urlSpan,
            message: `The \`${urlKey}\` of \`${name}\` ${wrong}`,
            hint: `its page is at ${this.#addressOf(own, name)}`,
          };
    else if (typeof link !== 'string') {
      this.reached.add(link.page);
      yield* checkAnchorAndQuery(located, link, () => this.#suggestionsLeft-- > 0);
      if (!this.#completion.linksGetLabels) yield* checkLabels(located, link);
    }
  }

  /** For a link that has arrived. `file`: relative to the site's folder. `given`: the labels that the page's run had. */
  whyNotTo(url: string | undefined, file: string, given: readonly string[]): string | undefined {
    const link = url ? this.#follow(url) : 'is missing';
    if (typeof link === 'string') return link;
    const { page, anchor, keys } = link;
    if (page.runbook.file !== file) return `leads to another page, ${quoted(page)}`;
    if (anchor !== '' && !page.hasAnchor(anchor)) return `has the dead anchor \`#${anchor}\``;
    const lacking = page.runbook.runbook?.parameters.find(
      ({ label = '', name }) =>
        given.includes(label) && ![label, name].some((key) => keys.includes(key)),
    );
    if (lacking)
      return `does not fill in \`${lacking.name}\`: add \`${passLabel(lacking.label ?? lacking.name)}\` to its query`;
    // The address of an alert gives its name, so no query has to.
    const labels = (page.runbook.runbook?.parameters ?? []).flatMap((each) =>
      each.label && each.label !== 'alertname' ? [each.label, each.name] : [],
    );
    const isIdle =
      keys.length > 0 && labels.length > 0 && !keys.some((key) => labels.includes(key));
    return isIdle ? 'fills in no value' : undefined;
  }

  #follow(written: string): Followed {
    const plain = written
      .replaceAll(/\{\{-?\s*(?:if|with|else|end)\b.*?\}\}/gs, '')
      .replaceAll(/\{\{.*?\}\}/gs, '{}');
    if (plain.replace(/\?[^#]*/, '').includes('{}'))
      return 'has a template outside its query, so it cannot be checked';
    const whole = URL.canParse(plain) ? plain : `${this.#completion.linkPrefix ?? ''}${plain}`;
    if (!URL.canParse(whole)) return incomplete;
    const { origin, pathname, hash, searchParams } = new URL(whole);
    const address = withoutSlash(origin + pathname);
    if (!`${address}/`.startsWith(`${this.#base}/`)) return `is not below ${this.#base}/`;
    const page = this.#byPath.get(decode(address.slice(this.#base.length)));
    return page === undefined
      ? 'leads to an address that the site does not have'
      : { page, anchor: decode(hash.slice(1)), keys: [...new Set(searchParams.keys())] };
  }

  /** An alert without a page of its own may share any other. */
  #whyMisled(
    name: string,
    { page, anchor }: Destination,
    owners: readonly Destination[],
  ): { readonly wrong?: string; readonly own?: Destination } {
    const isOwnPage = owners.some((owner) => owner.page === page);
    if (owners.length > 0 && !isOwnPage) return { wrong: `leads to another page, ${quoted(page)}` };
    const mixUp = this.#sections.findMixUp(name, page, anchor);
    if (mixUp === undefined || (isOwnPage && mixUp.own.page !== page)) return {};
    return { wrong: `leads to the section for \`${mixUp.reached.title}\``, own: mixUp.own };
  }

  #addressOf({ page: { paths, runbook }, anchor }: Destination, name: string): string {
    // The route of an alert survives when its page is renamed.
    const path = paths.find((each) => each === runbookUrlPath(alertSlug(name))) ?? paths[0];
    const labels = (runbook.runbook?.parameters ?? []).flatMap(({ label }) => label ?? []);
    const query = [...new Set(labels)].map(passLabel).join('&');
    return `${this.#base}${encodeURI(`${path}`)}${query && `?${query}`}${anchor && `#${encodeURI(anchor)}`}`;
  }
}

function* checkAnchorAndQuery(
  { rule, urlSpan: span, urlKey }: LocatedRule,
  { page, anchor, keys }: Exclude<Followed, string>,
  maySuggest: () => boolean,
): Iterable<Violation> {
  const { name } = rule;
  if (anchor !== '' && !page.hasAnchor(anchor)) {
    const closest =
      maySuggest() &&
      closestWord(
        anchor,
        page.headings.map((heading) => heading.anchor),
      );
    yield {
      code: 'check/alert-link',
      span,
      message: `The \`${urlKey}\` of \`${name}\` has the anchor \`#${anchor}\`, which is not in ${quoted(page)}`,
      ...(closest && { hint: `did you mean \`#${closest}\`?` }),
    };
  }
  const known = (page.runbook.runbook?.parameters ?? []).flatMap((each) =>
    [each.label ?? [], each.name].flat(),
  );
  const shown = listShownKeys(rule);
  for (const key of keys.filter((each) => !known.includes(each) && !shown.includes(each)))
    yield {
      code: 'check/alert-query',
      span,
      message: `The query key \`${key}\` of \`${name}\` fills no parameter of ${quoted(page)}`,
      hint: known.length > 0 ? `the page takes ${oneOf(known)}` : 'the page has no parameters',
    };
}

/** Returns the keys of the query that carry a label of the summary, which the top of the page shows. */
function listShownKeys({ runbookUrl = '', summary = '' }: LocatedRule['rule']): readonly string[] {
  // Such as `&node={{ $labels.instance`.
  const passed = runbookUrl.matchAll(/[?&]([\w-]+)=\{\{[^}]*?\$labels\.(\w+)/g);
  const named = [...summary.matchAll(/\$labels\.(\w+)/g)].map(([, label]) => label);
  return [...passed].flatMap(([, key = '', label]) => (named.includes(label) ? key : []));
}

/** A parameter with a default works without its label, and the alert's own address gives its name. */
function* checkLabels(
  { rule: { name }, urlSpan: span, urlKey }: LocatedRule,
  { page, keys }: Exclude<Followed, string>,
): Iterable<Violation> {
  const lacking = (page.runbook.runbook?.parameters ?? []).flatMap((parameter) => {
    const { label, type, default: usual } = parameter;
    if (label === undefined || type === 'secret' || usual !== undefined) return [];
    return [label, parameter.name].some((key) => keys.includes(key)) ? [] : label;
  });
  if (lacking.length === 0) return;
  const query = [...new Set(lacking)].map(passLabel);
  yield {
    code: 'check/alert-without-labels',
    span,
    message: `The \`${urlKey}\` of \`${name}\` leaves fields of ${quoted(page)} empty`,
    hint: `add \`${keys.length > 0 ? '&' : '?'}${query.join('&')}\`, or have your notifications add the labels`,
  };
}

/** Returns the part of a query that carries a label. Without `urlquery`, the value `r&d` would arrive as `r`. */
function passLabel(label: string): string {
  return `${label}={{ $labels.${label} | urlquery }}`;
}

function quoted({ runbook }: SitePage): string {
  return `\`${runbook.file}\``;
}

function withoutSlash(path: string): string {
  return path.replace(/\/(?:index\.html)?$/, '');
}
