// The front matter of a page that was written for any site generator.
import { parse as parseToml } from 'smol-toml';
import { parse as parseYaml } from 'yaml';

/** YAML between `---`, or TOML between `+++`. Undefined if it cannot be parsed. */
export function foreignFrontMatter(text: string): Readonly<Record<string, unknown>> | undefined {
  const [, fence, source = ''] = /^\uFEFF?(---|\+\+\+)[ \t]*\r?\n(.*?\n)??\1/s.exec(text) ?? [];
  try {
    return Object(fence === '+++' ? parseToml(source) : parseYaml(source, { logLevel: 'error' }));
  } catch {
    return undefined;
  }
}
