// From the output of shell/storage.sh to the facts of a data folder, its volume and a certificate. The functions are pure.
import { X509Certificate } from 'node:crypto';
import { largestOf, readRoom } from '../model/disk-usage.ts';
import { linesOf, type Sections } from '../shell/sections.ts';
import type { Certificate, DeniedPath, PathUsage, Volume } from './facts.ts';

export function readDenied(sections: Sections, suffix = ''): readonly DeniedPath[] {
  return linesOf(sections, `access${suffix}`).flatMap((line) => {
    const [, owner, mode = '', path = ''] = /^(\S+) (\d+) (\/.*)$/.exec(line) ?? [];
    return owner === undefined ? [] : [{ path, owner, mode }];
  });
}

export function readVolume(sections: Sections, suffix = ''): Volume | null {
  const readOwn = (name: string) => linesOf(sections, `${name}${suffix}`);
  const [path = '', mountPoint = '', figures = ''] = readOwn('volume');
  if (!/^\d+( \d+){4,5}$/.test(figures)) return null;
  const mounted = listMountsAbove(path, linesOf(sections, 'mounts'));
  const unmounted = listMountsAbove(path, linesOf(sections, 'fstab')).find(
    ({ target }) => mounted.length > 0 && !mounted.some((mount) => mount.target === target),
  );
  return {
    mountPoint,
    readOnly: mounted.at(-1)?.options.includes('ro') ?? false,
    unmounted: unmounted?.target ?? null,
    ...readRoom(figures),
    largest: largestOf(readUsage(readOwn('largest'), 1_024)),
    mostFiles: readUsage(readOwn('files'), 1),
    held: readOwn('held').flatMap((line) => {
      const [bytes, file = '', process] = line.split('\t');
      if (process === undefined || !(Number(bytes) > 0)) return [];
      return [{ amount: Number(bytes), path: file.replace(/ \(deleted\)$/, ''), process }];
    }),
  };
}

/** Returns the outermost first. */
function listMountsAbove(path: string, lines: readonly string[]) {
  return lines
    .map((line) => {
      const [target = '', options = ''] = line.split(' ');
      return { target: target.replaceAll('\\x20', ' '), options: options.split(',') };
    })
    .filter(({ target }) => `${path}/`.startsWith(target.replace(/\/?$/, '/')))
    .sort((a, b) => a.target.length - b.target.length);
}

function readUsage(lines: readonly string[], unit: number): readonly PathUsage[] {
  return lines.flatMap((line) => {
    const [, amount, path] = /^(\d+)\t(.+)$/.exec(line) ?? [];
    return path === undefined ? [] : [{ path, amount: Number(amount) * unit }];
  });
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
