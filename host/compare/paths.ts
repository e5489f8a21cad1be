// What a path is to the service.
import type { ChangeSubject } from '../model/change.ts';
import { readProperty } from '../model/snapshot.ts';
import { type Context, isBelow } from './context.ts';
import { isSecretFile } from './secrets.ts';

/** systemd-resolved writes this file from its own settings and from DHCP. */
export const resolvedServers = '/run/systemd/resolve/resolv.conf';

/** The files by which every program resolves names. */
export const nameFiles: readonly string[] = [
  '/etc/hosts',
  '/etc/resolv.conf',
  '/etc/nsswitch.conf',
  resolvedServers,
];

// The db.service of /etc/systemd/system/db.service, or of /run/systemd/system.control/db.service.d/50-CPUQuota.conf
const configuredUnit = /\/systemd\/(?:system(?:\.control)?\/)?([^/]+?)(?:\.d\/[^/]+\.conf)?$/;
// /etc/passwd- or /etc/ld.so.cache
const derivedFile = /^\/etc\/(?:\w+-|\.pwd\.lock|\.updated|ld\.so\.cache|mtab|adjtime)$/;
// /usr/local/lib/runbook-changes/db.sh or /etc/systemd/system/runbook-changes-db.service
const recorderFile = /\/\.?runbook-changes/;

export const findParent = (path: string): string => path.replace(/\/[^/]*$/, '');
export const isSystemdFile = (path: string): boolean => path.includes('/systemd/');

/** Whether nobody writes the file by hand: it is a copy or cache that follows other files, or the recorder's own. */
export const isGenerated = (path: string): boolean =>
  derivedFile.test(path) || recorderFile.test(path);

/** Returns whether the service, or systemd for it, reads the file. That includes drop-ins that systemd has not loaded yet. */
export function isOwnSettings({ config, unit, now }: Context, path: string): boolean {
  if (config.includes(path)) return true;
  const name = configuredUnit.exec(path)?.[1];
  const applying = [`${unit}.service`, 'service', readProperty(now, 'Slice'), 'system.conf'];
  return name !== undefined && applying.includes(name);
}

/** Returns whether the path is the service's program, or lies beside one that has a folder of its own below /opt. */
export function isInRelease({ program }: Pick<Context, 'program'>, path: string): boolean {
  return program.some(
    (one) => one === path || (/^\/opt\/.+\//.test(one) && isBelow(path, findParent(one))),
  );
}

/** Returns whether the path leads through a link. Such a file is recorded by its real path too, and compared there. */
export function isBehindLink(context: Context, path: string): boolean {
  const parent = findParent(path);
  if (parent === '' || parent === path) return false;
  const isLink = [context.before, context.now].some(({ files }) => files.get(parent)?.type === 'l');
  return isLink || isBehindLink(context, parent);
}

/** Returns whether the path is the service's program, or a folder or link on the way to it. */
export function leadsToProgram({ program }: Context, path: string): boolean {
  return program.some((one) => isBelow(one, path));
}

/** Returns the subject of a change in the content of a file or link. */
export function classifyPath(context: Context, path: string): ChangeSubject {
  if (isSecretFile(context, path)) return 'secret';
  if (isInRelease(context, path) || leadsToProgram(context, path)) return 'release';
  if (isOwnSettings(context, path)) return isSystemdFile(path) ? 'unit' : 'settings';
  if (nameFiles.includes(path)) return 'names';
  return path.includes('/systemd/system') ? 'other-unit' : 'other-file';
}
