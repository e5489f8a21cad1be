// Saved settings instead of environment variables: files with lines `NAME=value`, one per machine and one per user.
import { mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { decodeUtf8, parseEnvFile } from '../../cluster/contract/functions.ts';
import { Failure } from './failure.ts';
import { replaceFile } from './replace-file.ts';

/** The supported variables and their descriptions. */
export const settings = {
  CLUSTER_NODES: 'nodes of the cluster: host, host:port or URL, separated by commas; one is enough',
  ENGRAM_CLUSTER_ID: 'id of that cluster, which `config pin` saves; nodes of any other are refused',
  ENGRAM_API_KEY: 'API key for all requests',
  ENGRAM_API_KEY_FILE: 'file with the API key, instead of the key itself',
  ENGRAM_CA_FILE: 'CA certificates to verify the nodes, PEM; default: those of the system',
  ENGRAM_TLS_SERVER_NAME: 'the name in the certificates of all nodes, if they lack their addresses',
  ENGRAM_OPS_POD: 'on Kubernetes: run commands there, with kubectl; usually deployment/engram-ops',
  PROMETHEUS_URL: 'the Prometheus that watches the cluster, for `doctor` and `alert check`',
  ENGRAM_NOTICES_FILE: 'TOML file with the notices of `doctor` that your team has accepted',
  ALERTMANAGER_URL: 'the Alertmanager that gets its alerts, for `alert`',
} as const;

export type SettingName = keyof typeof settings;

export const settingNames = Object.keys(settings) as readonly SettingName[];

const machineFile = '/etc/engram/engram-ops.env';

/** The user's file takes precedence over the machine's. */
export function settingFiles(environment: NodeJS.ProcessEnv): readonly [string, string] {
  const { XDG_CONFIG_HOME: folder } = environment;
  const own = folder === undefined || folder === '' ? join(homedir(), '.config') : folder;
  return [join(own, 'engram-ops.env'), machineFile];
}

export type Setting = { readonly value: string; readonly from: string };

/** The effective settings. Environment variables take precedence over both files. */
export function readSettings(environment: NodeJS.ProcessEnv): ReadonlyMap<SettingName, Setting> {
  const found = new Map<SettingName, Setting>();
  const take = (values: Readonly<Record<string, string | undefined>>, from: string): void => {
    for (const name of settingNames) {
      const value = values[name];
      // An API key in the environment also takes precedence over a key file in the settings.
      const isKnown = found.has(name) || (name.includes('API_KEY') && hasKey(found));
      if (value !== undefined && value !== '' && !isKnown) found.set(name, { value, from });
    }
  };
  take(environment, 'the environment');
  for (const file of settingFiles(environment)) take(readFile(file), file);
  return found;
}

function hasKey(found: ReadonlyMap<SettingName, Setting>): boolean {
  return found.has('ENGRAM_API_KEY') || found.has('ENGRAM_API_KEY_FILE');
}

/** Copies the settings into the environment. Ignored for test clusters, which have their own addresses and keys. */
export function applySettings(environment: NodeJS.ProcessEnv): void {
  if (environment['ENGRAM_CLUSTER'] !== undefined) return;
  // Nodes that the environment names also take precedence over a saved pod.
  const namesNodes = Boolean(environment['CLUSTER_NODES']);
  for (const [name, { value }] of readSettings(environment))
    if (name !== 'ENGRAM_OPS_POD' || !namesNodes) environment[name] = value;
}

/** Updates the user's file and returns its path. `undefined` removes a setting. */
export function writeSetting(
  environment: NodeJS.ProcessEnv,
  name: SettingName,
  value: string | undefined,
): string {
  const [file] = settingFiles(environment);
  const { [name]: _, ...others } = readFile(file);
  const values = value === undefined ? others : { ...others, [name]: value };
  const lines = Object.entries(values).map(([key, text]) => `${key}=${quote(text ?? '')}\n`);
  mkdirSync(dirname(file), { recursive: true });
  // The file may contain a key.
  replaceFile(file, lines.join(''), 0o600);
  return file;
}

function readFile(file: string): Readonly<Record<string, string | undefined>> {
  try {
    return parseEnvFile(decodeUtf8(readFileSync(file)));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT' || code === 'ENOTDIR') return {};
    // The machine's file may be readable by root only. Commands of other users then ignore it.
    if (code === 'EACCES' && file === machineFile) return {};
    throw new Failure('usage', `Cannot read the settings in \`${file}\`: ${message}`, {
      hint: code === undefined ? undefined : 'make it readable for you, or remove it',
    });
  }
}

function quote(text: string): string {
  if (/^[\w.,:/@%+=-]*$/.test(text)) return text;
  // Between double quotes, `\n` would be read as a line break.
  const marks = text.includes('\\n') ? ["'", '`'] : ['"', "'", '`'];
  const mark = marks.find((candidate) => !text.includes(candidate));
  if (mark !== undefined && !text.includes('\n')) return `${mark}${text}${mark}`;
  throw new Failure(
    'usage',
    'Unexpected value, expected one line that does not contain all three kinds of quotes',
  );
}
