// Builds the site of the planted project, inside this one so that its packages are found by looking upwards.
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { project } from '../../site/support/project.ts';
import { astro } from '../../site/support/scratch-site.ts';

const files = {
  'package.json':
    '{ "type": "module", "dependencies": { "astro": "*", "@astrojs/starlight": "*" } }',
  'astro.config.mjs': `import starlight from '@astrojs/starlight';
import { runbooks } from '../../starlight/index.ts';
const plugins = [runbooks({ record: 'runbook-record.json' })];
export default { site: 'https://sre.example', integrations: [starlight({ title: 'Site', disable404Route: true, plugins })] };`,
  'src/content.config.ts': `import { defineCollection } from 'astro:content';
import { docsLoader } from '@astrojs/starlight/loaders';
import { docsSchema } from '@astrojs/starlight/schema';
import { runbookSchema } from '../../../starlight/schema.ts';
export const collections = {
  docs: defineCollection({ loader: docsLoader(), schema: docsSchema({ extend: runbookSchema }) }),
};`,
};

/** Resolves to the folder of the built site. */
export async function buildSite(folder: string): Promise<string> {
  mkdirSync(join(project, '.cache'), { recursive: true });
  const root = mkdtempSync(join(project, '.cache/site-secrets-'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  cpSync(folder, root, { recursive: true });
  for (const [path, text] of Object.entries(files)) writeFileSync(join(root, path), text);
  // Vitest sets these for itself.
  const env = { BASE_URL: '/', NODE_ENV: 'production', MODE: 'production' };
  const { exitCode, all } = await astro(root, ['build'], env);
  expect(exitCode, all).toBe(0);
  return join(root, 'dist');
}
