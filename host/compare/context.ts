// Two states of a host, and what they tell about the service: its paths, ports and peers.
import { BlockList, isIP } from 'node:net';
import { mentions, subtract } from '../model/change.ts';
import { listErrors } from '../model/logs.ts';
import { listFacts, type Snapshot, type Survey } from '../model/snapshot.ts';

export type Subject = {
  readonly unit: string;
  readonly hosts: readonly string[];
  /** Further names of settings that decide what happens to data. */
  readonly dataSettings?: RegExp;
};

export type Context = Subject & {
  readonly before: Snapshot;
  readonly now: Snapshot;
  readonly surveys: readonly Survey[];
  readonly error: string;
  /** The text of all its settings, then and now. */
  readonly settings: string;
  readonly ports: readonly string[];
  /** Addresses of peers and clients. */
  readonly peers: readonly string[];
} & Readonly<Record<'config' | 'program' | 'data' | 'used', readonly string[]>>;

export const isBelow = (path: string, folder: string): boolean =>
  folder === '/' || `${path}/`.startsWith(`${folder}/`);

export function listCodeLines(text = ''): readonly string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => !/^(?:[#;]|\/\/|$)/.test(line));
}

export const splitWords = (line: string): readonly string[] =>
  line.replace(/#.*/s, '').match(/\S+/g) ?? [];

export function listAddresses(snapshot: Snapshot): readonly string[] {
  return listFacts(snapshot, 'address').map((line) => line.replace(/[/ ].*/, ''));
}

export function findNetworks(text: string): readonly string[] {
  return (text.match(/[\da-f:.]{3,}(?:\/\d+)?/g) ?? []).filter((word) =>
    isIP(word.replace(/\/.*/, '')),
  );
}

export function containsAddress(network: string, address: string): boolean {
  const [base = '', bits] = network.split('/');
  const family = isIP(base);
  if (family === 0 || family !== isIP(address)) return false;
  const [type, most] = family === 4 ? (['ipv4', 32] as const) : (['ipv6', 128] as const);
  const list = new BlockList();
  list.addSubnet(base, Math.min(Number(bits ?? most), most), type);
  return list.check(address, type);
}

export function coversPeer({ peers }: Context, text: string): boolean {
  return findNetworks(text).some((network) => peers.some((peer) => containsAddress(network, peer)));
}

export function coversPort({ ports }: Context, text: string): boolean {
  return [...text.matchAll(/(?<![\w.])(\d+)(?:[-:](\d+))?(?![\w.])/g)].some(([, from, to = from]) =>
    ports.some((port) => Number(from) <= Number(port) && Number(port) <= Number(to)),
  );
}

export function diffFacts(
  { before, now }: Context,
  kind: string,
): Readonly<Record<'removed' | 'added', readonly string[]>> {
  const [old, present] = [listFacts(before, kind), listFacts(now, kind)];
  return { removed: subtract(old, present), added: subtract(present, old) };
}

/** Facts that both states have, with another value. */
export function pairFacts(
  context: Context,
  kind: string,
  separator: string,
): readonly (readonly [name: string, from: string, to: string])[] {
  const { removed, added } = diffFacts(context, kind);
  return added.flatMap((line) => {
    const [name = ''] = line.split(separator);
    const old = removed.find((one) => one.startsWith(name + separator));
    return old === undefined
      ? []
      : [[name, old.slice(name.length + 1), line.slice(name.length + 1)] as const];
  });
}

export function createContext(
  subject: Subject,
  before: Snapshot,
  now: Snapshot,
  surveys: readonly Survey[],
): Context {
  const listBoth = (kind: string) => [
    ...new Set([...listFacts(before, kind), ...listFacts(now, kind)]),
  ];
  const [config, program, data] = [listBoth('config'), listBoth('program'), listBoth('data')];
  const settings = config
    .flatMap((path) => [before, now].flatMap(({ files }) => listCodeLines(files.get(path)?.text)))
    .join('\n');
  const named = listCodeLines(before.files.get('/etc/hosts')?.text)
    .map(splitWords)
    .filter((words) =>
      words.some((name) => subject.hosts.includes(name) || mentions(settings, name)),
    )
    .map(([address = '']) => address);
  const peers = [
    ...named,
    ...listBoth('peer'),
    ...(settings.match(/\d+(?:\.\d+){3}(?=:\d)/g) ?? []),
  ];
  return {
    ...subject,
    ...{ before, now, surveys, config, program, data, settings },
    used: [...config, ...program, ...data, ...listBoth('uses')],
    // The names of a JSON line's fields are no part of its message.
    error: listErrors(now)
      .map(({ text }) => text.replace(/"level":"\w+"|"\w+":/g, ''))
      .join('\n'),
    ports: listBoth('port').flatMap((line) => /:(\d+) /.exec(line)?.[1] ?? []),
    peers: subtract([...new Set(peers)], listAddresses(before)).filter(
      (one) => isIP(one) && !/^(?:127\.|0\.|::1$)/.test(one),
    ),
  };
}
