// The front matter of an imported Markdown page: its own, plus what a runbook needs.
import { stringify } from 'yaml';
import { guessAlert } from '../../alerts/alert-name.ts';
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
  parameters: object,
): readonly string[] {
  const { own, offset, isNew } = splitFrontMatter(lines);
  const heading = lines
    .slice(offset)
    .find((line) => line.startsWith('# '))
    ?.slice(2);
  const title = own.some((line) => line.startsWith('title:'))
    ? []
    : [`title: ${quoteYaml(heading ?? name)}`];
  const alert = guessAlert(name, lines.join('\n'));
  const found = yamlLines({
    ...(alert && { alerts: [alert] }),
    ...(Object.keys(parameters).length > 0 && { parameters }),
  });
  const facts = isNew ? [...factLines, ...found.map((line) => `  ${line}`)] : [];
  return ['---', ...title, ...own, ...facts, '---', ...(offset === 0 ? [''] : [])];
}

function yamlLines(value: object): readonly string[] {
  return Object.keys(value).length === 0 ? [] : stringify(value).trimEnd().split('\n');
}
