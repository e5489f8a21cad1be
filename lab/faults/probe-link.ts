// Sends packets over a link to see whether its fault acts.
import { type Host, runOn } from '../file/host.ts';
import type { LinkEffect } from './link.ts';

/** sshd answers on every host, whatever state the service is in. */
export const probePort = 22;

export async function actsOnLink(
  { drop, delay_ms: delayMs = 0 }: LinkEffect,
  from: Host,
  to: Host,
): Promise<boolean> {
  if (drop === undefined) return (await roundTripMs(from, to)) >= delayMs - 1;
  // Enough that all of them arrive by chance less than once in 100 million times.
  const sent = Math.ceil(20 / drop);
  const arrived = await countArrivals(sent, from, to);
  return drop === 1 ? arrived === 0 : arrived < sent;
}

/** NaN if there is no answer. sshd hangs up as soon as it gets a line that is no greeting. */
async function roundTripMs(from: Host, to: Host): Promise<number> {
  const { failed, output } = await runOn(
    from,
    `exec 3<>/dev/tcp/${to.address}/${probePort}; read -r <&3
    began=\${EPOCHREALTIME/.}; echo probe >&3; read -r <&3 || true
    echo $(( (\${EPOCHREALTIME/.} - began) / 1000 ))`,
    { timeoutMs: 40_000 },
  );
  return failed ? Number.NaN : Number(output);
}

/** NaN if they could not be sent or counted. */
async function countArrivals(count: number, from: Host, to: Host): Promise<number> {
  const table = 'table ip lab_probe';
  await runOn(
    to,
    `nft '${table} { chain in { type filter hook prerouting priority -400; ip saddr ${from.address} udp dport 9 counter drop; }; }'`,
  );
  const { failed } = await runOn(
    from,
    `for _ in {1..${count}}; do echo; done >/dev/udp/${to.address}/9`,
  );
  const { output } = await runOn(to, `nft list ${table}; nft delete ${table}`);
  return failed ? Number.NaN : Number(/counter packets (\d+)/.exec(output)?.[1]);
}
