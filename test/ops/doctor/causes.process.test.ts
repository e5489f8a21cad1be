// @module-tag full
// Every code of `doctor`, from a cause on real machines. The causes of a cluster follow each other, and each expects the
// whole report, so that it also shows that the one before has left nothing.
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { needsMachines } from '../support/machines.ts';
import type { Cause } from './causes/cause.ts';
import {
  clusterCauses,
  largeClusterCauses,
  moveCauses,
  plannedWorkCauses,
  removalCauses,
} from './causes/cluster.ts';
import { configurationCauses } from './causes/configuration.ts';
import { dataCauses } from './causes/data.ts';
import { networkCauses } from './causes/network.ts';
import { serviceCauses } from './causes/service.ts';
import { type Desk, expectHealthy, openDesk, patience, prove } from './desk.ts';

const options = { ...needsMachines, tags: 'full', timeout: 240_000 };

let desk: Desk;

const printed = async () => (await desk.tries('engram-ops doctor')).out;

function proveAll(subject: string, causes: readonly Cause[]): void {
  describe(subject, () => {
    for (const cause of causes)
      test(`${cause.name}: ${cause.reports[0]}`, () => prove(desk, cause));
  });
}

describe('three machines with keys and TLS', options, () => {
  beforeAll(async () => {
    desk = await openDesk([
      '--nodes',
      '3',
      '--profile',
      'fast',
      '--keys',
      '--tls',
      '--spaces',
      '2',
    ]);
  });
  afterAll(() => desk.ops.dispose());

  test('healthy: no finding, and all is checked but the monitoring', async () => {
    await expectHealthy(desk);
    await expect
      .poll(printed, patience)
      .toBe(
        'Not checked: scrapes and probes (PROMETHEUS_URL is not set)\nNo problem found on node-1, node-2, node-3\n',
      );
  });

  test('healthy: `engram config check` under sudo agrees', async () => {
    expect(await desk.does('ssh node-2 sudo engram config check')).toContain('a node can start');
  });

  test('healthy: it changes no file, and a bundle has logs and no secret', async () => {
    const changed =
      await desk.does(`ssh node-1 sudo touch /root/mark; engram-ops doctor --bundle bundle.json >&2
ssh node-1 sudo find /etc /opt /var/lib /tmp /home /root -cnewer /root/mark | grep -v ^/var/lib/engram/data || true`);
    expect(changed).toBe('');
    const bundle = await desk.does('cat bundle.json');
    expect(bundle).toContain('node-started');
    const secrets =
      await desk.does(`sed -n 's/^ENGRAM_API_KEY=.*\\(.\\{20\\}\\)/\\1/p' .config/engram-ops.env
jq -r '.keys[].hash' engram-secrets/api_keys.json; ssh node-1 sudo sed -n 2p /etc/engram/node.key
ssh node-1 sudo sha256sum /etc/engram/cluster-secret | cut -c 1-8; cat engram-secrets/cluster-secret`);
    expect(secrets.trim().split('\n')).toHaveLength(5);
    for (const secret of secrets.trim().split('\n')) expect(bundle).not.toContain(secret);
    expect(await desk.does('stat -c %a bundle.json')).toBe('600\n');
  });

  test('--first names no crash if the cause has ended between two starts', async () => {
    const { out } = await desk.tries(`on node-2 <<'END'
chmod 400 /var/lib/engram/data/wal/*; restart
until [ "$(systemctl show engram -p SubState --value)" = auto-restart ]; do :; done
chmod 600 /var/lib/engram/data/wal/*
END
engram-ops doctor --first`);
    expect(out).toContain('No problem found on node-1, node-2, node-3');
  });

  proveAll('the service', serviceCauses);
  proveAll('the data', dataCauses);
  proveAll('the configuration', configurationCauses);
  proveAll('the network', networkCauses);
  proveAll('the cluster', clusterCauses);
  test('no finding is left', () => expectHealthy(desk));
});

describe('five machines with monitoring, of which the operator names one', options, () => {
  beforeAll(async () => {
    const shape = ['--nodes', '5', '--spare', '1', '--spaces', '14', '--version', '0.2.0'];
    desk = await openDesk([...shape, '--profile', 'fast', '--keys', '--monitoring']);
    await desk.does(
      'engram-ops config set CLUSTER_NODES node-1; engram-ops config set PROMETHEUS_URL http://10.0.1.1:9090',
    );
  });
  afterAll(() => desk.ops.dispose());

  test('healthy: it finds and checks all five', async () => {
    await expectHealthy(desk);
    await expect
      .poll(printed, patience)
      .toBe('No problem found on node-1, node-2, node-3, node-4, node-5\n');
  });

  proveAll('moves', moveCauses);
  proveAll('trouble', largeClusterCauses);
  proveAll('planned work', plannedWorkCauses);
  test('no finding is left', () => expectHealthy(desk));
  proveAll('removal', removalCauses);
});
