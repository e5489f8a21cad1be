// Recognizes output that must not be committed. Declared secrets are already masked in a report.
import { homedir, hostname, tmpdir } from 'node:os';
import { maskLikelySecrets } from '../mask/secrets.ts';

/** Returns a test for credentials, and for the folders, name and secrets of this machine. */
export function detectPrivateText(
  root: string,
  env: Readonly<Record<string, string | undefined>>,
): (text: string) => boolean {
  const secrets = Object.entries(env).flatMap(([name, value = '']) =>
    /SECRET|TOKEN|PASSW|_KEY$/i.test(name) && value.length >= 8 ? value : [],
  );
  const places = [root, homedir(), tmpdir()].filter((path) => path !== '/' && path !== '/tmp');
  const host = hostname().replace(/\..*/, '');
  return (text) =>
    [...secrets, ...places].some((part) => text.includes(part)) ||
    (host !== 'localhost' && text.split(/[^\w-]+/).includes(host)) ||
    maskLikelySecrets(text) !== text;
}
