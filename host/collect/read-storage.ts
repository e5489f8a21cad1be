// Reads a host's answers about a data folder, its volume and a certificate, as shell/probes.sh prints them. The functions are pure.
import { X509Certificate } from 'node:crypto';
import type { Certificate, DeniedPath, PathUsage, Volume } from '../findings/facts.ts';
import { largestOf, readRoom } from '../model/disk-usage.ts';
import { linesOf, type Sections } from '../model/sections.ts';
import { type Fillers, type Mount, readFillers, type Storage } from '../model/storage.ts';

export function readDenied(sections: Sections, suffix = ''): readonly DeniedPath[] {
  return linesOf(sections, `access${suffix}`).flatMap((line) => {
    const [, owner, mode = '', path = ''] = /^(\S+) (\d+) (\/.*)$/.exec(line) ?? [];
    return owner === undefined ? [] : [{ path, owner, mode }];
  });
}

/** `suffix` tells the sections of several folders apart. */
export function readVolume(storage: Storage, sections: Sections, suffix = ''): Volume | null {
  const [path = '', mountPoint = '', figures = '', ...own] = linesOf(sections, `volume${suffix}`);
  if (!/^\d+( \d+){4,5}$/.test(figures)) return null;
  const { mounts, fstab } = storage;
  const mounted = listMountsAbove(path, mounts);
  const unmounted = listMountsAbove(path, fstab).find(
    ({ target }) => mounted.length > 0 && !mounted.some((mount) => mount.target === target),
  );
  const isHere = (place: { readonly path: string }) =>
    (listMountsAbove(place.path, mounts).at(-1)?.target ?? mountPoint) === mountPoint;
  return {
    mountPoint,
    readOnly: mounted.at(-1)?.isReadOnly ?? false,
    unmounted: unmounted?.target ?? null,
    ...readRoom(figures),
    ...listFillers([storage, readFillers(own)], isHere),
  };
}

/** A smaller place is not what has filled a volume. */
const notableBytes = 512 * 1_024;

function listFillers(
  found: readonly Fillers[],
  isHere: (place: { readonly path: string }) => boolean,
): Pick<Volume, 'largest' | 'mostFiles' | 'held'> {
  const folders = found.flatMap((one) => one.folders);
  const largeFiles = found.flatMap((one) => one.largeFiles);
  const heldFiles = found.flatMap((one) => one.heldFiles);
  const sortHere = <Place extends PathUsage>(places: readonly Place[]) =>
    places.filter(isHere).toSorted((left, right) => right.amount - left.amount);
  const sizes = [...folders, ...largeFiles]
    .filter(({ bytes }) => bytes >= notableBytes)
    .map(({ path, bytes }) => ({ path, amount: bytes }));
  const held = heldFiles
    .filter(({ bytes }) => bytes > 0)
    .map(({ path, bytes, program, pid }) => ({
      amount: bytes,
      path,
      process: `${program}, process ${pid}`,
    }));
  return {
    largest: largestOf(sortHere(sizes)),
    mostFiles: largestOf(sortHere(folders.map(({ path, files }) => ({ path, amount: files })))),
    held: sortHere(held).slice(0, 3),
  };
}

/** Returns the outermost first. */
function listMountsAbove(path: string, mounts: readonly Mount[]): readonly Mount[] {
  return mounts
    .filter(({ target }) => `${path}/`.startsWith(target.replace(/\/?$/, '/')))
    .toSorted((a, b) => a.target.length - b.target.length);
}

/** Returns when the first revocation list in the text ends, if there is one. Node has no parser for these. */
export function readRevocationEnd(pem: string): number | undefined {
  const [, encoded = ''] = /-BEGIN X509 CRL-+([^-]+)/.exec(pem) ?? [];
  // Its first two times follow each other, each as a tag, a length and `YYMMDDhhmmssZ`.
  const bytes = Buffer.from(encoded, 'base64').toString('latin1');
  const [, digits] = /\d{12}Z..(\d{12})Z/s.exec(bytes) ?? [];
  if (digits === undefined) return undefined;
  return Date.parse(digits.replace(/(..)(..)(..)(..)(..)(..)/, '20$1-$2-$3T$4:$5:$6Z'));
}

/** Returns the first certificate in the text, or null if there is none. */
export function readCertificate(pem: string | Buffer): Certificate | null {
  try {
    const parsed = new X509Certificate(pem);
    return {
      from: Date.parse(parsed.validFrom),
      until: Date.parse(parsed.validTo),
      issuer: parsed.issuer.replaceAll('\n', ', '),
      fingerprint: parsed.fingerprint256,
      pem: parsed.toString(),
    };
  } catch {
    return null;
  }
}
