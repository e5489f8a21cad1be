// `node restart-all`: restarts every node, or reboots every host, one at a time.
import { readMoment } from '../../../checks/recovery.ts';
import { parseDuration } from '../../../cli/duration.ts';
import { Failure, Refusal } from '../../../cli/failure.ts';
import { print, printJson } from '../../../cli/output.ts';
import { clusterClient } from '../../../client/cluster-client.ts';
import { runAsRoot } from '../../../client/host-data.ts';
import { type Host, keptFolder } from '../../../client/host-file.ts';
import { connect } from '../../../connect/connect.ts';
import { awaitAllCopies, requireHealthy } from '../../../procedures/cluster-state.ts';
import { restartSilently } from '../../../procedures/restart/restart.ts';
import {
  doWork,
  printPlan,
  requireUnmarked,
  runTasks,
  type Task,
  type WorkOptions,
} from '../../../procedures/work.ts';

type Options = WorkOptions & { readonly rebootSince?: string; readonly within: string };

export async function restartAll(options: Options): Promise<void> {
  const within = { ms: parseDuration(options.within, '--within'), words: options.within };
  const since = readMoment(options.rebootSince, '--reboot-since');
  const connection = await connect(options);
  if (connection.statefulSet && since !== undefined)
    throw new Failure('usage', 'Pods have no hosts of their own to reboot', {
      hint: 'leave out --reboot-since',
    });
  const { members } = await clusterClient(connection).get<'getMembers'>('/members');
  // A node that an interrupted call has left drained comes first, because no other may stop until it is back.
  const nodes = members.toSorted((left, right) => Number(right.draining) - Number(left.draining));
  const work = {
    why: since === undefined ? 'restart of all nodes' : `reboot ${options.rebootSince}`,
    nodes: nodes.map(({ id }) => id),
  };
  await requireUnmarked(connection, work, options);
  await requireHealthy(connection);
  const restart = async (node: string, reboot: boolean): Promise<void> => {
    const { notes } = await restartSilently(node, {
      ...options,
      during: options.during ?? work.why,
      wait: true,
      reboot,
    });
    for (const note of notes) process.stderr.write(`note: ${note}\n`);
    await awaitAllCopies(connection, within);
  };
  const tasks: Task[] = [];
  for (const { id: node, draining } of nodes) {
    const host = { node, environment: connection.environment };
    const plain = { what: `Restart ${node}`, run: () => restart(node, false) };
    if (since === undefined) tasks.push(plain);
    else
      tasks.push(
        ...(await planReboot(host, since, draining ? [plain] : [], () => restart(node, true))),
      );
  }
  if (options.dryRun)
    return printPlan(
      options,
      since === undefined ? 'restart all nodes' : 'reboot all hosts',
      tasks.map(({ what }) => what),
    );
  await doWork(connection, work, options, () => runTasks(tasks, options));
  if (options.json) printJson({ nodes: work.nodes, reboot: since !== undefined });
  else print(since === undefined ? 'All nodes have restarted' : 'All hosts have rebooted');
}

/** `leftOver`: what remains to be done if the host has booted already. */
async function planReboot(
  host: Host,
  since: number,
  leftOver: readonly Task[],
  reboot: () => Promise<void>,
): Promise<readonly Task[]> {
  const { node } = host;
  const script = `date +%s; date -d "$(TZ=UTC systemctl show --value -p UserspaceTimestamp)" +%s
systemctl is-enabled engram || true
systemctl list-units -t service --state=running --plain --no-legend | cut -d ' ' -f 1`;
  const [now, boot, enabled, ...units] = (await runAsRoot(host, 'read its state', script, []))
    .trim()
    .split('\n');
  if (since > Number(now))
    throw new Refusal(`refused: that time is in the future for ${node}`, {
      hint: 'check its time zone',
    });
  if (enabled !== 'enabled')
    throw new Refusal(`refused: Engram would not start at boot on ${node}`, {
      hint: 'find out who disabled it, and why',
    });
  const list = `${keptFolder}/services-${since}`;
  const check = {
    what: `Check that the other services of ${node} are back`,
    run: () => requireServices(host, list),
  };
  if (Number(boot) >= since) return [...leftOver, check];
  const others = units.filter(
    (unit) => !/^(engram|ssh|sshd|dbus|cron|systemd-.*|.*getty.*|user@.*)\.service$/.test(unit),
  );
  const run = async (): Promise<void> => {
    await runAsRoot(
      host,
      'save its services',
      'mkdir -p -m 700 "$1"; cat > "$2"',
      [keptFolder, list],
      `${units.join('\n')}\n`,
    );
    await reboot();
  };
  return [
    {
      what: `Reboot ${node}${others.length === 0 ? '' : `, which also runs ${others.join(', ')}`}`,
      run,
    },
    check,
  ];
}

/** The next host may hold the only other instance of a service, so every enabled one must run again first. */
async function requireServices(host: Host, list: string): Promise<void> {
  const script = `timeout 50 systemctl is-system-running --wait > /dev/null || true
[ ! -e "$1" ] || while read -r unit; do
  [ "$(systemctl is-enabled "$unit")" != enabled ] || systemctl is-active -q "$unit" || echo "$unit"
done < "$1"`;
  const missing = (await runAsRoot(host, 'check its services', script, [list])).trim();
  if (missing !== '')
    throw new Refusal(`refused: not back on ${host.node}: ${missing.replaceAll('\n', ', ')}`, {
      hint: 'tell the owner of that service; when it runs, the same command continues with the next host',
    });
}
