// Reads the address of a chat's webhook, and works out how to reach it.
import { getProxyForUrl } from 'proxy-from-env';
import { UserError } from '../../errors.ts';
import { readInput } from '../read-input.ts';
import { adaptAddress, type Format, guessFormat } from './chats.ts';
import type { Webhook } from './post.ts';

/** `given` is a URL, or a file that has one. `option` names it in errors. */
export function openWebhook(
  given: string,
  stated: Format | undefined,
  option: string,
  cwd: string,
): Webhook & { readonly format: Format } {
  const url = readWebhook(given, option, cwd);
  const format = stated ?? guessFormat(url);
  return { url: adaptAddress(url, format), proxy: readProxy(url), format };
}

/** The argument may be a mistyped secret, so errors do not repeat it. */
export function readSecret(file: string, option: string, cwd: string): string {
  try {
    return readInput(file, cwd).toString().trim();
  } catch (error) {
    throw new UserError(
      `The file of \`${option}\` could not be read (${(error as NodeJS.ErrnoException).code})`,
      'check its path, and that this user may read it',
    );
  }
}

function readWebhook(given: string, option: string, cwd: string): URL {
  const text = given.includes('://') ? given : readSecret(given, option, cwd);
  if (/^https?:\/\/\S+$/i.test(text) && URL.canParse(text)) return new URL(text);
  throw new UserError(
    `Unexpected \`${option}\`, expected one http or https URL, or a UTF-8 file with nothing else in it`,
  );
}

/** From `HTTPS_PROXY`, `HTTP_PROXY`, `ALL_PROXY` and `NO_PROXY`, in either case. It may hold a password, so errors do not repeat it. */
function readProxy(webhook: URL): URL | undefined {
  const text = getProxyForUrl(webhook.href);
  if (text === '') return undefined;
  // The library gives an address without a scheme that of the webhook, but such a proxy speaks plain HTTP.
  const isBare = Object.entries(process.env).some(
    ([name, value]) => /_proxy$/i.test(name) && `${webhook.protocol}//${value}` === text,
  );
  const proxy = URL.parse(isBare ? text.replace(/^https:/, 'http:') : text);
  if (proxy !== null && /^https?:$/.test(proxy.protocol)) return proxy;
  throw new UserError(
    'Unexpected proxy for the webhook, expected an http or https URL',
    'correct `HTTPS_PROXY`, or list the host of the webhook in `NO_PROXY`',
  );
}
