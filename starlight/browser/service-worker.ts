// Keeps the runbooks readable while the network is down, which is when they are needed. With a network, the newest text
// is shown.
import { cleanupOutdatedCaches, matchPrecache, precache } from 'workbox-precaching';
import { registerRoute } from 'workbox-routing';

/** Written by the build: every file that an incident needs. */
declare const MANIFEST: { readonly url: string; readonly revision: string }[];

/** Written by the build: the address of the page that stands in for one that is not saved. */
declare const OFFLINE_PAGE: string;

/** A global of service workers. */
declare const clients: { claim(): Promise<void> };

/** Milliseconds after which a network that does not answer counts as down. */
const patienceMs = 3_000;

precache(MANIFEST);
cleanupOutdatedCaches();
// The tab of the first visit needs the copy too, for the files that its search loads later.
addEventListener('activate', () => clients.claim());

registerRoute(
  ({ url }) => url.origin === location.origin,
  async ({ request }) => {
    const answer = fetch(request);
    const prompt = await Promise.race([answer, late()]).catch(() => undefined);
    // A proxy answers with 502, 503 or 504 for a site that is down.
    if (prompt !== undefined && prompt.status < 500) return prompt;
    const copy = await savedCopy(new URL(request.url).pathname);
    if (copy !== undefined || request.mode !== 'navigate') return copy ?? answer;
    return answer.catch(async () => (await savedCopy(OFFLINE_PAGE)) ?? Response.error());
  },
);

/** A page gets the attribute that shows its banner. */
async function savedCopy(path: string): Promise<Response | undefined> {
  // The links of alerts have no slash at their end, and a host may add `.html`.
  const copy =
    (await matchPrecache(path)) ??
    (await matchPrecache(`${path}/`)) ??
    (await matchPrecache(path.replace(/\/?$/, '.html')));
  if (!copy?.headers.get('content-type')?.includes('text/html')) return copy;
  return new Response((await copy.text()).replace('<html', '<html data-saved-copy'), copy);
}

function late(): Promise<undefined> {
  return new Promise((resolve) => setTimeout(resolve, patienceMs, undefined));
}
