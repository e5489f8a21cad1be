// Stops the build before it starts if the plugin does not fit into the site.
import { relative } from 'node:path';
import { AstroError } from 'astro/errors';
import { findDeadLinks, loadConfig, SiteMap } from '../runner/index.ts';
import type { Project } from './project.ts';

export function checkSite(
  { root, layout, configured }: Project,
  warn: (message: string) => void,
): void {
  const { locales, base } = layout;
  const sortLocales = ([first, ...others]: readonly string[]) => [first, ...others.sort()].join();
  if (locales.length > 1 && sortLocales(locales) !== sortLocales(configured?.locales ?? []))
    warn(
      `Set \`site.locales\` to ${JSON.stringify(locales.map((each) => each || 'root'))} in the runbook config, or the runner takes translations for runbooks of their own.`,
    );
  if (configured?.linksHaveBase && configured.base !== base)
    warn(
      `\`site.base\` in the runbook config is \`${configured.base}\`, but Astro's \`base\` is \`${base || '/'}\`.`,
    );
  const site = new SiteMap(layout);
  const describe = ({ file, message, hint }: Record<'file' | 'message' | 'hint', string>) =>
    `${relative(root, file)}: ${message}: ${hint}.`;
  for (const clash of site.listFileClashes()) warn(describe(clash));
  const clashes = site.listPageClashes();
  if (clashes.length === 0) return;
  failBuild(clashes.map(describe));
}

/** A site must not be published if an alert would send its reader to a missing page. */
export async function checkAlertLinks(
  { root, layout }: Project,
  warn: (message: string) => void,
): Promise<void> {
  const settings = await loadConfig(undefined, root);
  const found = findDeadLinks(settings, layout, layout.base).flatMap((file) => file.diagnostics);
  const errors: string[] = [];
  for (const { file, span, message, hint, severity } of found) {
    const text = `${relative(root, file)}:${span.line}: ${message}${hint ? `: ${hint}` : ''}`;
    if (severity === 'error') errors.push(text);
    else warn(text);
  }
  if (errors.length > 0) failBuild(errors);
}

function failBuild(mistakes: readonly string[]): never {
  // The mistake is in the site, so the plugin's stack would only distract.
  throw Object.assign(new AstroError(mistakes.join('\n')), { stack: '' });
}
