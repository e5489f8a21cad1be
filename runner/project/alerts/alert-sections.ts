// The sections whose headings name alerts, such as "Alert: DiskFull", and the anchors that lead into them.
import type { Heading } from '../../model/runbook.ts';
import { toLines } from '../../page/parse/source-text.ts';
import { nameKey } from './alert-name.ts';
import type { SitePage } from './generators.ts';

interface AlertSection extends Heading {
  readonly page: SitePage;
  /** `nameKey` of each alert in the heading. */
  readonly alerts: readonly string[];
  /** Its other words. */
  readonly form: string;
}

/** Most words in the name of an alert. */
const longestName = 12;

export class AlertSections {
  readonly #byAlert = new Map<string, AlertSection[]>();
  /** The innermost section of each anchor. The empty anchor stands for the page's title. */
  readonly #byAnchor = new Map<SitePage, ReadonlyMap<string, AlertSection | undefined>>();

  constructor(pages: readonly SitePage[], alerts: readonly string[]) {
    const keys = new Set(alerts.map(nameKey));
    for (const page of pages) {
      const whole = { title: page.runbook.title, anchor: '', line: 0, lastLine: 0 };
      const sections = [whole, ...page.headings]
        .map((heading) => ({ ...heading, page, ...splitTitle(heading.title, keys) }))
        .filter((section) => section.alerts.length > 0);
      for (const section of sections)
        for (const key of section.alerts) {
          if (!this.#byAlert.has(key)) this.#byAlert.set(key, []);
          this.#byAlert.get(key)?.push(section);
        }
      if (sections.length > 0) this.#byAnchor.set(page, mapAnchors(page, sections));
    }
  }

  /** Undefined unless the anchor is in another alert's section, and this alert has one of its own. */
  findMixUp(
    alert: string,
    page: SitePage,
    anchor: string,
  ): Readonly<Record<'reached' | 'own', AlertSection>> | undefined {
    const reached = this.#byAnchor.get(page)?.get(anchor);
    if (reached === undefined) return undefined;
    const all = this.#byAlert.get(nameKey(alert)) ?? [];
    const here = all.filter((section) => section.page === page);
    if (here.some((section) => contains(reached, section))) return undefined;
    const around = here.filter((section) => contains(section, reached));
    // A part of the alert's own section may mention another one.
    if (around.some(({ alerts }) => alerts.length === 1)) return undefined;
    // Elsewhere, a heading of another form may only mention the alert.
    const own =
      here.length > 0
        ? here.find((section) => !around.includes(section))
        : all.find(({ form }) => form === reached.form);
    return own && { reached, own };
  }
}

function contains(outer: Heading, inner: Heading): boolean {
  return outer.anchor === '' || (outer.line <= inner.line && inner.line <= outer.lastLine);
}

/** Takes the longest name at each word: "Disk full soon" is not about `DiskFull` if there is `DiskFullSoon`. */
function splitTitle(
  title: string,
  keys: ReadonlySet<string>,
): Pick<AlertSection, 'alerts' | 'form'> {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const alerts: string[] = [];
  let form = '';
  for (let start = 0; start < words.length;) {
    let end = Math.min(words.length, start + longestName);
    while (end > start && !keys.has(words.slice(start, end).join(''))) end -= 1;
    if (end > start) alerts.push(words.slice(start, end).join(''));
    else form += words[start];
    start = Math.max(end, start + 1);
  }
  return { alerts, form: form.replaceAll(/\d/g, '') };
}

function mapAnchors({ text, headings }: SitePage, sections: readonly AlertSection[]) {
  const lines = toLines(text);
  const byLine = new Array<AlertSection | undefined>(lines.length + 1);
  for (const section of sections) byLine.fill(section, section.line, section.lastLine + 1);
  const anchors = new Map([['', byLine[0]]]);
  let waiting: string[] = [];
  for (const [index, line] of lines.entries()) {
    for (const [, id = ''] of line.matchAll(/\s(?:id|name)=["']([^"']+)/g)) waiting.push(id);
    // An HTML anchor belongs to the next text, which is often a heading.
    if (line.replaceAll(/<[^<>]*>/g, '').trim() === '') continue;
    for (const id of waiting) anchors.set(id, byLine[index + 1]);
    waiting = [];
  }
  for (const { anchor, line } of headings) anchors.set(anchor, byLine[line]);
  return anchors;
}
