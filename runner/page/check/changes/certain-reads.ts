// Recognises shell code that is safe to run unattended: it changes nothing, reads no secret, and ends by itself.
// Whatever is not listed here is in doubt, and so is not safe.

import { readCommands, type ShellCommand } from '../shell/commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { readOptions } from '../shell/program.ts';
import type { ShellWord } from '../shell/word.ts';
import { cloudTools, isCloudRead } from './cloud-reads.ts';
import { mayExposeOrBlock } from './exposures.ts';
import { writesFile } from './only-reads.ts';
import { isPlainQuery } from './plain-query.ts';

type Words = readonly ShellWord[];

/** Names of things that hold credentials. One mention anywhere in the code is enough for doubt. */
const secretName =
  /secret|passw|shadow|token|credential|private|kubeconfig|environ|\.(?:key|pem|env|kube|ssh)\b|\bid_\w+/i;
/** The folders of the files that describe the system. */
const harmlessPath = /^\/(?:proc|sys|var\/log)\/[\w./*-]+$/;

/** No argument makes one of them write, print a file's content, or go on for ever. */
const lookers = ['df', 'du', 'id', 'ls', 'lsblk', 'lscpu', 'nproc', 'stat', 'uname', 'uptime'];

/** For each program, what its arguments must be. They are joined by spaces. */
const fixedForms: Readonly<Record<string, RegExp>> = {
  chronyc: /^(?:-n )?(?:tracking|sources|sourcestats)(?: -v)?$/,
  date: /^(?:-u)?$/,
  dmesg: /^(?:-T)?$/,
  etcdctl: /^(?:version|endpoint (?:health|status)|member list|alarm list)(?: --cluster| -w \w+)*$/,
  findmnt: /^(?:(?:-T )?\/\S*)?$/,
  free: /^(?:-[hmg])?$/,
  hostname: /^$/,
  ip: /^(?:-(?:[46s]|br|brief) )*(?:a|addr|address|r|route|link|neigh)(?: show(?: \S+)*)?$/,
  ss: /^(?:-[tulnpasx]+ ?)*$/,
  systemctl:
    /^(?:--failed|(?:status|is-active|is-enabled|is-failed|list-units|list-timers)(?: (?:[^-\s]\S*|--no-pager|--failed|-l))*)$/,
  timedatectl: /^(?:status|timesync-status)?$/,
};

/** For each filter: its short options that take a value, and how many operands it has before its files. */
const filters: Readonly<Record<string, { readonly letters: string; readonly own: number }>> = {
  cat: { letters: '', own: 0 },
  cut: { letters: 'cdf', own: 0 },
  grep: { letters: 'ABCm', own: 1 },
  head: { letters: 'cn', own: 0 },
  sort: { letters: 'kt', own: 0 },
  tail: { letters: 'cn', own: 0 },
  wc: { letters: '', own: 0 },
};

export function certainlyOnlyReads(code: string): boolean {
  return onlyShows(code) && !readCommands(code).some(mayExposeOrBlock);
}

/** Whether the code only prints something for a person to read, which may include what nobody else should see. */
export function onlyShows(code: string): boolean {
  const commands = readCommands(code);
  // A loop or a background job may never end.
  const mayNotEnd = /(?<![\w-])(?:while|until|for)\b|(?<![&>|])&(?![&>])/.test(code);
  return commands.length > 0 && !mayNotEnd && !secretName.test(code) && commands.every(isSafe);
}

function isSafe({ words, assignments, redirections, isPipedFrom }: ShellCommand): boolean {
  if (redirections.some((each) => writesFile(each) || each.operator === '<')) return false;
  // A variable such as `PATH` or `LD_PRELOAD` decides what a later command really is.
  if (assignments.some(({ text }) => /^(?:PATH|LD_|BASH_|ENV=|IFS=|\w*PAGER=)/.test(text)))
    return false;
  const [program, ...args] = words[0]?.text === 'sudo' ? words.slice(1) : words;
  if (program === undefined) return words.length === 0;
  if (assignments.length > 0) return false;
  const name = program.text;
  const line = args.map(({ text }) => text).join(' ');
  if (lookers.includes(name)) return true;
  if (Object.hasOwn(fixedForms, name)) return fixedForms[name]?.test(line) === true;
  if (Object.hasOwn(filters, name)) return isSafeFilter(name, args, isPipedFrom);
  if (name === 'kubectl' || name === 'oc') return isSafeKubectl(args);
  if (cloudTools.has(name)) return isCloudRead(name, args);
  if (name === 'psql') return isSafePsql(args);
  if (name === 'journalctl') return isSafeJournal(args);
  // A filter of jq can also read the environment and other files.
  return (
    name === 'jq' &&
    isPipedFrom &&
    /^(?:-[rc] )*\.[\w.[\]|, ]*$/.test(line) &&
    !/env|input/.test(line)
  );
}

function isSafeFilter(name: string, args: Words, isPipedFrom: boolean): boolean {
  const { letters = '', own = 0 } = filters[name] ?? {};
  // Among others, these follow a file, search a folder, or write the result somewhere.
  const unsafe = name === 'cut' ? /^--/ : name === 'sort' ? /^-(?:-|\w*o)/ : /^-(?:-|\w*[fFrRde])/;
  if (args.some(({ text }) => unsafe.test(text))) return false;
  const files = readOptions(args, letters).operands.slice(own);
  if (files.length === 0) return isPipedFrom;
  return files.every(({ text }) => harmlessPath.test(text) && !text.includes('..'));
}

/** The options that only choose what to show, and how. */
const kubectlOptions =
  /^(?:-[cnlo].*|-[Ap]|--(?:all-containers|all-namespaces|container|containers|context|field-selector|for|ignore-not-found|namespace|no-headers|output|previous|selector|show-labels|since|sort-by|tail|timestamps|types)(?:=.*)?)$/;

function isSafeKubectl(args: Words): boolean {
  const texts = args.map(({ text }) => text);
  if (texts.some((text) => text.startsWith('-') && !kubectlOptions.test(text))) return false;
  // The formats that end like this print a local file.
  if (texts.some((text) => /-file\b/.test(text))) return false;
  const [verb, subject] = optionsOf({ name: 'kubectl', args }).operands.map(({ text }) => text);
  if (verb === 'get' || verb === 'describe' || verb === 'top')
    // A variable in the place of the kind could name secrets.
    return subject !== undefined && /^[a-z][\w.,-]*(?:\/|$)/i.test(subject);
  if (verb === 'logs')
    return subject !== undefined || texts.some((text) => /^(?:-l|--selector)/.test(text));
  if (verb === 'rollout') return subject === 'history';
  return ['events', 'version', 'cluster-info'].includes(verb ?? '') && subject === undefined;
}

/** The options that only choose the server and the format. */
const psqlOption = /^(?:-[AqtwxX]*[cdhpU]?|--(?:csv|command|dbname|host|port|username))$/;

/** A variable in the query could hold any statement. */
function isSafePsql(args: Words): boolean {
  const texts = args.map(({ text }) => text);
  const queries = texts.filter((_, at) => /^(?:-\w*c|--command)$/.test(texts[at - 1] ?? ''));
  return (
    texts.every((text) => !text.startsWith('-') || psqlOption.test(text)) &&
    queries.length === 1 &&
    queries.every((query) => !/[$`]/.test(query) && isPlainQuery(query))
  );
}

function isSafeJournal(args: Words): boolean {
  const known =
    /^(?:-[bkrxe]+|-[unpt]|-n\d+|--(?:since|until|unit|priority|lines|no-pager)(?:=.*)?)$/;
  return args.every(({ text }) => !text.startsWith('-') || known.test(text));
}
