// Changes in how the host resolves names.
import { type Change, formatDiff, mentions, planWrite, subtract, ties } from '../model/change.ts';
import { type FileEntry, listFacts } from '../model/snapshot.ts';
import { type Context, listAddresses, listCodeLines, splitWords } from './context.ts';
import { reasons } from './guards.ts';
import { listEdits, parseStatements, revertEdits, selectMeaningful } from './statements.ts';

// getaddrinfo ENOTFOUND db-b, or: could not resolve host
const lookupError = /ENOTFOUND|EAI_|resolv|no such host|getaddrinfo/i;
const resolverSettings: readonly string[] = ['hosts', 'nameserver', 'search', 'domain'];

const parseHosts = (text: string) => listCodeLines(text).map(splitWords);

/** Returns the addresses that the text of a hosts file gives to a name. */
function resolveName(text: string, name: string): readonly string[] {
  const addresses = parseHosts(text).flatMap(([address = '', ...names]) =>
    names.includes(name) ? address : [],
  );
  return [...new Set(addresses)];
}

/** Returns the line without those of the names that had another address in the old file. */
function dropWrongNames(line: string, old: string, names: readonly string[]): string {
  const [address = '', ...all] = splitWords(line);
  const wrong = all.filter(
    (name) => names.includes(name) && !resolveName(old, name).includes(address),
  );
  if (wrong.length === 0) return line;
  if (wrong.length === all.length) return '';
  return line.replace(/[ \t]+(\S+)/g, (whole, name) => (wrong.includes(name) ? '' : whole));
}

/** Restores name by name, because another name on the same line may be a colleague's. */
function restoreNames(old: string, present: string, names: readonly string[]): string {
  const kept = present
    .split(/(?<=\n)/)
    .map((line) => dropWrongNames(line, old, names))
    .join('');
  const missing = listCodeLines(old).flatMap((line) => {
    const [address = '', ...all] = splitWords(line);
    const lost = all.filter(
      (name) => names.includes(name) && !resolveName(kept, name).includes(address),
    );
    if (lost.length === 0) return [];
    return `${lost.length === all.length ? line : [address, ...lost].join(' ')}\n`;
  });
  return kept.replace(/[^\n]$/, '$&\n') + missing.join('');
}

/** Returns whether the name is that of an examined host which has moved, and the file has followed it. */
function isCorrected({ examined }: Context, name: string, from: string, to: string): boolean {
  const addresses = resolveName(to, name);
  return examined.some(({ host, now }) => {
    const own = listAddresses(now);
    return (
      host === name &&
      addresses.length > 0 &&
      addresses.every((one) => own.includes(one)) &&
      !resolveName(from, name).some((one) => own.includes(one))
    );
  });
}

/** Returns whether the name is that of one of the service's hosts, or stands before a port in its settings. */
function isLookedUp({ hosts, now, settings }: Context, name: string): boolean {
  if (hosts.includes(name) || listFacts(now, 'hostname').includes(name)) return true;
  return settings.includes(`${name}:`) && mentions(settings, name);
}

function diffNames(names: readonly string[], from: string, to: string): readonly string[] {
  const show = (text: string) =>
    names.flatMap((name) => resolveName(text, name).map((address) => `${address} ${name}`));
  return formatDiff(subtract(show(from), show(to)), subtract(show(to), show(from)));
}

export function compareHostsFile(
  context: Context,
  path: string,
  old: FileEntry,
): readonly Change[] {
  const file = context.now.files.get(path);
  const from = old.text ?? '';
  const to = file?.text ?? '';
  const all = new Set(parseHosts(`${from}\n${to}`).flatMap((words) => words.slice(1)));
  const changed = [...all].filter(
    (name) => resolveName(from, name).join() !== resolveName(to, name).join(),
  );
  const used = changed.filter(
    (name) => isLookedUp(context, name) && !isCorrected(context, name, from, to),
  );
  const others = subtract(changed, used);
  const restored = to === '' ? from : restoreNames(from, to, used);
  const changes: readonly Change[] = [
    {
      subject: 'names',
      object: path,
      path,
      what: 'names of the service and its peers',
      keys: used,
      diff: diffNames(used, from, to),
      identity: [],
      tie: ties.likely,
      why: 'the service looks these names up',
      clues: [lookupError],
      remedy: { steps: [planWrite(path, file, old, restored)], needsRestart: true },
    },
    {
      subject: 'names',
      object: path,
      path,
      what: 'other names',
      keys: others,
      diff: diffNames(others, from, to),
      tie: ties.none,
      remedy: { reason: reasons.foreign },
    },
  ];
  return changes.filter(({ diff }) => diff.length > 0);
}

function findResolverTie(removed: readonly string[], added: readonly string[]): number {
  const skipsHostsFile = added.some((line) => /^hosts (?!files)/.test(line));
  if (skipsHostsFile) return ties.applied;
  const isLoss = subtract(removed.flatMap(splitWords), added.flatMap(splitWords)).length > 0;
  return isLoss ? ties.possible : ties.remote;
}

/** Compares resolv.conf, or the line for hosts in nsswitch.conf. Returns nothing if only other lines have changed. */
export function compareResolver(context: Context, path: string, old: FileEntry): readonly Change[] {
  const file = context.now.files.get(path);
  const edits = listEdits(
    parseStatements(old.text ?? '', true),
    parseStatements(file?.text ?? '', true),
  );
  const chosen = selectMeaningful(edits).filter(({ name }) => resolverSettings.includes(name));
  const text = file ? revertEdits(edits, chosen) : old.text;
  if (chosen.length === 0 || text === undefined) return [];
  const show = (side: string) =>
    chosen.filter(({ edit }) => edit === side).map(({ name, value }) => `${name} ${value}`);
  const tie = findResolverTie(show('removed'), show('added'));
  return [
    {
      subject: 'names',
      object: path,
      path,
      what: 'name resolution',
      diff: formatDiff(show('removed'), show('added')),
      tie,
      clues: tie > ties.remote ? [lookupError] : [],
      remedy: { steps: [planWrite(path, file, old, text)], needsRestart: true },
    },
  ];
}
