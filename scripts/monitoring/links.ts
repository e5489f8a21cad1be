// Prometheus has no variables, so the addresses from package.json are written into the rules and their tests.
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { docsUrl } from '../../ops/cli/docs.ts';
import packageFile from '../../package.json' with { type: 'json' };
import type { GeneratedFile } from '../generate/generated-file.ts';

export const grafanaUrl = packageFile.config.grafana.replace(/\/$/, '');

export function withLinks(text: string, docs = docsUrl, grafana = grafanaUrl): string {
  return text
    .replaceAll(/https?:\/\/[^\s'"{]+(?=\/operations\/runbooks\/)/g, () => docs)
    .replaceAll(/https?:\/\/[^\s'"{]+(?=\/d\/engram-)/g, () => grafana);
}

export function linkedFiles(folder: string): readonly GeneratedFile[] {
  return globSync('*{-alerts,.test}.yml', { cwd: folder })
    .map((name) => join(folder, name))
    .map((path) => ({ path, text: withLinks(readFileSync(path, 'utf8')) }));
}
