// The disk of a machine is an overlay, and so is a layer while it is built. Not every folder can hold one.
import { existsSync, statfsSync } from 'node:fs';
import { dirname } from 'node:path';

const overlayType = 0x794c7630;

/** The folder need not exist yet. */
export function isOnOverlay(folder: string): boolean {
  return existsSync(folder)
    ? statfsSync(folder).type === overlayType
    : isOnOverlay(dirname(folder));
}

/** `variable`: what the user can set to move the folder. */
export function describeUnfitFolder(
  folder: string,
  variable: string,
  why = "it is on an overlay, like a container's own files",
): string {
  return `\`${folder}\` cannot hold their disks (${why}): mount a volume there, or set ${variable} to a folder on a local disk`;
}
