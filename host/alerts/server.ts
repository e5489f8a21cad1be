// The address of a team's Prometheus and its login, from the environment. No message repeats either: they may have secrets.
import { readFileSync } from 'node:fs';
import { unescape as unescapeUrl } from 'node:querystring';
import { ChangesError } from '../model/error.ts';

export type Server = {
  /** It has no login, and no slash at its end. */
  readonly base: string;
  readonly headers: Readonly<Record<string, string>>;
};

/** Matches a header, such as `X-Scope-OrgID: shop`. */
const headerLine = /^([\w-]+):\s*([ -~]*)$/;

export function readServer(address: string, headersFile: string | undefined): Server {
  if (!/^https?:\/\//.test(address) || !URL.canParse(address))
    throw new ChangesError(
      'usage',
      'Unexpected PROMETHEUS_URL, expected an address such as `http://prometheus:9090`',
    );
  const url = new URL(address);
  return {
    base: `${url.origin}${url.pathname.replace(/\/+$/, '')}`,
    headers: { ...writeLogin(url), ...(headersFile ? readHeaders(headersFile) : {}) },
  };
}

function writeLogin({ username, password }: URL): Record<string, string> {
  if (username === '') return {};
  const login = `${unescapeUrl(username)}:${unescapeUrl(password)}`;
  return { authorization: `Basic ${Buffer.from(login).toString('base64')}` };
}

/** The file has one header on each line, as for `curl --header @FILE`. */
function readHeaders(path: string): Record<string, string> {
  const headers: Record<string, string> = {};
  for (const [index, line] of readText(path).split('\n').entries()) {
    if (line.trim() === '') continue;
    const [, name, value = ''] = headerLine.exec(line.trim()) ?? [];
    if (name === undefined)
      throw new ChangesError(
        'usage',
        `Unexpected line ${index + 1} in PROMETHEUS_HEADERS_FILE, expected a header such as \`X-Scope-OrgID: shop\``,
      );
    headers[name.toLowerCase()] = value;
  }
  return headers;
}

function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw new ChangesError('usage', `Cannot read the file in PROMETHEUS_HEADERS_FILE (${code})`);
  }
}
