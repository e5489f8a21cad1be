// Gives each run its own copy of the caller's kubeconfig. Changes by the page or its fixture, such as `kubectl config
// use-context`, affect only the copy, which is removed after the run. A test gets only the context that is named for it.
import {
  closeSync,
  existsSync,
  lstatSync,
  openSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { findEntry, parseKubeConfigs } from './kube-contexts.ts';

type Environment = Readonly<Record<string, string>>;

/**
 * Returns the value of `KUBECONFIG` for a shell with this environment. The paths of the copies begin with `prefix`; they are created
 * once per run. Uses the same files as `kubectl`: those in `KUBECONFIG`, else `~/.kube/config`. Missing files are
 * skipped. Without any file an empty one is created, so that `kubectl` writes to it.
 */
export async function ownKubeConfig(env: Environment, prefix: string): Promise<string> {
  const exists = (index: number): boolean =>
    lstatSync(`${prefix}-${index}`, { throwIfNoEntry: false }) !== undefined;
  if (!exists(0)) await copyAll(callersFiles(env), prefix);
  const copies: string[] = [];
  while (exists(copies.length)) copies.push(`${prefix}-${copies.length}`);
  return copies.join(':');
}

/**
 * Returns the value of `KUBECONFIG` for a test: a file with the context that `RUNBOOK_KUBE_CONTEXT` names, and with its
 * cluster and user. Without such a context, the file is empty.
 */
export async function testKubeConfig(env: Environment, file: string): Promise<string> {
  if (existsSync(file)) return file;
  const name = env['RUNBOOK_KUBE_CONTEXT'];
  writeFileSync(file, name ? await extractContext(name, callersFiles(env)) : '', { mode: 0o600 });
  return file;
}

async function extractContext(name: string, files: readonly string[]): Promise<string> {
  const texts: string[] = [];
  for (const file of files) {
    const found = readText(file);
    if (found.kind === 'text') texts.push(await withAbsolutePaths(found.text, dirname(file)));
  }
  const configs = await parseKubeConfigs(texts);
  const entry = findEntry(configs, 'contexts', name);
  if (entry?.context === undefined) return '';
  const { stringify } = await import('yaml');
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': name,
    contexts: [entry],
    clusters: [findEntry(configs, 'clusters', entry.context.cluster) ?? []].flat(),
    users: [findEntry(configs, 'users', entry.context.user) ?? []].flat(),
  });
}

function callersFiles(env: Environment): readonly string[] {
  const named = (env['KUBECONFIG'] ?? '').split(':').filter((path) => path !== '');
  if (named.length > 0) return named.map((path) => resolve(path));
  return env['HOME'] ? [join(env['HOME'], '.kube/config')] : [];
}

async function copyAll(files: readonly string[], prefix: string): Promise<void> {
  let copies = 0;
  for (const file of files) {
    const copy = `${prefix}-${copies}`;
    const found = readText(file);
    if (found.kind === 'none') continue;
    copies++;
    // An unreadable file cannot be modified either. The link lets `kubectl` print its own error.
    if (found.kind === 'refused') symlinkSync(file, copy);
    else writeFileSync(copy, await withAbsolutePaths(found.text, dirname(file)), { mode: 0o600 });
  }
  if (copies === 0) closeSync(openSync(`${prefix}-0`, 'wx', 0o600));
}

type FoundText =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'none' }
  | { readonly kind: 'refused' };

function readText(file: string): FoundText {
  try {
    return { kind: 'text', text: readFileSync(file, 'utf8') };
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    return { kind: code === 'ENOENT' || code === 'ENOTDIR' ? 'none' : 'refused' };
  }
}

/** Only keys with file names: `certificate-authority-data`, for example, contains the certificate itself. */
const fileKeys = [
  'certificate-authority',
  'client-certificate',
  'client-key',
  'tokenFile',
] as const;
const mayNameFiles = new RegExp(`(?:${[...fileKeys, 'command'].join('|')})["']?\\s*:`);

/** The copy is in another folder, so relative paths are made absolute. Invalid YAML is not changed. */
async function withAbsolutePaths(text: string, folder: string): Promise<string> {
  // Loads the YAML parser only if there may be relative paths.
  if (!mayNameFiles.test(text)) return text;
  const { isMap, isScalar, parseDocument, visit } = await import('yaml');
  const document = parseDocument(text);
  if (document.errors.length > 0) return text;
  let isChanged = false;
  visit(document, {
    Pair(_, { key, value }) {
      if (!isScalar(key) || !isScalar(value) || typeof value.value !== 'string') return;
      const path = value.value;
      // A command without a slash is looked up in `PATH`.
      const isFile =
        fileKeys.some((name) => name === key.value) ||
        (key.value === 'command' && path.includes('/'));
      if (!isFile || path === '' || path.startsWith('/')) return;
      value.value = resolve(folder, path);
      isChanged = true;
    },
  });
  return isChanged && isMap(document.contents) ? document.toString({ lineWidth: 0 }) : text;
}
