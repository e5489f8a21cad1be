// Links between two hosts, and the end at which a broken one is to be fixed.
import type { Link } from './facts.ts';
import type { HostView } from './view.ts';

export type Pair<Host = HostView> = { readonly from: Host; readonly to: Host; readonly link: Link };

export function listPairs<Host extends HostView>(hosts: readonly Host[]): readonly Pair<Host>[] {
  return hosts.flatMap((from) =>
    (from.network?.links ?? []).flatMap((link) => {
      const to = hosts.find(({ id }) => id === link.to);
      return to === undefined || to === from ? [] : [{ from, to, link }];
    }),
  );
}

/** Returns the ids of the hosts at the far ends. */
export function listOtherEnds(host: HostView, pairs: readonly Pair[]): readonly string[] {
  return [...new Set(pairs.map(({ from, to }) => (from === host ? to : from).id))];
}

/**
 * Assigns every link to one of its ends, with as few hosts as can be: suspects first, then the host with the most broken
 * links, then the receiver.
 */
export function assignBlame<Host>(
  pairs: readonly Pair<Host>[],
  isSuspect: (host: Host) => boolean = () => false,
): ReadonlyMap<Host, readonly Pair<Host>[]> {
  const blamed = new Map<Host, readonly Pair<Host>[]>();
  let open = pairs;
  for (;;) {
    const [worst] = [...new Set(open.flatMap(({ from, to }) => [to, from]))]
      .map((host) => ({
        host,
        suspect: Number(isSuspect(host)),
        own: open.filter(({ from, to }) => from === host || to === host),
        received: open.filter(({ to }) => to === host).length,
      }))
      .sort(
        (a, b) => b.suspect - a.suspect || b.own.length - a.own.length || b.received - a.received,
      );
    if (worst === undefined) return blamed;
    blamed.set(worst.host, worst.own);
    open = open.filter((pair) => !worst.own.includes(pair));
  }
}
