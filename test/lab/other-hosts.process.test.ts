// Hosts that lack something. Each is made in namespaces or a PATH of its own, so this host stays as it is.
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import * as shlex from 'shlex';
import { expect, onTestFinished, test } from 'vitest';
import { needsMachines } from '../ops/support/machines.ts';
import { createOps, needsNamespaces, root } from '../ops/support/ops.ts';
import { scratchFolder } from '../support/scratch.ts';
import { labEnv } from './lab.ts';

const labFile = `{ hosts: { a: { names: [a], service: { unit: cron } } }, ready: 'true' }`;
const slow = { ...needsMachines, tags: 'full', timeout: 600_000 };
const asUser = 'unshare --user --map-root-user';

/** Returns all output. `$WORK` is a scratch folder with `lab.yml` and the given programs, first in PATH. */
async function runOn(
  prefix: string,
  script: string,
  programs: Record<string, string> = {},
): Promise<string> {
  const work = await scratchFolder({ 'lab.yml': labFile, ...programs });
  for (const name of Object.keys(programs)) chmodSync(join(work, name), 0o755);
  const path = [work, join(root, 'ops/bin'), join(root, 'lab/bin'), process.env['PATH']];
  const ops = await createOps({ ...labEnv, WORK: work, PATH: path.join(':') });
  onTestFinished(async () => {
    await ops.shell('runbook-lab down --all');
    await ops.dispose();
  });
  return (await ops.shell(`${prefix} sh -ec ${shlex.quote(script)} 2>&1`)).out;
}

/** The real `nft`, on a kernel without these families of tables. */
const nftWithout = (families: string) => ({
  nft: `#!/bin/sh
rules=$(cat)
! echo "$* $rules" | grep -qE 'table (${families})' || { echo 'Error: Operation not supported' >&2; exit 1; }
echo "$rules" | /usr/sbin/nft "$@"`,
});

test(
  'root without the right to mount is told of --privileged, not of packages',
  needsMachines,
  async () => {
    const output = await runOn(
      'setpriv --bounding-set=-sys_admin --inh-caps=-sys_admin',
      'runbook-lab up "$WORK/lab.yml"',
    );
    expect(output).toMatch(/--privileged. and volumes/);
    expect(output).not.toContain('install');
  },
);

test.for(['ENGRAM_OPS_HOME', 'XDG_CACHE_HOME'])(
  '%s on an overlay asks for a volume',
  needsMachines,
  async (name) => {
    const output = await runOn(
      'unshare --mount',
      `cd "$WORK"; mkdir l u w r
    mount -t overlay -o lowerdir=l,upperdir=u,workdir=w overlay r
    ${name}=$WORK/r engram-ops cluster prepare --json`,
    );
    expect(JSON.parse(output).reason).toContain(`mount a volume there, or set ${name}`);
  },
);

test('an ordinary user is told of the container and of sudo', needsNamespaces, async () => {
  const output = await runOn('unshare --user --map-user=1000', 'engram-ops cluster prepare --json');
  expect(JSON.parse(output).reason).toMatch(/lab\/bin\/runbook-lab container --.*sudo env/);
});

test('AppArmor is named where it restricts namespaces', needsNamespaces, async () => {
  const output = await runOn(
    `${asUser} --mount`,
    `echo 0 >/proc/sys/user/max_user_namespaces
    mount -t tmpfs tmpfs /proc/sys/kernel
    echo 1 >/proc/sys/kernel/apparmor_restrict_unprivileged_userns
    engram-ops cluster up --hosts namespaces`,
  );
  expect(output).toMatch(/AppArmor.*apparmor_restrict_unprivileged_userns=0/);
});

test.for(['127.0.0.1', '127.0.1.254'])(
  'a host with only %s gets one command for all aliases',
  needsNamespaces,
  async (address) => {
    const output = await runOn(
      `${asUser} --net`,
      `ip link set lo up; ip address flush lo; ip address add ${address}/32 dev lo
    engram-ops cluster up --hosts loopback`,
    );
    expect(output).toContain('for h in $(seq 8) 254; do sudo ifconfig lo0 alias 127.0.$c.$h');
  },
);

test('a scenario for machines is refused on loopback before its Cause', async () => {
  const output = await runOn(
    'ENGRAM_TEST_HOSTS=loopback',
    // With a config of its own, the refusal stays out of this checkout's record.
    'runner/bin/runbook run content/_scenarios/node-down/masked.md --config "$WORK/own.mjs" || echo "exit $?"',
    { 'own.mjs': "export const config = { template: [], passEnv: ['ENGRAM_*'] };" },
  );
  expect(output).toMatch(/This run needs machines.*exit 3/s);
  expect(output).not.toMatch(/[✓✗] (cause|fixture setup: Setup › start)/);
});

test(
  'without any table that can cut a link, a cluster that may take loopback does, and says why',
  needsNamespaces,
  async () => {
    const output = await runOn(
      '',
      'engram-ops cluster up --hosts namespaces-or-loopback --nodes 1',
      nftWithout('bridge|netdev'),
    );
    expect(output).toMatch(/CONFIG_NF_TABLES_BRIDGE.*is up .* loopback/s);
  },
);

test('without bridge tables, a partition acts, outlasts a reboot, and ends', slow, async () => {
  const output = await runOn(
    '',
    `runbook-lab up "$WORK/lab.yml"
    runbook-lab fault inject partition --sides a/operator
    runbook-lab shell a -- sudo sh -c 'touch /run/old; systemctl reboot' || true
    timeout 120 sh -c 'until runbook-lab shell a -- sh -c "test ! -e /run/old && systemctl -q is-active ssh"; do sleep 0.2; done'
    runbook-lab shell -- ssh -o ConnectTimeout=2 a true || echo still cut
    runbook-lab fault clear --all
    runbook-lab shell -- ssh a echo healed`,
    nftWithout('bridge'),
  );
  expect(output).toMatch(/timed out\s+still cut.*healed\n$/s);
});

test('too few inotify instances are named before the boot', slow, async () => {
  const output = await runOn(
    'unshare --mount',
    `echo 8 >"$WORK/limit"
    mount --bind "$WORK/limit" /proc/sys/fs/inotify/max_user_instances
    runbook-lab up "$WORK/lab.yml"`,
  );
  expect(output).toMatch(
    /^runbook-lab: 2 machines need .*sysctl fs.inotify.max_user_instances=1024/,
  );
});
