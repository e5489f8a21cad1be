// Changes in how the host resolves names.
import { type Change, formatDiff, mentions, planWrite, subtract, ties } from '../model/change.ts';
import { type FileEntry, listFacts } from '../model/snapshot.ts';
import { type Context, listAddresses, listCodeLines, splitWords } from './context.ts';
import { reasons } from './guards.ts';
import { listEdits, parseStatements, revertEdits, selectMeaningful } from './statements.ts';

const lookupError = /ENOTFOUND|EAI_|resolv|no such host|getaddrinfo/i;

const parseHosts = (text?: string) => listCodeLines(text).map(splitWords);
const resolveName = (text: string | undefined, name: string): readonly string[] => [
  ...new Set(
    parseHosts(text).flatMap(([address = '', ...names]) => (names.includes(name) ? address : [])),
  ),
];

/** Name by name: another name on the same line may be a colleague's. */
function restoreNames(old: string, present: string, names: readonly string[]): string {
  const kept = present
    .split(/(?<=\n)/)
    .map((line) => {
      const [address = '', ...all] = splitWords(line);
      const wrong = all.filter(
        (name) => names.includes(name) && !resolveName(old, name).includes(address),
      );
      if (wrong.length === 0) return line;
      return wrong.length === all.length
        ? ''
        : line.replace(/[ \t]+(\S+)/g, (whole, name) => (wrong.includes(name) ? '' : whole));
    })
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

export function compareHostsFile(
  context: Context,
  path: string,
  old: FileEntry,
): readonly Change[] {
  const file = context.now.files.get(path);
  const [from, to] = [old.text ?? '', file?.text ?? ''];
  const all = new Set(parseHosts(`${from}\n${to}`).flatMap((words) => words.slice(1)));
  const changed = [...all].filter(
    (name) => resolveName(from, name).join() !== resolveName(to, name).join(),
  );
  const isRight = (name: string) =>
    context.surveys.some(({ host, now }) => {
      const [own, addresses] = [listAddresses(now), resolveName(to, name)];
      return (
        host === name &&
        addresses.length > 0 &&
        subtract(addresses, own).length === 0 &&
        !resolveName(from, name).some((one) => own.includes(one))
      );
    });
  const known = [...context.hosts, ...listFacts(context.now, 'hostname')];
  const used = changed.filter(
    (name) =>
      (known.includes(name) ||
        (context.settings.includes(`${name}:`) && mentions(context.settings, name))) &&
      !isRight(name),
  );
  const others = subtract(changed, used);
  const describe = (names: readonly string[]) => {
    const show = (text: string) =>
      names.flatMap((name) => resolveName(text, name).map((address) => `${address} ${name}`));
    return {
      object: path,
      keys: names,
      diff: formatDiff(subtract(show(from), show(to)), subtract(show(to), show(from))),
    };
  };
  const changes: readonly Change[] = [
    {
      ...describe(used),
      what: 'names of the service and its peers',
      identity: [],
      tie: ties.likely,
      why: 'the service looks these names up',
      clues: [lookupError],
      remedy: {
        steps: [planWrite(path, file, old, to === '' ? from : restoreNames(from, to, used))],
        needsRestart: true,
      },
    },
    {
      ...describe(others),
      what: 'other names',
      tie: ties.none,
      remedy: { reason: reasons.foreign },
    },
  ];
  return changes.filter(({ diff }) => diff.length > 0);
}

/** resolv.conf, and the line for hosts in nsswitch.conf. Empty if something else has changed. */
export function compareResolver(context: Context, path: string, old: FileEntry): readonly Change[] {
  const file = context.now.files.get(path);
  const edits = listEdits(
    parseStatements(old.text ?? '', true),
    parseStatements(file?.text ?? '', true),
  );
  const chosen = selectMeaningful(edits).filter(({ name }) =>
    /^(?:hosts|nameserver|search|domain)$/.test(name),
  );
  const text = file ? revertEdits(edits, chosen) : old.text;
  if (chosen.length === 0 || text === undefined) return [];
  const show = (side: string) =>
    chosen.filter(({ edit }) => edit === side).map(({ name, value }) => `${name} ${value}`);
  const skipsFiles = show('added').some((line) => /^hosts (?!files)/.test(line));
  const isLoss =
    subtract(show('removed').flatMap(splitWords), show('added').flatMap(splitWords)).length > 0;
  return [
    {
      object: path,
      what: 'name resolution',
      diff: formatDiff(show('removed'), show('added')),
      tie: skipsFiles ? ties.applied : isLoss ? ties.possible : ties.remote,
      clues: skipsFiles || isLoss ? [lookupError] : [],
      remedy: { steps: [planWrite(path, file, old, text)], needsRestart: true },
    },
  ];
}
