// Whether a service that has complained of too many clients still has them. The functions are pure.

import type { LogLine } from '../model/journal.ts';
import { isAboutCapacity } from '../model/messages.ts';
import type { Scene } from './scene.ts';

/** A health check and a replica may always be there. */
const clientsAlways = 2;
/** Some of a service's places are reserved, so it refuses clients before all are taken. */
const takenShare = { full: 0.8, free: 0.5 };

export function countClients({ activity, ownUnit }: Scene): number {
  const overTcp = activity.connections
    .filter(
      ({ unit, direction, state }) => unit === ownUnit && direction === 'in' && state !== 'LISTEN',
    )
    .map(({ count }) => count);
  const local = activity.service.sockets.map(({ accepted }) => accepted);
  return [...overTcp, ...local].reduce((sum, count) => sum + count, 0);
}

/** Returns the limit that a message gives, or else that of the settings. A limit for one account is not known. */
function findClientLimit(text: string, { context }: Scene): number | undefined {
  if (/for (?:role|user|database)|user_/i.test(text)) return undefined;
  const given = /\((\d+)\)/.exec(text)?.[1];
  const settings = context.settings.matchAll(/max[_-]?(?:conn(?:ections)?|clients)\b\W+(\d+)/gi);
  const limits = given === undefined ? [...settings].map(([, number]) => number) : [given];
  return limits.length === 0 ? undefined : Math.min(...limits.map(Number));
}

function countWaiting({ activity }: Scene): number {
  const own = activity.service.sockets.filter(({ isOwn }) => isOwn);
  return own.reduce((sum, { waiting }) => sum + waiting, 0);
}

export function isAtCapacity(text: string, scene: Scene): boolean {
  const limit = findClientLimit(text, scene) ?? Infinity;
  return countWaiting(scene) > 0 || countClients(scene) >= takenShare.full * limit;
}

export function haveClientsGone({ text }: LogLine, scene: Scene): boolean {
  if (!isAboutCapacity(text) || isAtCapacity(text, scene)) return false;
  const limit = findClientLimit(text, scene) ?? 0;
  return countClients(scene) <= Math.max(clientsAlways, takenShare.free * limit);
}
