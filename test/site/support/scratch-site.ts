// A copy of the site's own sources with other pages, in a folder of its own: what the site does with a record or with
// a mistake can then be tested without depending on what is published or on what has run.
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';

const project = join(import.meta.dirname, '../../..');
const sources = [
  'src',
  'starlight',
  'runner',
  'public',
  'deployments',
  'astro.config.mjs',
  'cluster',
  'host',
  'lab',
  'ops',
  'tsconfig.json',
  'package.json',
  '.gitignore',
];

/** The sample pages run in the test's own shell, and need not have the form of Engram's. */
const config = {
  reviewIntervalDays: 180,
  local: true,
  template: [],
  targets: { staging: {} },
  // Most of the alerts have no page among the samples.
  rules: {
    'check/unverified-change': 'off',
    'check/alert-link': 'off',
    'check/alert-without-page': 'off',
  },
  alerts: ['deployments/prometheus/*-alerts.yml'],
  site: { folder: 'content', examples: true, routes: ['/*'] },
};

/**
 * Lays out `.cache/<name>`, inside the project so that packages are found by looking upwards. Returns the folder.
 * `files` are written last, by path from it; the home page and the error page are the real ones.
 */
export function layOutSite(name: string, files: Readonly<Record<string, string>> = {}): string {
  const root = join(project, '.cache', name);
  rmSync(root, { recursive: true, force: true });
  mkdirSync(root, { recursive: true });
  for (const source of sources)
    cpSync(join(project, source), join(root, source), { recursive: true });
  // The sample pages end in .txt, so that no formatter rewrites bytes that the tests compare.
  cpSync(join(import.meta.dirname, 'sample'), join(root, 'content'), { recursive: true });
  for (const file of readdirSync(join(root, 'content'), { recursive: true, encoding: 'utf8' })) {
    const path = join(root, 'content', file);
    if (file.endsWith('.md.txt')) renameSync(path, path.replace(/\.txt$/, ''));
  }
  writeFileSync(
    join(root, 'runbook.config.mjs'),
    `export const config = ${JSON.stringify(config)};`,
  );
  for (const page of ['index.md', '404.md'])
    cpSync(join(project, 'content', page), join(root, 'content', page));
  // The pages that the real messages and phrases lead to are not here.
  writeFileSync(join(root, 'src/messages.ts'), 'export const programMessages = () => ({});\n');
  writeFileSync(join(root, 'src/search-phrases.yaml'), '{}\n');
  // Nor is the page of the recorded incident.
  const options = join(root, 'src/site-options.ts');
  writeFileSync(options, readFileSync(options, 'utf8').replace(/^ {2}demo: .*\n/m, ''));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  return root;
}

/** Runs `runbook run` on a page in that folder; never rejects. */
export function runPage(root: string, file: string, ...options: readonly string[]) {
  return execa(join(project, 'runner/bin/runbook'), ['run', file, ...options], {
    cwd: root,
    reject: false,
    all: true,
  });
}

/** Runs `astro …` in that folder; never rejects. */
export function astro(
  root: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
) {
  const script = join(project, 'node_modules/astro/bin/astro.mjs');
  return execa(process.execPath, [script, ...args], {
    cwd: root,
    env: { ASTRO_TELEMETRY_DISABLED: '1', ...env },
    reject: false,
    all: true,
  });
}
