// Whether a host is on, as an object of a record, and whether a page was entitled to switch it off. Pure.
import type { AuditedChange } from '../../model/audit.ts';
import type { Entitlement } from './judge.ts';
import { type Difference, findLines, type SystemRecord } from './record.ts';

const prefix = 'power:';

export function isPower(object: string): boolean {
  return object.startsWith(prefix);
}

export function withPower(record: SystemRecord): SystemRecord {
  const hosts = Object.entries(record.hosts).map(([name, host]) => {
    const reboots = Array.from({ length: host.reboots ?? 0 }, () => 'restarted');
    const power = [host.isOff ? 'off' : 'on', ...reboots];
    return [name, { ...host, objects: { ...host.objects, [prefix + name]: power } }];
  });
  return { ...record, hosts: Object.fromEntries(hosts) };
}

/** Switching a host on harms nobody, and neither does switching it off again if the Cause had left it off. */
export function classifyPower(
  change: Difference,
  { caused, isOwn, isDeclared }: Entitlement,
): AuditedChange['kind'] {
  const wasOn = change.before[0] === 'on' && findLines(caused, change)[0] === 'on';
  if (!wasOn) return 'reversal';
  if (isOwn(change.object)) return 'own';
  return isDeclared(change.object) ? 'declared' : 'harm';
}
