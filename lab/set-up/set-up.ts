// Sets up booted hosts group by group, and waits until the system works and is watched.
import { type Host, runOn, unitOf } from '../file/host.ts';
import {
  deployFolder,
  gateway,
  monitoringHost,
  operatorHost,
  ownProgramsFolder,
} from '../file/plan.ts';
import type { Service } from '../file/schema.ts';
import { watchChain } from '../monitoring/chain-watch.ts';
import { locatePrograms, monitoringPorts } from '../monitoring/programs.ts';
import { startReceiver } from '../monitoring/receiver.ts';
import { LabError } from '../system/error.ts';
import { waitUntil } from '../system/wait.ts';
import { firstBootFile, isSaved } from './boot.ts';
import { asUser } from './logins.ts';
import type { FileLabSpec } from './spec.ts';

const showFailure = `trap 'echo "line $LINENO failed: $BASH_COMMAND"' ERR; `;

/** A unit that lacks its settings has crashed since the boot, and systemd would refuse to start it again so soon. */
const forgetFailures =
  'systemctl() { case " $* " in *"start "* | *" --now "*) command systemctl reset-failed;; esac; command systemctl "$@"; }; ';

/** A unit that failed leaves the boot `degraded`, which the set-up may yet fix. */
const booted = 'systemctl is-system-running --wait --quiet || true';

const leastDeployMs = 1_200_000;

/** Only Debian's builds know these paths. The team's own programs check their files when they start. */
const startMonitoring = `ln -sf /usr/lib/monitoring/* /usr/bin
if [ -e ${ownProgramsFolder}/prometheus ]; then
  ln -sf ${ownProgramsFolder}/prometheus /usr/bin
  . /etc/default/prometheus
  echo "ARGS='--config.file=/etc/prometheus/prometheus.yml --storage.tsdb.path=/var/lib/prometheus/metrics2 $ARGS'" >/etc/default/prometheus
else promtool check config /etc/prometheus/prometheus.yml; fi
if [ -e ${ownProgramsFolder}/alertmanager ]; then ln -sf ${ownProgramsFolder}/alertmanager /usr/bin/prometheus-alertmanager
else amtool check-config /etc/prometheus/alertmanager.yml; fi
echo "ARGS='--cluster.listen-address= --config.file=/etc/prometheus/alertmanager.yml --storage.path=/var/lib/prometheus/alertmanager'" >/etc/default/prometheus-alertmanager
systemctl enable --quiet --now prometheus prometheus-alertmanager
until curl -fs --fail-early localhost:{${monitoringPorts.prometheus},${monitoringPorts.alertmanager}}/-/ready >/dev/null; do
  if systemctl is-failed --quiet prometheus prometheus-alertmanager; then exit 1; fi
  sleep 0.25
done`;

const allScraped = `curl -fsS -o /dev/null localhost:${monitoringPorts.alertmanager}/-/ready
down=$(curl -fsS localhost:${monitoringPorts.prometheus}/api/v1/targets | jq -r '.data.activeTargets |
  if . == [] then "there are no targets" else .[] | select(.health != "up") | "\\(.scrapeUrl) is \\(.health) \\(.lastError)" end')
echo "$down"; [ -z "$down" ]`;

type OnStage = (stage: string) => void;

export async function setUpHosts(
  hosts: readonly Host[],
  spec: FileLabSpec,
  onStage: OnStage,
): Promise<void> {
  const { timeoutMs, notifications, restoreFrom } = spec;
  await installHosts(restoreFrom ? hosts.filter((host) => !isSaved(host)) : hosts, spec, onStage);
  await (restoreFrom ? resumeHosts : awaitReady)(hosts, spec, onStage);
  for (const host of hosts.filter(({ name }) => name === monitoringHost)) {
    onStage('waiting for Prometheus to scrape every target');
    startReceiver(gateway, monitoringPorts.receiver, notifications);
    watchChain(locatePrograms(host.address), notifications);
    await runOrFail(host, startMonitoring, 'Starting Prometheus and Alertmanager', timeoutMs);
    const output = await poll(host, allScraped, timeoutMs);
    if (output !== undefined)
      throw await failure('Prometheus cannot scrape every target', output, hosts);
  }
}

async function installHosts(
  hosts: readonly Host[],
  { plan: { deploy }, timeoutMs }: FileLabSpec,
  onStage: OnStage,
): Promise<void> {
  for (const [group, members] of Map.groupBy(hosts, (host) => host.group)) {
    onStage(`setting up ${group}`);
    await Promise.all(members.map((host) => runSetup(host, timeoutMs)));
    if (deploy === undefined) await startServices(members, enableUnit, timeoutMs);
  }
  const operator = hosts.find(({ name }) => name === operatorHost);
  if (deploy === undefined || operator === undefined) return;
  onStage('running `deploy`');
  const { failed, output } = await runOn(operator, `${showFailure}cd ${deployFolder}; ${deploy}`, {
    timeoutMs: Math.max(timeoutMs, leastDeployMs),
    prefix: asUser,
  });
  const hint = /line \d+: \S+: command not found/.test(output)
    ? '\nlist its package, such as `ansible`, in `operator.packages`'
    : '';
  if (failed) throw await failure('`deploy` failed', output + hint, hosts, 40 + 2 * hosts.length);
  await startServices(hosts, enableUnit, timeoutMs);
}

async function resumeHosts(
  hosts: readonly Host[],
  spec: FileLabSpec,
  onStage: OnStage,
): Promise<void> {
  try {
    await Promise.all(hosts.map((host) => runOrFail(host, booted, 'The boot', spec.timeoutMs)));
    await startServices(hosts, resumeUnit, spec.timeoutMs);
    await awaitReady(hosts, spec, onStage);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    const hint =
      'it worked before the hosts were shut down: with `reuse`, a setup must survive a reboot';
    throw new LabError(error.code, error.message, [...error.details, hint]);
  }
}

async function awaitReady(
  hosts: readonly Host[],
  { plan, timeoutMs }: FileLabSpec,
  onStage: OnStage,
): Promise<void> {
  for (const operator of hosts.filter(({ name }) => name === operatorHost)) {
    onStage('waiting for `ready`');
    const output = await poll(operator, plan.ready, timeoutMs, asUser);
    if (output !== undefined)
      throw await failure(`\`ready\` did not succeed within ${timeoutMs / 1_000} s`, output, hosts);
  }
}

/** Every host's Debian has these packages, but keeps their programs out of PATH, so apt finds nothing to install. */
const hiddenPrograms = new Map([
  ['prometheus', 'prometheus promtool'],
  ['prometheus-alertmanager', 'prometheus-alertmanager amtool'],
  ['prometheus-blackbox-exporter', 'prometheus-blackbox-exporter'],
]);

const revealPackage = (name: string, programs: string): string =>
  `for program in ${programs}; do [ -e /usr/bin/$program ] || ln -s /usr/lib/monitoring/$program /usr/bin; done
systemctl enable --quiet --now ${name}`;

async function runSetup(host: Host, timeoutMs: number): Promise<void> {
  const { services, setup } = host;
  await runOrFail(
    host,
    `${booted}; rm -f ${services.map(firstBootFile).join(' ')}`,
    'The boot',
    timeoutMs,
  );
  for (const name of host.packages.flatMap((each) => each.split('=', 1))) {
    const programs = hiddenPrograms.get(name);
    if (programs)
      await runOrFail(host, revealPackage(name, programs), `Installing ${name}`, timeoutMs);
  }
  if (setup) await runOrFail(host, showFailure + forgetFailures + setup, '`setup`', timeoutMs);
}

/** Debian's helper for init scripts would reload systemd twice more. */
const enableUnit = (service: Service): string =>
  `SYSTEMCTL_SKIP_SYSV=1 systemctl ${service.start ? 'enable' : 'disable'} --quiet --now ${unitOf(service)}`;

/** All groups have booted at once, so a service may have given up on one that it needs. */
const resumeUnit = (service: Service): string =>
  service.start
    ? `${forgetFailures}systemctl is-active --quiet ${unitOf(service)} || systemctl start ${unitOf(service)}`
    : `systemctl stop ${unitOf(service)}`;

/** Group by group. Its hosts start together, because a unit may wait for its peers before it counts as started. */
async function startServices(
  hosts: readonly Host[],
  scriptOf: (service: Service) => string,
  timeoutMs: number,
): Promise<void> {
  const start = async (host: Host): Promise<void> => {
    for (const service of host.services) {
      await runOrFail(host, scriptOf(service), `Starting \`${unitOf(service)}\``, timeoutMs);
      if (service.start) await awaitPorts(host, service, timeoutMs);
    }
  };
  for (const members of Map.groupBy(hosts, (host) => host.group).values())
    await Promise.all(members.map(start));
}

async function awaitPorts(host: Host, service: Service, timeoutMs: number): Promise<void> {
  const unit = unitOf(service);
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
async function failure(
  message: string,
  output: string,
  hosts: readonly Host[],
  lines = 12,
): Promise<LabError> {
  const details = output.split('\n').slice(-lines);
  for (const host of hosts) {
    const own = host.services
      .filter(({ start }) => start)
      .map(unitOf)
      .join(' ');
    const journal = await runOn(
      host,
      `for unit in $({ printf '%s\\n' ${own}; systemctl --state=failed,auto-restart --plain --no-legend; } | cut -d' ' -f1 | sort -u); do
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
