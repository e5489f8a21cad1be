// Masks output that must not be committed. Declared secrets are already masked in a report.
import { homedir, hostname, tmpdir } from 'node:os';
import { maskLikelySecrets, secretMarker } from '../mask/secrets.ts';

/** Returns a function that masks credentials, and the folders, name and secrets of this machine. */
export function createPrivacyMask(
  root: string,
  env: Readonly<Record<string, string | undefined>>,
): (text: string) => string {
  const secrets = Object.entries(env).flatMap(([name, value = '']) =>
    /SECRET|TOKEN|PASSW|_KEY$/i.test(name) && value.length >= 8 ? value : [],
  );
  const places = [root, homedir(), tmpdir()].filter((path) => path !== '/' && path !== '/tmp');
  const host = hostname().replace(/\..*/, '');
  const maskHost = (word: string): string =>
    word === host && host !== 'localhost' ? secretMarker : word;
  return (text) => {
    let masked = text;
    for (const part of [...secrets, ...places]) masked = masked.replaceAll(part, secretMarker);
    return maskLikelySecrets(masked.replaceAll(/[\w-]+/g, maskHost));
  };
}
