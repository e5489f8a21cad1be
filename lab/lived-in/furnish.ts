// Makes a machine look lived in, so that a remedy that is too wide has something to harm.
import { randomUUID } from 'node:crypto';
import { copyFileSync, existsSync, readFileSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { scriptPath } from '../location.ts';
import { hashOf } from '../machines/debian.ts';
import type { Machine } from '../machines/machine.ts';
import { run } from '../system/run.ts';
import type { Habits } from './habits.ts';

/** With this in its environment, ssh gets no greeting. Debian passes on the variables of the locale. */
export const noGreeting = 'LC_NO_GREETING=1';

export type Furnishing = Habits & {
  /** Of the system under test, like the rest. */
  readonly unit: string | undefined;
  readonly tcp: readonly number[];
  readonly udp: readonly number[];
  readonly volume: string | undefined;
};

const firewallUnits = {
  none: [],
  nftables: ['nftables'],
  iptables: ['netfilter-persistent'],
  ufw: ['ufw'],
} as const;

const networkOf = ({ address }: Machine): string => address.replace(/\.\d+$/, '');

/** Before the first boot, with the volume mounted. */
export async function furnishDisk(machine: Machine, furnishing: Furnishing): Promise<void> {
  const { firewall, isShaped, number, unit = '', tcp, udp, volume = '/var/lib' } = furnishing;
  const variables = [
    ...[
      `FIREWALL=${firewall}`,
      `NET=${networkOf(machine)}`,
      `TCP=${tcp.join(' ')}`,
      `UDP=${udp.join(' ')}`,
    ],
    ...[
      `UNIT=${unit}`,
      `NEIGHBOUR=${volume}/invoicing`,
      `SHAPED=${isShaped ? 'yes' : 'no'}`,
      `NUMBER=${number}`,
    ],
  ];
  await run(
    ['env', ...variables, 'chroot', machine.root, 'sh'],
    readFileSync(scriptPath('furnish.sh', 'lived-in'), 'utf8'),
  );
  machine.write('usr/local/lib/drift.sh', readFileSync(scriptPath('drift.sh', 'lived-in'), 'utf8'));
}

/** After the first boot. ufw writes its own files, and needs a running machine for that. */
export async function finishFurnishing(
  machine: Machine,
  { firewall, tcp, udp }: Furnishing,
): Promise<void> {
  const units = ['site-network', 'invoicing', ...firewallUnits[firewall]];
  // Waits for them, and fails if one has: the host would be bare without a word.
  await run(machine.enter(['/bin/systemctl', 'start', ...units]));
  if (firewall !== 'ufw') return;
  const allow = (protocol: string) => (port: number) =>
    `allow proto ${protocol} from ${networkOf(machine)}.0/25 to any port ${port}`;
  const rules = ['allow 22,8480/tcp', ...tcp.map(allow('tcp')), ...udp.map(allow('udp'))];
  const ufw = (command: string) => run(machine.enter(['/usr/sbin/ufw', ...command.split(' ')]));
  // Each call takes a third of a second, so what it has written is kept beside its layer.
  const layer = machine.layers.findLast((each) => existsSync(join(each, 'usr/sbin/ufw')));
  const [kept, saved] = [
    `${layer}.rules-${hashOf(rules.join())}`,
    join(machine.root, 'etc/ufw/user.rules'),
  ];
  if (existsSync(kept)) copyFileSync(kept, saved);
  else {
    for (const rule of rules) await ufw(rule);
    const draft = `${kept}.${randomUUID()}`;
    copyFileSync(saved, draft);
    renameSync(draft, kept);
  }
  await ufw('--force enable');
}
