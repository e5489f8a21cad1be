// The front matter of an imported Markdown page: its own, plus what a runbook needs.
import { stringify } from 'yaml';
import { foreignFrontMatter } from '../../parse/foreign-front-matter.ts';
import { factLines, quoteYaml } from './page.ts';

/** `own`: its lines as YAML. `offset`: the number of lines above the body. */
export function splitFrontMatter(lines: readonly string[]) {
  const [fence = ''] = lines;
  const offset = fence === '---' || fence === '+++' ? lines.indexOf(fence, 1) + 1 : 0;
  const toml = fence === '+++' && foreignFrontMatter(lines.slice(0, offset).join('\n'));
  const own = toml ? yamlLines(toml) : lines.slice(1, Math.max(offset - 1, 0));
  return { own, offset, isNew: !own.some((line) => line.startsWith('runbook:')) };
}

export function writeFrontMatter(
  lines: readonly string[],
  name: string,
  { alert, parameters }: { readonly alert: string | undefined; readonly parameters: object },
): readonly string[] {
  const { own, offset, isNew } = splitFrontMatter(lines);
  const found = yamlLines({
    ...(alert && { alerts: [alert] }),
    ...(Object.keys(parameters).length > 0 && { parameters }),
  });
  const facts = isNew ? [...factLines, ...found.map((line) => `  ${line}`)] : [];
  return [
    '---',
    ...writeTitle(lines, name),
    ...own,
    ...facts,
    '---',
    ...(offset === 0 ? [''] : []),
  ];
}

/** Returns a page without steps as Starlight needs it: with front matter in YAML that has a title. */
export function addTitle(text: string, name: string): string {
  const lines = text.split('\n');
  const { own, offset } = splitFrontMatter(lines);
  const title = writeTitle(lines, name);
  if (title.length === 0 && lines[0] === '---') return text;
  return [
    '---',
    ...title,
    ...own,
    '---',
    ...(offset === 0 ? [''] : []),
    ...lines.slice(offset),
  ].join('\n');
}

/** Returns nothing if the front matter has a title. */
function writeTitle(lines: readonly string[], name: string): readonly string[] {
  const { own, offset } = splitFrontMatter(lines);
  if (own.some((line) => line.startsWith('title:'))) return [];
  const heading = lines.slice(offset).find((line) => line.startsWith('# '));
  return [`title: ${quoteYaml(heading?.slice(2).trim() ?? name)}`];
}

function yamlLines(value: object): readonly string[] {
  return Object.keys(value).length === 0 ? [] : stringify(value).trimEnd().split('\n');
}
