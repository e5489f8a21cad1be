// Which route the packets to one address take, from `ip route get` and `ip route show table all match`. Pure.

export type Route = {
  /** The words after `ip route add`. */
  readonly text: string;
  readonly table: string;
  /** It is for this address alone. */
  readonly isSingle: boolean;
  /** The best other route of the main table by the node's interface, such as `via 10.0.0.1 dev eth0`. */
  readonly alternative: string | null;
};

const discarding = /^(?:blackhole|unreachable|prohibit) /;

/** `device`: the interface with the node's address. */
export function findRoute(
  [answer = '', ...lines]: readonly string[],
  device: string | undefined,
): Route | undefined {
  const readTable = (line: string) => / table (\S+)/.exec(line)?.[1] ?? 'main';
  const routes = lines
    .filter((line) => /^\S/.test(line))
    .map((line) => {
      const text = line.replaceAll(/ (?:linkdown|dead|expires \S+)/g, '').trim();
      const [to = ''] = text.replace(discarding, '').split(' ');
      const bits = to === 'default' ? 0 : Number(to.split('/')[1] ?? 128);
      return { text, bits, table: readTable(line) };
    })
    .sort((a, b) => b.bits - a.bits);
  const findBest = (name: string) => routes.find(({ table }) => table === name);
  // A refusal does not say which table it comes from.
  const taken = answer.startsWith('RTNETLINK')
    ? ['main', ...routes.map(({ table }) => table)]
        .map(findBest)
        .find((one) => discarding.test(one?.text ?? ''))
    : findBest(readTable(answer));
  if (taken === undefined) return undefined;
  const ways = routes
    .filter((one) => one !== taken && one.table === 'main')
    .map(({ text }) => readWay(text));
  const alternative = ways.find((way) => way?.endsWith(`dev ${device}`)) ?? null;
  return { text: taken.text, table: taken.table, isSingle: taken.bits === 128, alternative };
}

export function readWay(route: string): string | undefined {
  return /(?:via \S+ )?dev \S+/.exec(route)?.[0];
}
