// Sets up booted hosts group by group, and waits until the system works and is watched.
import { type Host, runOn, unitOf } from '../file/host.ts';
import { gateway, monitoringHost, operatorHost } from '../file/plan.ts';
import { monitoringPorts } from '../monitoring/programs.ts';
import { startReceiver } from '../monitoring/receiver.ts';
import { LabError, lastLines } from '../system/error.ts';
import { waitUntil } from '../system/wait.ts';
import { firstBootFile } from './boot.ts';
import { asUser } from './logins.ts';
import type { LabSpec } from './protocol.ts';

const showFailure = `trap 'echo "line $LINENO failed: $BASH_COMMAND"' ERR; `;

/** A unit that lacks its settings has crashed since the boot, and systemd would refuse to start it again so soon. */
const forgetFailures =
  'systemctl() { case " $* " in *"start "* | *" --now "*) command systemctl reset-failed;; esac; command systemctl "$@"; }; ';

const startMonitoring = `ln -sf /usr/lib/monitoring/* /usr/bin
promtool check config /etc/prometheus/prometheus.yml
amtool check-config /etc/prometheus/alertmanager.yml
echo ARGS=--cluster.listen-address= >/etc/default/prometheus-alertmanager
systemctl enable --quiet --now prometheus prometheus-alertmanager`;

const allScraped = `curl -fsS -o /dev/null localhost:${monitoringPorts.alertmanager}/-/ready
down=$(curl -fsS localhost:${monitoringPorts.prometheus}/api/v1/targets | jq -r '.data.activeTargets |
  if . == [] then "there are no targets" else .[] | select(.health != "up") | "\\(.scrapeUrl) is \\(.health) \\(.lastError)" end')
echo "$down"; [ -z "$down" ]`;

export async function setUpHosts(
  hosts: readonly Host[],
  { plan, timeoutMs, notifications }: LabSpec,
  onStage: (stage: string) => void,
): Promise<void> {
  for (const [group, members] of Map.groupBy(hosts, (host) => host.group)) {
    onStage(`setting up ${group}`);
    await Promise.all(members.map((host) => runSetup(host, timeoutMs)));
    // Together, because a unit may wait for its peers before it counts as started.
    await Promise.all(members.map((host) => startService(host, timeoutMs)));
  }
  for (const operator of hosts.filter(({ name }) => name === operatorHost)) {
    onStage('waiting for `ready`');
    const output = await poll(operator, plan.ready, timeoutMs, asUser);
    if (output !== undefined)
      throw await failure(`\`ready\` did not succeed within ${timeoutMs / 1_000} s`, output, hosts);
  }
  for (const host of hosts.filter(({ name }) => name === monitoringHost)) {
    onStage('waiting for Prometheus to scrape every target');
    startReceiver(gateway, monitoringPorts.receiver, notifications);
    await runOrFail(host, startMonitoring, 'Starting Prometheus and Alertmanager', timeoutMs);
    const output = await poll(host, allScraped, timeoutMs);
    if (output !== undefined)
      throw await failure('Prometheus cannot scrape every target', output, hosts);
  }
}

async function runSetup(host: Host, timeoutMs: number): Promise<void> {
  const { service, setup } = host;
  // A unit that failed leaves the boot `degraded`, which the set-up may yet mend.
  const booted = 'systemctl is-system-running --wait --quiet || true';
  await runOrFail(
    host,
    service ? `${booted}; rm ${firstBootFile(service)}` : booted,
    'The boot',
    timeoutMs,
  );
  if (setup) await runOrFail(host, showFailure + forgetFailures + setup, '`setup`', timeoutMs);
}

async function startService(host: Host, timeoutMs: number): Promise<void> {
  const { service } = host;
  if (service === undefined) return;
  const unit = unitOf(service);
  const verb = service.start ? 'enable' : 'disable';
  // Debian's helper for init scripts would reload systemd twice more.
  const script = `SYSTEMCTL_SKIP_SYSV=1 systemctl ${verb} --quiet --now ${unit}`;
  await runOrFail(host, script, `Starting \`${unit}\``, timeoutMs);
  if (!service.start) return;
  // A wrong port would make `delay` miss the service.
  const listens = `for port in ${service.ports.join(' ')}; do
    [ -n "$(ss -Htln "sport = :$port")" ] || { echo "nothing listens on port $port"; exit 1; }; done`;
  const output = await poll(host, listens, timeoutMs);
  if (output !== undefined)
    throw await failure(`\`${unit}\` did not come up on \`${host.name}\``, output, [host]);
}

async function runOrFail(
  host: Host,
  script: string,
  what: string,
  timeoutMs: number,
): Promise<void> {
  const { failed, output } = await runOn(host, script, { timeoutMs });
  if (failed) throw await failure(`${what} failed on \`${host.name}\``, output, [host]);
}

/** Undefined once the script succeeds, otherwise its last output. */
async function poll(
  host: Host,
  script: string,
  timeoutMs: number,
  prefix: readonly string[] = [],
): Promise<string | undefined> {
  let last = '';
  const succeeds = async (): Promise<boolean> => {
    const { failed, output } = await runOn(host, script, { timeoutMs, prefix });
    last = output;
    return !failed;
  };
  return (await waitUntil(succeeds, { timeoutMs, intervalMs: 250 })) ? undefined : last;
}

/** The machines end with the failure, so it carries the journals of their services and failed units. */
async function failure(message: string, output: string, hosts: readonly Host[]): Promise<LabError> {
  const details = [...lastLines(output)];
  for (const host of hosts) {
    const own = host.service?.start ? unitOf(host.service) : '';
    const journal = await runOn(
      host,
      `for unit in $({ echo ${own}; systemctl --state=failed,auto-restart --plain --no-legend; } | cut -d' ' -f1 | sort -u); do
        journalctl -q -o cat -n 12 -u "$unit"; done | grep -v first-boot.conf`,
    );
    if (!journal.failed)
      details.push(
        `journal of ${host.name}:`,
        ...journal.output.split('\n').map((line) => `  ${line}`),
      );
  }
  return new LabError('machine-failed', message, details.filter(Boolean));
}
