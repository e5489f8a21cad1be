// Turns the output of network.sh into lines that stay the same until somebody changes a setting. Pure.
import type { Objects } from './files.ts';

const counters =
  /^\d+: |@\S+(?=:)| qdisc .*|\\.*| linkdown| refcnt \d+| direct_packets_stat \d+| expires \w+|,?LOWER_UP|NO-CARRIER,?|(?<=^qdisc \w+) 8\w{3}:/g;
const automatic = /table local|^fe80::|^qdisc noqueue/;

export function parseNetwork(output: string): Objects {
  const parts = output.split(/^== /m).slice(1);
  return Object.fromEntries(
    parts.map((part) => {
      const [name = '', ...lines] = part.trimEnd().split('\n');
      if (name === 'firewall') return [name, parseRules(lines)];
      const own = lines.filter((line) => !automatic.test(line));
      return [
        name,
        own.map((line) => line.replaceAll(counters, '').replaceAll(/\s+/g, ' ').trim()).sort(),
      ];
    }),
  );
}

/** Each rule with its table and chain. Their order counts only within a chain. */
function parseRules(lines: readonly string[]): readonly string[] {
  const rules: { place: string; text: string }[] = [];
  let [table, chain] = ['', ''];
  for (const line of lines) {
    const [, depth, name = ''] = /^(\t?)\w+ (.+) \{$/.exec(line) ?? [];
    const text = line.trim().replaceAll(/ expires \w+/g, '');
    if (depth === '') [table, chain] = [name, ''];
    else if (depth !== undefined) chain = name;
    // iptables creates such chains when it first needs them, and they decide nothing.
    else if (!/^(?:\}|#.*|type .* policy accept;)?$/.test(text))
      rules.push({ place: `${table} ${chain}`, text });
  }
  return rules
    .sort((a, b) => a.place.localeCompare(b.place))
    .map(({ place, text }) => `${place}: ${text}`);
}

/** The ports of /proc/net/tcp and tcp6 on which a program listens. */
export function listListeners(table: string): readonly number[] {
  const found = [...table.matchAll(/^ *\d+: \w+:(\w{4}) \S+ 0A /gm)];
  return [...new Set(found.map(([, port = '']) => Number.parseInt(port, 16)))];
}
