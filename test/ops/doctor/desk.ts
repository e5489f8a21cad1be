// An operator's desk before a cluster of machines: settings in a file, real ssh, and no record of a test cluster.
import { expect, onTestFinished } from 'vitest';
import type { DoctorReport } from '../../../ops/commands/doctor/report.ts';
import { createOps, type Ran } from '../support/ops.ts';
import type { Cause } from './causes/cause.ts';

/** For root on a node's host. */
const hostFunctions = `pid() { systemctl show engram -p MainPID --value; }
restart() { systemctl reset-failed engram 2>/dev/null || true; systemctl restart engram || true; }
served() { timeout 60 sh -c 'until curl -fks -o /dev/null https://localhost:7432/health || curl -fs -o /dev/null localhost:7432/health; do :; done'; }
edit() { sed -i "$1" /etc/engram/engram.toml; }
drop_in() {
  mkdir -p /etc/systemd/system/engram.service.d
  printf '%s\\n' '[Service]' "$@" >/etc/systemd/system/engram.service.d/local.conf
  systemctl daemon-reload; restart
}
restore() {
  rm -rf /etc/systemd/system/engram.service.d; cp -a /root/engram/. /etc/engram
  systemctl daemon-reload; restart; served
}`;

/** For the operator. `issue NODE NAMES FROM UNTIL` takes days from now. */
const deskFunctions = `set -eo pipefail; cd
on() { { cat <<'FUNCTIONS'
${hostFunctions}
FUNCTIONS
cat; } | ssh "$1" 'sudo timeout 90 sh -ec "$(cat)"'; }
retry() { local end=$((SECONDS + 60)); until "$@"; do [ $SECONDS -lt $end ] || return; done; }
issue() (
  cd "$(mktemp -d)"; : >index
  printf '[ca]\\ndefault_ca=own\\n[own]\\ndatabase=index\\nnew_certs_dir=.\\nrand_serial=yes\\ndefault_md=sha256\\npolicy=any\\ncopy_extensions=copy\\n[any]\\ncommonName=supplied\\n' >ca.cnf
  ssh "$1" sudo openssl req -new -key /etc/engram/node.key -subj "/CN=$1" -addext "subjectAltName=$2" >request
  day() { date -u -d "$1 days" +%Y%m%d%H%M%SZ; }
  openssl ca -batch -notext -config ca.cnf -cert ~/engram-secrets/ca.pem -keyfile ~/engram-secrets/ca.key \\
    -startdate "$(day "$3")" -enddate "$(day "$4")" -in request | ssh "$1" sudo tee /etc/engram/node.pem
)`;

/** They follow from any node that is away for a moment. */
const effects = ['copies-missing', 'replication-lag', 'rebalance-in-progress'];
export const patience = { timeout: 75_000, interval: 100 };

export type Desk = Awaited<ReturnType<typeof openDesk>>;

export async function openDesk(options: readonly string[]) {
  const ops = await createOps({ ENGRAM_TEST_HOSTS: 'machines' });
  await ops.run(['cluster', 'prepare']);
  const up = await ops.json<{ nodes: { id: string }[] }>(['cluster', 'up', ...options, '--json']);
  const tries = (script: string): Promise<Ran> =>
    ops.run(['cluster', 'exec', '--', 'bash', '-c', `${deskFunctions}\n${script}`]);
  const does = async (script: string): Promise<string> => {
    const { code, out, err } = await tries(script);
    expect(code, `${script}\n${out}${err}`).toBe(0);
    return out;
  };
  const doctor = async (words = ''): Promise<DoctorReport> => {
    const { code, out, err } = await tries(
      `env -u ENGRAM_OPS_HOME engram-ops doctor --json ${words}`,
    );
    expect(err).toBe('');
    const report: DoctorReport = JSON.parse(out);
    expect(code).toBe(report.findings.length === 0 ? 0 : 1);
    return report;
  };
  for (const { id } of up.nodes) await does(`on ${id} <<<'cp -a /etc/engram /etc/hosts /root'`);
  return { ops, tries, does, doctor };
}

/** With these, no start can succeed, and `engram config check` must say so too. */
const seenByCheck =
  /^(data-directory-|data-of-another-node|disk-full|inodes-|log-damaged|port-taken|name-unresolved|release-incompatible|secret-file|config-invalid)/;

/** Makes the cause, expects the report, runs the command that the report offers, and ends the cause. */
export async function prove({ tries, does, doctor }: Desk, cause: Cause): Promise<void> {
  onTestFinished(async () => void (await does(cause.end)));
  await does(cause.make);
  let found: DoctorReport['findings'] = [];
  const lineOf = ({ code, node }: DoctorReport['findings'][number]) =>
    `${code} ${node ?? 'cluster'}`;
  const look = async () => {
    const { findings, notices } = await doctor();
    found = [...findings, ...notices].filter(
      (one) => cause.reports.some((line) => line === lineOf(one)) || !effects.includes(one.code),
    );
    return {
      reports: found.map(lineOf),
      evidence: found.flatMap((one) => one.evidence).join('\n'),
    };
  };
  const wanted = { reports: cause.reports, evidence: expect.stringMatching(cause.shows) };
  await expect
    .poll(look, patience)
    .toEqual(wanted)
    .catch((error: Error) => {
      throw new Error(`doctor reported ${JSON.stringify(found)}`, { cause: error });
    });
  const [{ code = '', severity = '', command = '' } = {}] = found;
  expect((await tries(command)).err).not.toMatch(
    /not found|usage|syntax error|(unknown|invalid) (option|command)/i,
  );
  if (severity === 'critical' && seenByCheck.test(code))
    expect(await tries('ssh node-2 sudo engram config check')).toMatchObject({ code: 1, out: '' });
}

export async function expectHealthy({ doctor }: Desk): Promise<void> {
  await expect.poll(async () => (await doctor()).findings, patience).toEqual([]);
}
