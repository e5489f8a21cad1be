// What a host says about its node, whether that runs or not, and with any release.

import * as shlex from 'shlex';
import { findSyntaxError, readValues } from '../../host/index.ts';
import { Failure, Refusal } from '../cli/failure.ts';
import { configPath, type Host, requireSuccess, runOnHost } from './host-file.ts';
import { configWord, engramWord } from './ssh.ts';

/** Runs a POSIX script with `words` as `$1`, `$2`, …, and returns its output. */
export async function runAsRoot(
  host: Host,
  what: string,
  script: string,
  words: readonly string[],
  input?: string,
): Promise<string> {
  const command = shlex.join(['sudo', '-n', 'sh', '-ec', script, 'sh', ...words]);
  return requireSuccess(host, await runOnHost(host, command, input), what);
}

export type HostSettings = {
  readonly dataRoot: string;
  /** By dotted key. `variable`: the one that overrides it in the unit. */
  readonly find: (key: string, variable?: string) => string | undefined;
};

export async function readHostSettings(host: Host): Promise<HostSettings> {
  const script = `systemctl show engram -p Environment --value 2> /dev/null | tr ' ' '\\n' |
  grep -E '^ENGRAM_[A-Z_]+_(DIR|FILE|PATH|ADDR)=' | tr '\\n' ' '; echo; sudo -n cat ${configWord}`;
  const out = requireSuccess(host, await runOnHost(host, script), `read ${configPath}`);
  const [unit = '', ...lines] = out.split('\n');
  const text = lines.join('\n');
  if (findSyntaxError(text) !== null)
    throw new Failure('could-not', `${configPath} on ${host.node} is not valid TOML`, {
      hint: 'run `engram-ops doctor`',
    });
  const values = readValues(text);
  const find: HostSettings['find'] = (key, variable) =>
    (variable && new RegExp(`\\b${variable}=(\\S+)`).exec(unit)?.[1]) ??
    (values.has(key) ? String(values.get(key)) : undefined);
  const dataRoot = find('persistence.data_root', 'ENGRAM_DATA_DIR') ?? '/var/lib/engram/data';
  return { find, dataRoot: dataRoot.replace(/^~\//, '/var/lib/engram/') };
}

/** Whose data a host has. Each is null if there is none, or if the host cannot say. */
export async function readDataOwner(
  host: Host,
): Promise<{ readonly nodeId: string | null; readonly clusterId: string | null }> {
  const { out } = await runOnHost(host, `sudo -n ${engramWord} data --json`);
  const { node_id: nodeId, cluster_id: clusterId } = parseFields(out);
  return {
    nodeId: typeof nodeId === 'string' ? nodeId : null,
    clusterId: typeof clusterId === 'string' ? clusterId : null,
  };
}

/** A checksum of a cluster secret, or `none`. A node ignores the white space around it. */
export async function sumSecret(host: Host, path: string): Promise<string> {
  const script = `if [ -e "$1" ]; then tr -d '[:space:]' < "$1" | sha256sum; else echo none; fi`;
  return (await runAsRoot(host, `read ${path}`, script, [path])).trim();
}

/** Empty for a file that is missing or damaged. */
export function parseFields(text: string): Readonly<Record<string, unknown>> {
  try {
    return { ...JSON.parse(text) };
  } catch {
    return {};
  }
}

/** ssh reaches a host whatever cluster it is in. `found`: the id in its data directory. */
export function requireOwnCluster(node: string, found: unknown, wanted: string | undefined): void {
  if (wanted === undefined || typeof found !== 'string' || found === wanted) return;
  throw new Refusal(`refused: ${node} has the data of cluster ${found}, and yours is ${wanted}`, {
    hint: 'check `engram-ops config show`; if the host was rebuilt and its data is not needed, move that aside',
  });
}
