// Makes OpenSSH use the home folder of a test. It ignores `HOME`, and no variable names its settings or its keys, so
// scripts in `PATH` give it the options.
import {
  accessSync,
  closeSync,
  constants,
  existsSync,
  mkdirSync,
  openSync,
  readSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { randomWord } from '../system/random-word.ts';
import { NoTemporaryFolder } from './run-folder.ts';

/** Runs the program of the same name that comes after the script in `PATH`. A later option replaces an earlier `-F` or `-S`. */
const script = `#!/bin/sh
name=\${0##*/} own=\${0%/*}
if [ "$name" = ssh ]; then
  for key in id_rsa id_ecdsa id_ed25519; do
    [ ! -f "$HOME/.ssh/$key" ] || set -- -i "$HOME/.ssh/$key" "$@"
  done
  set -- -F "\${RB_SSH_CONFIG:-/dev/null}" -o IdentityFile=none "$@"
else
  set -- -S "$own/ssh" "$@"
fi
rest=\${PATH##*"$own":}
program=$(PATH=$rest; command -v "$name") || { echo "$name: command not found" >&2; exit 127; }
exec "$program" "$@"
`;

export interface SshPlaces {
  readonly home: string;
  /** The run's temporary folder. */
  readonly folder: string;
  /** Takes the scripts if the run's folder is mounted `noexec`. */
  readonly cache: string;
}

/**
 * Returns the variables that put the scripts directly before OpenSSH in `path`. A stand-in for `ssh` that comes earlier
 * keeps its place and its arguments.
 */
export function provideSsh(
  path: string,
  { home, folder, cache }: SshPlaces,
): Readonly<Record<string, string>> {
  const folders = path.split(':');
  const index = folders.findIndex((each) => isBinary(join(each, 'ssh')));
  if (index < 0) return {};
  const config = join(folder, 'ssh-config');
  if (!existsSync(config)) writeFileSync(config, formatConfig(home), { mode: 0o600 });
  const own = join(folder, 'ssh');
  const scripts = installScripts(own) ? own : join(cache, 'runbook', 'ssh');
  if (scripts !== own && !installScripts(scripts))
    throw new NoTemporaryFolder([own, scripts].map((each) => `${each} (mounted noexec)`));
  folders.splice(index, 0, scripts);
  return { PATH: folders.join(':'), RB_SSH_CONFIG: config };
}

/** The first value of an option counts, so the test's own settings come first. */
function formatConfig(home: string): string {
  return `Include "${home}/.ssh/config"\nUserKnownHostsFile "${home}/.ssh/known_hosts"\nIdentityFile none\n`;
}

/** Returns whether they can be executed there. */
function installScripts(folder: string): boolean {
  mkdirSync(folder, { recursive: true });
  for (const name of ['ssh', 'scp', 'sftp']) {
    // Another shell may be running the script.
    const draft = join(folder, randomWord());
    writeFileSync(draft, script, { mode: 0o755 });
    renameSync(draft, join(folder, name));
  }
  return isExecutable(join(folder, 'ssh'));
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.R_OK | constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

function isBinary(file: string): boolean {
  if (!isExecutable(file) || !statSync(file).isFile()) return false;
  const start = Buffer.alloc(2);
  const descriptor = openSync(file, 'r');
  try {
    readSync(descriptor, start);
  } finally {
    closeSync(descriptor);
  }
  return start.toString() !== '#!';
}
