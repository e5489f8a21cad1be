// The arguments that `runbook-doctor` and `runbook-changes` take.
import { isIPv6 } from 'node:net';
import { InvalidArgumentError } from 'commander';

export function parseName(word: string): string {
  if (/^\w[\w.@-]*$/.test(word)) return word;
  throw new InvalidArgumentError('Expected letters, digits, and any of . @ _ -');
}

export function addHosts(text: string, earlier: readonly string[] = []): readonly string[] {
  const names = text.trim().split(/[\s,]+/);
  return [
    ...new Set([...earlier, ...names.map((name) => (isIPv6(name) ? name : parseName(name)))]),
  ];
}

/** systemd writes other characters in the name of a unit as escapes, as in `systemd-fsck@dev-disk-by\x2dlabel-data`. */
export function parseUnit(word: string): string {
  parseName(word.replace(/(?<=.)(?:\\x[0-9a-f]{2}|:)/g, '_'));
  return word;
}
