// Reads the lines of `ip route`, and finds the route that the packets to one address take. The functions are pure.

/** One line of `ip route show`. */
export type RouteLine = {
  readonly line: string;
  /** The words after `ip route add`. */
  readonly text: string;
  /** A network, an address, or `default`. */
  readonly destination: string;
  /** The length of the prefix. A single address of either family has 128, so that it is the most specific. */
  readonly bits: number;
  readonly table: string;
  readonly metric: number;
  readonly device: string | undefined;
  /** It refuses or swallows packets. */
  readonly discards: boolean;
};

export type Route = {
  /** The words after `ip route add`. */
  readonly text: string;
  readonly table: string;
  /** It is for this address alone. */
  readonly isSingle: boolean;
  /** The best other route of the main table by the node's interface, such as `via 10.0.0.1 dev eth0`. */
  readonly alternative: string | null;
};

const singleBits = 128;
// blackhole 10.0.0.0/8, or: default via 10.0.0.1 dev eth0
const routeStart =
  /^(?:(?:blackhole|unreachable|prohibit|throw|local|broadcast|multicast|anycast|unicast) )?(\S*)/;
// The words of `ip route show` that `ip route add` does not accept
const passingState = / (?:linkdown|dead|expires \S+)/g;

/** Returns the word after a keyword in a line of `ip` or `tc`. The keyword may be a pattern. */
export function readOption(line: string, keyword: string): string | undefined {
  return new RegExp(`(?:^| )(?:${keyword}) (\\S+)`).exec(line)?.[1];
}

/** Returns the table of a route or of a routing rule. */
export function readTable(line: string): string {
  return readOption(line, 'table|lookup') ?? 'main';
}

/** Returns the word by which a route or a routing rule discards packets. */
export function readBarrier(line: string): string | undefined {
  return /\b(?:blackhole|unreachable|prohibit)\b/.exec(line)?.[0];
}

/** Returns the gateway and the device of a route, such as `via 10.0.0.1 dev eth0`. */
export function readWay(route: string): string | undefined {
  return /(?:via \S+ )?dev \S+/.exec(route)?.[0];
}

function parseRoute(line: string): RouteLine {
  const text = line.replaceAll(passingState, '').trim();
  const destination = routeStart.exec(text)?.[1] ?? '';
  return {
    line,
    text,
    destination,
    bits: destination === 'default' ? 0 : Number(destination.split('/')[1] ?? singleBits),
    table: readTable(text),
    metric: Number(readOption(text, 'metric') ?? 0),
    device: readOption(text, 'dev'),
    discards: readBarrier(text) !== undefined,
  };
}

/** Returns the routes in the order in which the kernel prefers them. Indented lines continue a route, and are left out. */
export function parseRoutes(lines: readonly string[]): readonly RouteLine[] {
  return lines
    .filter((line) => /^\S/.test(line))
    .map(parseRoute)
    .sort((left, right) => right.bits - left.bits || left.metric - right.metric);
}

/**
 * Takes the answer of `ip route get`, followed by the lines of `ip route show table all match`.
 * `device` is the interface with the node's address.
 */
export function findRoute(
  [answer = '', ...lines]: readonly string[],
  device: string | undefined,
): Route | undefined {
  const routes = parseRoutes(lines);
  const findBest = (name: string) => routes.find(({ table }) => table === name);
  // A refusal does not say which table it comes from.
  const taken = answer.startsWith('RTNETLINK')
    ? ['main', ...routes.map(({ table }) => table)].map(findBest).find((one) => one?.discards)
    : findBest(readTable(answer));
  if (taken === undefined) return undefined;
  const other = routes.find(
    (one) => one !== taken && one.table === 'main' && device !== undefined && one.device === device,
  );
  return {
    text: taken.text,
    table: taken.table,
    isSingle: taken.bits === singleBits,
    alternative: readWay(other?.text ?? '') ?? null,
  };
}
