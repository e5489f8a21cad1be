// `node config …` and `node edit`.
import { normalize } from 'node:path';
import { visibleText } from '../../../cluster/contract/functions.ts';
import {
  appendLines,
  type Edit,
  type Edited,
  type EditOptions,
  findSyntaxError,
  readValues,
  replaceLine,
  revertLines,
} from '../../../host/index.ts';
import { Failure } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { editConfig, type KeyChange, revertConfig } from '../../client/edit/config.ts';
import {
  configPath,
  editHostFile,
  type Host,
  readHostFile,
  revertHostFile,
} from '../../client/host-file.ts';
import { type DuringOption, readMarks, refuseMarked } from '../../client/maintenance/store.ts';
import { requireHost } from '../../client/ssh.ts';
import { connect } from '../../connect/connect.ts';

type Options = ConnectOptions & EditOptions & DuringOption & { readonly revert?: boolean };
type LineOptions = Options & {
  readonly line?: string;
  readonly with?: string;
  readonly commentOut?: boolean;
  readonly append?: string;
};

async function reachHost(
  node: string,
  options: Options,
  purpose: 'read' | 'change',
): Promise<Host> {
  requireHost(node);
  const connection = await connect(options);
  if (connection.statefulSet)
    throw new Failure('usage', 'The files of a pod come from its manifests', {
      hint: 'change them in your kustomization, and apply it',
    });
  if (purpose === 'change') refuseMarked(await readMarks(connection, [node]), options.during);
  return { node, environment: connection.environment };
}

function requireKey(key: string): void {
  if (!/^[\w-]+(\.[\w-]+)*$/.test(key))
    throw new Failure('usage', `Unexpected key \`${key}\`, expected one such as \`log.level\``);
}

export async function getConfig(node: string, key: string, options: Options): Promise<void> {
  requireKey(key);
  const { bytes } = await readHostFile(await reachHost(node, options, 'read'), configPath);
  const error = bytes === null ? 'no such file' : findSyntaxError(String(bytes));
  if (error !== null)
    throw new Failure('could-not', `Could not read ${configPath} on ${node}: ${error}`);
  const value = readValues(String(bytes)).get(key);
  if (value === undefined) throw new Failure('check-failed', `${key} is not set on ${node}`);
  if (options.json) printJson({ node, key, value });
  else for (const one of [value].flat()) print(typeof one === 'string' ? one : JSON.stringify(one));
}

export async function setConfig(
  node: string,
  key: string,
  options: Options & KeyChange,
): Promise<void> {
  if ((options.value === undefined) === ((options.add ?? options.remove) === undefined))
    throw new Failure('usage', 'Expected either a value, or --add or --remove');
  if ([options.value, options.add, options.remove].includes(''))
    throw new Failure('usage', 'Unexpected empty value', {
      hint: `an empty string is written '""'`,
    });
  await changeConfig(node, key, options);
}

export async function changeConfig(
  node: string,
  key: string,
  options: Options & KeyChange,
): Promise<void> {
  requireKey(key);
  const host = await reachHost(node, options, 'change');
  const edited = options.revert
    ? revertConfig(host, key, options, options)
    : editConfig(host, key, options, options);
  report(node, configPath, await edited, options);
}

export async function revertLatest(node: string, key: string, options: Options): Promise<void> {
  requireKey(key);
  const host = await reachHost(node, options, 'change');
  const edited = await revertConfig(host, key, 'latest', options);
  report(node, configPath, edited, { ...options, revert: true });
}

/** Undefined for a bare `--revert`. */
function parseEdit({
  line,
  with: given,
  commentOut,
  append,
  revert,
}: LineOptions): Edit | undefined {
  const replacement = commentOut ? `# ${line}` : given;
  const common = { subject: '', id: JSON.stringify([line, replacement, append]) };
  if (append) return { ...common, mayCreate: true, apply: (text) => appendLines(text, append) };
  // `grep` leaves the carriage return on a line of a CRLF file.
  const trim = (text: string) => text.replace(/\r$/, '');
  if (line && replacement)
    return { ...common, apply: (text) => replaceLine(text, trim(line), trim(replacement)) };
  if (revert && (line ?? replacement ?? append) === undefined) return undefined;
  throw new Failure(
    'usage',
    'Expected --line with --with or --comment-out, or --append, or --revert',
    { hint: 'none of the texts may be empty' },
  );
}

export async function editLine(node: string, file: string, options: LineOptions): Promise<void> {
  if (!file.startsWith('/'))
    throw new Failure('usage', `Unexpected file \`${file}\`, expected an absolute path`);
  const path = normalize(file);
  const edit = parseEdit(options);
  const host = await reachHost(node, options, 'change');
  const edited =
    edit === undefined || options.revert
      ? revertHostFile(host, path, { subject: '', id: edit?.id, apply: revertLines }, options)
      : editHostFile(host, path, edit, options);
  report(node, path, await edited, options);
}

function report(
  node: string,
  file: string,
  edited: Edited,
  { json, dryRun = false, revert }: Options,
): void {
  const [planned, done] = revert ? ['would revert', 'reverted'] : ['would change', 'changed'];
  const verb = dryRun ? planned : done;
  const diff = edited.diff.map((line) =>
    line
      .split('\t')
      .map((part) => visibleText(part))
      .join('\t'),
  );
  if (json) printJson({ node, file, dry_run: dryRun, ...edited });
  else print([...diff, `${edited.changed ? verb : 'unchanged'}: ${file} on ${node}`].join('\n'));
  for (const warning of edited.warnings) process.stderr.write(`warning: ${visibleText(warning)}\n`);
}
