// Findings that are true of a host, and yet no fault of this kind of service. The functions are pure.
import type { Finding } from '../findings/finding.ts';
import { mentions } from '../model/change.ts';
import { listFacts, readProperty } from '../model/snapshot.ts';
import { isLoopback } from '../network/addresses.ts';
import type { Scene } from './scene.ts';

export function isFalseAlarm({ code, node }: Finding<string>, scenes: readonly Scene[]): boolean {
  const scene = scenes.find(({ host }) => host === node);
  if (scene === undefined) return false;
  if (code === 'listens-on-loopback') return scene.isHealthy && !isMeantToBeReached(scene, scenes);
  return ['service-stopped', 'start-blocked', 'node-not-answering'].includes(code) && isIdle(scene);
}

/** Returns whether the unit is not meant to run all the time, and its last run has not failed. */
export function isIdle({ now, properties, activity }: Scene): boolean {
  const { units, log } = activity.service;
  if (properties['Result'] !== 'success' || readProperty(now, 'LoadState') !== 'loaded')
    return false;
  // A start that fails because of another unit leaves the result as it was.
  if (log.findLast(({ source }) => source === 'systemd')?.text.includes("'dependency'"))
    return false;
  const triggers = properties['TriggeredBy']?.split(' ') ?? [];
  const isAwaited = units.some(({ name, state }) => triggers.includes(name) && state === 'active');
  const isJob = properties['Type'] === 'oneshot' && properties['RemainAfterExit'] === 'no';
  return readProperty(now, 'ActiveState') === 'inactive' && (isJob || isAwaited);
}

/** That its peers listen for other hosts does not say that this one should: nobody calls a replica. */
function isMeantToBeReached(scene: Scene, scenes: readonly Scene[]): boolean {
  const { host, now, records, addresses } = scene;
  const wasOpen = records
    .flatMap((record) => listFacts(record, 'port'))
    .some((line) => !isLoopback(/ (\S+):\d+ /.exec(line)?.[1] ?? ''));
  const names = [host.replace(/.*@/, ''), ...listFacts(now, 'hostname'), ...addresses];
  const isCalled = scenes.some(
    (other) =>
      other !== scene &&
      (names.some((name) => mentions(other.context.settings, name)) ||
        other.activity.connections.some(
          ({ direction, address, port }) =>
            direction === 'out' && addresses.includes(address) && scene.ports.includes(port),
        )),
  );
  return wasOpen || isCalled;
}
