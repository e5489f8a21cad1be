// The node's service, through ssh and systemd.

import * as shlex from 'shlex';
import { visibleText } from '../../../cluster/contract/functions.ts';
import { Failure } from '../../cli/failure.ts';
import { type Host, requireSuccess, runOnHost } from '../../client/host-file.ts';
import { logCommand } from '../../client/log-command.ts';
import { reloadIfEdited } from '../../client/reload.ts';
import { loginFailed, remoteOn, runOverSsh } from '../../client/ssh.ts';

export type Service = {
  readonly isDown: boolean;
  /** It is down without having failed. */
  readonly isStopped: boolean;
  readonly isFrozen: boolean;
  readonly isBooting: boolean;
  /** As `systemctl is-enabled` prints it. */
  readonly enabled: string;
  readonly bootId: string;
  readonly restarts: number;
};

const lookMs = 15_000;
const lookScript = `echo "active=$(systemctl is-active engram)"
echo "enabled=$(systemctl is-enabled engram)"
echo "system=$(systemctl is-system-running)"
echo "boot=$(cat /proc/sys/kernel/random/boot_id)"
systemctl show engram -p FreezerState -p NRestarts
echo "process=$(grep '^State:' "/proc/$(systemctl show engram -p MainPID --value)/status")"`;

/** `url`: of a node that is silent. It counts as frozen if it accepts a connection from its own host and stays silent. */
export async function readService(host: Host, url?: string): Promise<Service> {
  const probe =
    url === undefined
      ? ''
      : `echo "probe=$(curl -s --noproxy '*' -m 4 -o /dev/null -w '%{time_connect}' ${shlex.quote(`${url}/health/alive`)}; echo " $?")"`;
  const ran = await runOverSsh(host.node, `${lookScript}\n${probe}`, host.environment, lookMs);
  const out = requireSuccess(host, ran, 'look at the service');
  return {
    isDown: /^active=(inactive|failed|activating|deactivating)$/m.test(out),
    isStopped: /^active=inactive$/m.test(out),
    isFrozen: /^(FreezerState=frozen|process=State:\s+T|probe=\S*[1-9]\S* 28$)/m.test(out),
    isBooting: /^system=(initializing|starting)$/m.test(out),
    enabled: /^enabled=(.*)/m.exec(out)?.[1] ?? '',
    bootId: /^boot=(.*)/m.exec(out)?.[1] ?? '',
    restarts: Number(/^NRestarts=(\d+)/m.exec(out)?.[1] ?? 0),
  };
}

/**
 * Whether systemd has restarted the service by itself within the last minute, after the last edit of its settings,
 * its unit and the link to its release. `startedAt` is by the host's clock. The JSON files need no restart.
 */
export async function hasRestartedByItself(host: Host, startedAt: string): Promise<boolean> {
  const start = shlex.quote(startedAt);
  const script = `[ "$(systemctl show engram -p NRestarts --value)" -gt 0 ] &&
age=$(($(date +%s) - $(date -d ${start} +%s))) && [ "$age" -ge 0 ] && [ "$age" -lt 60 ] &&
newer=$(sudo -n find -L /etc/engram/ /etc/systemd/system/engram.service* ! -path /etc/engram/ ! -name '*.json' -newerct ${start}) &&
switched=$(find /opt/engram/current -maxdepth 0 -newerct ${start}) &&
[ -z "$newer$switched" ]`;
  return (await runOnHost(host, script)).code === 0;
}

const notStarted = 47;

/** False if systemd could not start the program. */
export async function restartService(host: Host, isReboot: boolean): Promise<boolean> {
  // A reboot loads all units anyway.
  if (!isReboot) await reloadIfEdited(host);
  const script = `sudo -n true || exit
sudo -n systemctl thaw engram 2> /dev/null
sudo -n systemctl reset-failed engram 2> /dev/null
echo ordered
sudo -n systemctl ${isReboot ? 'reboot' : `restart engram || exit ${notStarted}`}`;
  const ran = await remoteOn(host.node, host.environment).run(script);
  if (ran.code === notStarted) {
    process.stderr.write(ran.err);
    return false;
  }
  const isCutByReboot =
    isReboot && (ran.code ?? loginFailed) === loginFailed && ran.out.includes('ordered');
  if (!isCutByReboot)
    requireSuccess(host, ran, isReboot ? 'order a reboot' : 'restart the service');
  return true;
}

/** With the end of the service's log. */
export async function explainAbsence(host: Host, why: string): Promise<Failure> {
  const { out } = await runOnHost(host, 'sudo -n journalctl -u engram -n 30 -o cat --no-pager');
  const lines = out
    .split('\n')
    .filter((line) => line !== '' && !/"level":"(info|debug)"/i.test(line));
  return new Failure('check-failed', `${host.node} did not come back: ${why}`, {
    details: lines.slice(-8).map((line) => visibleText(line)),
    hint: `see \`${logCommand(host.node, 50)}\``,
  });
}
