// Copies the data directory of a frozen node while it runs. After a restart, it would no longer show its last records.
import * as shlex from 'shlex';
import { Failure } from '../../../cli/failure.ts';
import type { Connection } from '../../../client/connection.ts';
import { readHostSettings, runAsRoot } from '../../../client/host-data.ts';
import { type Host, requireSuccess } from '../../../client/host-file.ts';
import { runOverSsh } from '../../../client/ssh.ts';
import type { DataFolder } from '../../../procedures/partition/freeze.ts';

/** What must stay free beside the copy, so that the node can go on writing its log. */
const leastSpareKiB = 16 * 1024;
const copyMs = 6 * 3_600_000;

/** Prints the real path, and the room that would be left beside it. An unfinished copy is continued, so it counts as room. */
const measureScript = `cd "$1"
data=$(pwd -P)
echo "$data"
begun=0; [ ! -d "$data.frozen-partial" ] || begun=$(du -sk "$data.frozen-partial" | cut -f 1)
echo $(($(df -k --output=avail "$(dirname "$data")" | tail -n 1) + begun - $(du -sk | cut -f 1)))`;

/**
 * Copies what has changed until the names, sizes and times of both folders agree. The copy is then what a power loss
 * would have left at that moment, from which a node starts. It gets its name only then.
 */
export const copyScript = `data=$1 partial=$1.frozen-partial
list() { (cd "$1" && find . -type f -printf '%p %s %T@\\n' | sort); }
stamp() { stat -c '%s %y' "$1" 2> /dev/null; }
mkdir -p -m 700 "$partial"
for round in 1 2 3 4 5 6 7 8; do
  find "$partial" -type f -printf '%P\\n' | while IFS= read -r name; do
    [ "$(stamp "$data/$name")" = "$(stamp "$partial/$name")" ] || rm "$partial/$name"
  done
  # A file may vanish while it is copied, and the comparison below decides.
  cp -auT "$data" "$partial" || echo "Round $round was incomplete" >&2
  copied=$(list "$partial") present=$(list "$data")
  if [ "$copied" = "$present" ]; then sync -f "$partial"; mv -T "$partial" "$2"; exit; fi
done
echo "The copy still differs from $data" >&2
exit 1`;

export async function readDataFolder(node: string, connection: Connection): Promise<DataFolder> {
  if (connection.statefulSet)
    return {
      node,
      obstacle: `it is a pod; run \`kubectl cp ${node}:/var/lib/engram/data FOLDER\``,
    };
  const host = { node, environment: connection.environment };
  try {
    const { dataRoot } = await readHostSettings(host);
    const out = await runAsRoot(host, `measure ${dataRoot}`, measureScript, [dataRoot]);
    const [path = '', spareKiB] = out.split('\n');
    if (Number(spareKiB) >= leastSpareKiB) return { node, path };
    const lackingMiB = Math.ceil((leastSpareKiB - Number(spareKiB)) / 1024);
    return {
      node,
      obstacle: `${lackingMiB} MiB are lacking beside ${path}; make room, or copy it to another volume with \`cp -a\``,
    };
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    return { node, obstacle: [error.message, ...error.details].join(': ') };
  }
}

export async function copyFiles(host: Host, source: string, target: string): Promise<void> {
  const command = shlex.join(['sudo', '-n', 'sh', '-ec', copyScript, 'sh', source, target]);
  const result = await runOverSsh(host.node, command, host.environment, copyMs);
  requireSuccess(host, result, `copy ${source}`);
}

export async function hasFolder(host: Host, path: string): Promise<boolean> {
  const script = '[ ! -d "$1" ] || echo present';
  return (await runAsRoot(host, `look for ${path}`, script, [path])).trim() === 'present';
}
