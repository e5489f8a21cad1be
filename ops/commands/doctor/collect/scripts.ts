// The commands that `doctor` runs on a host with systemd. All only read. No secret leaves the host.
import { isIP } from 'node:net';
import { firewallCommands, shortShare } from '../../../../host/index.ts';
import { quoteWord } from '../../../cli/shell-quote.ts';
import { markPath } from '../../../client/maintenance/mark.ts';
import type { NodeSettings } from '../facts.ts';
import { withPort } from '../findings/traffic.ts';
import { directiveCommands } from './directives.ts';
import { type NodeVariables, nodeVariables } from './settings.ts';

const properties = [
  'LoadState,ActiveState,SubState,UnitFileState,Result,NeedDaemonReload,FreezerState,MainPID,NRestarts,User',
  'ExecStart,FragmentPath,DropInPaths,LimitNOFILESoft,LimitASSoft,LimitFSIZESoft,MemoryMax,MemoryHigh,TasksMax,CPUQuotaPerSecUSec',
].join();

/** Asks systemd once. The unit's variables may hold secrets, so they are kept apart from what is printed. */
export const firstPrelude = `report clock 0 "$(date +%s%3N)"
shown=$(systemctl show engram -p ${properties},Environment,EnvironmentFiles 2>/dev/null </dev/null)
UNIT= PID= VARIABLES= FILES= CONFIG=/etc/engram/engram.toml
set -f; IFS='
'
for line in $shown; do
  case $line in
    Environment=*) VARIABLES=\${line#*=} ;;
    EnvironmentFiles=*) FILES=$FILES\${line#*=}$IFS ;;
    ${properties.replaceAll(',', '=* | ')}=*) UNIT=$UNIT$line$IFS ;;
  esac
  case $line in
    MainPID=*) PID=\${line#*=} ;;
    ExecStart=*' --config'[' '=]*) CONFIG=\${line##*' --config'[' '=]}; CONFIG=\${CONFIG%% *} ;;
  esac
done
set +f; unset IFS`;

/** What needs no knowledge of the host. */
export const firstCommands = {
  process: 'ps -o stat=,etimes= -p "$PID"',
  user: 'id -u',
  unit: 'printf %s "$UNIT"',
  // systemd remembers `disabled` until its next reload.
  enabled: 'case $UNIT in *UnitFileState=disabled*) systemctl is-enabled engram ;; esac',
  active: '[ -n "$UNIT" ] || systemctl is-active engram',
  variables: `[ -n "$VARIABLES$FILES" ] || exit 0
{ printf '%s\\n' "$VARIABLES" | tr ' ' '\\n'
printf %s "$FILES" | while read -r file _; do cat "$file"; echo; done
} | tr -d '"\\r'"'" | grep -E '^(${nodeVariables.join('|')})=' || true`,
  ...directiveCommands,
  mark: `cat ${markPath}`,
  path: 'echo "$CONFIG"',
  config: 'base64 "$CONFIG"',
  log: 'journalctl -q -u engram -n 150 -o short-unix --no-hostname',
  exits: 'journalctl -q UNIT=engram.service -n 100 -o short-unix --no-hostname',
  ...firewallCommands,
  devices: 'ip -o link',
  shaping: `all=$(tc -s qdisc show) || exit
echo "$all"
echo "$all" | while read -r _ type _ _ device place _; do
  case $type:$place in htb:root | prio:root) echo "device $device"; tc -s class show dev "$device"; tc filter show dev "$device" ;; esac
done`,
  neighbours: 'ip neighbour show nud permanent',
  // Marks the service's own: its process may come or go at this moment.
  sockets: `all=$(ss -Hlntup) || exit
echo "$all" | while read -r line; do
  pid=\${line##*'"engram",pid='}; pid=\${pid%%,*}
  case $line in *'"engram",pid='*) [ -e "/proc/$pid" ] && ! grep -qs '/engram.service' "/proc/$pid/cgroup" || line="$line own" ;; esac
  echo "$line"
done`,
  mounts: 'findmnt -rn -o TARGET,OPTIONS',
  fstab: 'findmnt -rn --fstab -o TARGET,OPTIONS || true',
} as const;

export type Peer = {
  readonly id: string;
  readonly address: string;
  readonly scheme: string;
  readonly port: number;
  readonly swimPort: number;
};

/** Printed after the version if an upgrade has moved the program's link since the login began. */
export const switchedLine = 'switched';

export function secondPrelude({ program }: Installation): string {
  return `PROGRAM="$(readlink -f ${quoteWord(program)})"`;
}

export type Installation = {
  readonly program: string;
  readonly user: string;
  readonly config: string;
  readonly variables: NodeVariables;
  readonly settings: NodeSettings | null;
};

/** What depends on the unit and the configuration, as root. `salt` makes the checksums of secrets useless to others. */
export function secondCommands(
  installation: Installation,
  peers: readonly Peer[],
  salt: string,
): Readonly<Record<string, string>> {
  const { program, user, config, variables, settings } = installation;
  const name = quoteWord(user);
  const asUser = `setpriv --reuid ${name} --regid "$(id -g ${name})" --init-groups`;
  const runWith = (own: NodeVariables): string => {
    const assigned = Object.entries(own).map(([key, value]) => quoteWord(`${key}=${value}`));
    return `${asUser} env ${assigned.join(' ')} ENGRAM_CONFIG=${quoteWord(config)} ${quoteWord(program)}`;
  };
  const engram = runWith(variables);
  // A ping that is told the secret's file need not load the configuration.
  const secret = settings?.secretFile ? { ENGRAM_CLUSTER_SECRET_FILE: settings.secretFile } : {};
  return {
    // A `check` that has passed just before may have named the version, which saves a start of the program.
    program: `case $output in
  '{'*'"version": "'*) rest=\${output#*'"version": "'}; echo "engram \${rest%%'"'*}" ;;
  *) ${engram} --version ;;
esac; code=$?
[ "$(readlink -f ${quoteWord(program)})" = "$PROGRAM" ] || echo ${switchedLine}; exit $code`,
    // Large files take too long; a damaged runtime does not run.
    release: `uname -m; folder=$(dirname "$PROGRAM")
[ -f "$folder/SHA256SUMS" ] || exit 0
sha256sum <"$folder/SHA256SUMS"; cd "$folder/.."
grep -v '/lib/node$' "$folder/SHA256SUMS" | sha256sum --check --quiet 2>/dev/null; true`,
    // Releases up to 0.3.0 do not know the option, and never look at the host.
    check: `text=$(${engram} config check --no-host --json 2>&1); code=$?
[ $code != 2 ] || { text=$(${engram} config check 2>&1); code=$?; }
echo "$text"; exit $code`,
    ...(settings === null
      ? {}
      : {
          ...fileCommands(config, settings, salt),
          ...dataCommands(settings.data, asUser),
          ...networkCommands(settings, peers, runWith({ ...variables, ...secret })),
        }),
  };
}

function fileCommands(config: string, settings: NodeSettings, salt: string) {
  const { secretFile, keysFile, certificateFile } = settings;
  const files = [config, secretFile, certificateFile].filter((file) => file !== null);
  const checksum = (file: string, filter: string) =>
    `test -r ${quoteWord(file)} && { echo ${salt}; tr -d '[:space:]' <${quoteWord(file)}${filter}; } | sha256sum`;
  return {
    // systemd before 248 gives whole seconds only. A start may fail before it has a process, and `find` would take the
    // empty time for midnight.
    changed: `started() { TZ=UTC systemctl show engram -p ExecMainStartTimestamp,InactiveExitTimestamp --value "$@" 2>/dev/null; }
since=$({ started --timestamp=us || started; } | sort -k 2 | tail -n 1)
[ -z "$since" ] || find -L ${files.map(quoteWord).join(' ')} -maxdepth 0 -newerct "$since" 2>/dev/null; true`,
    ...(secretFile === null ? {} : { secret: checksum(secretFile, '') }),
    ...(keysFile === null
      ? {}
      : {
          // The order of the keys does not matter.
          keys: `${checksum(keysFile, ` | tr ',{}[]' '\\n\\n\\n\\n\\n' | sort`)} && { grep -o '"name": *"[^"]*"' ${quoteWord(keysFile)} || true; }`,
        }),
    // The file may also have the private key.
    ...(certificateFile === null
      ? {}
      : {
          certificate: `sed -n '/-BEGIN CERTIFICATE-/,/-END CERTIFICATE-/p' ${quoteWord(certificateFile)}`,
        }),
  };
}

export function dataCommands(path: string, asUser: string) {
  const data = `data=$(readlink -m -- ${quoteWord(path)}); near=$data
while [ ! -e "$near" ]; do near=$(dirname "$near"); done`;
  const ifShort = (column: string) => `${data}
set -- $(stat -f -c '${column}' "$near"); [ $(($1 * 100)) -lt $(($2 * ${shortShare * 100})) ] || exit 0
top=$(stat -c %m "$near")`;
  return {
    volume: `${data}\necho "$data"; stat -c %m "$near"; stat -f -c '%S %b %a %c %d %f' "$near"`,
    identity: `[ ! -e ${quoteWord(`${path}/node.json`)} ] || cat ${quoteWord(`${path}/node.json`)}`,
    // Asks as the service's user, so that groups, ACLs and attributes count. Other people's files there do not matter.
    access: `${data}
if ! ${asUser} test -r "$data" -a -w "$data" -a -x "$data"; then
  ${asUser} true || exit
  above=$near
  while above=$(dirname "$above"); [ "$above" != / ]; do
    ${asUser} test -x "$above" || closed=$above
  done
  [ -z "$closed" ] || exec stat -c '%U %a %n' "$closed"
  cd "$data" 2>/dev/null || exit 0
  exec stat -c '%U %a %n' "$data"
fi
cd "$data" 2>/dev/null || exit 0
${asUser} find "$data/node.json" "$data/wal" "$data/wal-archive" "$data/checkpoints" "$data/patterns" \\
  '(' ! -readable -o -type d ! '(' -writable -executable ')' -o -path "$data/wal/*" ! -writable ')' \\
  -exec stat -c '%U %a %n' {} + -prune 2>/dev/null | head -n 10`,
    largest: `${ifShort('%a (%b-%f+%a)')}\ntimeout 3 du -xak --threshold=512K "$top" 2>/dev/null | sort -rn | head -n 200`,
    files: `${ifShort('%d %c')}\ntimeout 3 du -xS --inodes "$top" 2>/dev/null | sort -rn | head -n 3`,
    held: `${ifShort('%a (%b-%f+%a)')}
device=$(stat -c %d "$near")
find /proc/[0-9]*/fd -lname '/* (deleted)' 2>/dev/null | head -n 200 | while read -r link; do
  [ "$(stat -Lc %d "$link" 2>/dev/null)" = "$device" ] || continue
  process=\${link%/fd/*}
  printf '%s\\t%s\\t%s\\n' $(($(stat -Lc '%b * %B' "$link"))) "$(readlink "$link")" "$(cat "$process/comm"), process \${process#/proc/}"
done | sort -rn | head -n 3`,
  };
}

function networkCommands(settings: NodeSettings, peers: readonly Peer[], engram: string) {
  const names = new Set(
    [...settings.seeds, settings.advertised ?? []].flat().filter((name) => !isIP(name)),
  );
  const sockets = peers.map(({ address, swimPort }) => quoteWord(withPort(address, swimPort)));
  // Every line begins with the number of its peer. Releases up to 0.3.0 take one address at a time, and a name that does
  // not resolve ends the ping of all.
  const udp = `text=$(${engram} ping ${sockets.join(' ')} --timeout 2s 2>/dev/null)
[ -z "$text" ] || { echo "$text" | awk '{ print NR - 1, $0 }'; exit; }
${sockets.map((socket, index) => `echo "${index} $(${engram} ping ${socket} --timeout 2s 2>/dev/null)" &`).join('\n')}
wait`;
  return Object.fromEntries([
    ...(settings.clustered && peers.length > 0 ? [['udp', udp]] : []),
    ...[...names].map((name) => [`name:${name}`, `getent ahosts ${quoteWord(name)}`]),
    ...peers.flatMap((peer, index) => [
      ...(isIP(peer.address)
        ? [
            [
              `route:${index}`,
              `ip route get ${peer.address}; ip -${isIP(peer.address)} route show table all match ${peer.address}`,
            ],
          ]
        : []),
      [`tcp:${index}`, connectCommand(peer, settings.authorityFile)],
    ]),
  ]);
}

/** Printed after the time if a small request is answered, and a large one is not. */
export const largeLostLine = 'large-lost';

/** Prints the time that it took to connect, or 0, and exits as curl does. The request fills even a jumbo frame. */
export function connectCommand(
  { address, scheme, port }: Pick<Peer, 'address' | 'scheme' | 'port'>,
  authorityFile: string | null,
): string {
  const authority = authorityFile === null ? '' : `--cacert ${quoteWord(authorityFile)}`;
  const curl = (protocol: string, seconds: number) =>
    `curl -qs --noproxy '*' ${authority} -o /dev/null -m ${seconds} -w '%{time_connect}' ${quoteWord(`${protocol}://${withPort(address, port)}/health/alive`)}`;
  // curl 7.88 also prints 0 if it has connected, and the TLS handshake has timed out. Without TLS it tells the two apart.
  // The last two requests overlap: a node that is only busy does not answer the later one alone.
  return `padding="X-Padding: $(printf %09000d 0)"
seconds=$(${curl(scheme, 2.5)} -H "$padding"); code=$?
case $code:${scheme}:$seconds in 28:https:* | 28:*[1-9]*) ;; *) echo "$seconds"; exit $code ;; esac
${curl('http', 2)} -H "$padding" >/dev/null & large=$!
again=$(${curl('http', 1)}); small=$?
case $seconds in *[1-9]*) echo "$seconds" ;; *) echo "$again" ;; esac
if [ $small = 28 ]; then kill $large; else wait $large; [ $? != 28 ] || echo ${largeLostLine}; fi
exit 28`;
}
