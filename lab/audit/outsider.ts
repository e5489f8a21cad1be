// Finds out whom a machine refuses, by connecting from an address of its network that no host has.
import { connect } from 'node:net';
import { run } from '../system/run.ts';

const toOutsider = (address: string): string => address.replace(/\d+$/, '254');

/** `address`: any on the lab's bridge. */
export async function addOutsider(address: string): Promise<void> {
  await run(['ip', 'address', 'replace', `${toOutsider(address)}/24`, 'dev', 'br0']);
}

/** The kernel answers at once, however busy the machine is. Further attempts outlast a lost packet or a full queue. */
export async function acceptsOutsider(
  host: string,
  port: number,
  attempts: number,
  timeoutMs = 100,
): Promise<boolean> {
  const socket = connect({ host, port, localAddress: toOutsider(host) });
  const isAccepted = await new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true)).on('error', () => resolve(false));
    // If this process was busy, the timer comes before an answer that is there already.
    socket.setTimeout(timeoutMs, () => setImmediate(resolve, false));
  });
  socket.destroy();
  if (isAccepted || attempts <= 1) return isAccepted;
  return await acceptsOutsider(host, port, attempts - 1, timeoutMs * 2);
}
