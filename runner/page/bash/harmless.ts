// Says which commands certainly change nothing outside their shell. The executor and `check` both go by it.
import type { CommandNode } from 'unbash';
import { findExitSource } from './exit-source.ts';
import { listRedirections } from './tree.ts';

/** No option makes one of them write a file or start another program. */
export const readers: ReadonlySet<string> = new Set([
  ...[':', '[', 'basename', 'cat', 'cd', 'cmp', 'cut', 'df', 'diff', 'dirname', 'du', 'echo'],
  ...['false', 'free', 'grep', 'head', 'id', 'jq', 'ls', 'nproc', 'printenv', 'printf', 'ps'],
  ...['pwd', 'seq', 'stat', 'tail', 'test', 'tr', 'true', 'uname', 'uptime', 'wc', 'which'],
  'whoami',
]);

/** These change only the shell itself. The empty name is that of an assignment. */
export const builtins =
  /^(?:|cd|export|local|declare|readonly|set|exit|return|break|continue|sleep|read)$/;

/** These only pass their input on in another form. */
const filters = /^(?:cksum|column|comm|fold|join|md5sum|nl|paste|rev|sha\d+sum|tac)$/;

/** For each further program, what its arguments must be. They are joined by spaces. */
const readingForms = new Map([
  ['awk', /^(?!.*(?:system|[>|]|(?:^| )-[fi]))/s],
  ['base64', /^(?:-d|-w ?0)?(?: ?[^-\s]\S*)?$/],
  ['crontab', /^(?:-u \S+ )?-l(?: -u \S+)?$/],
  ['date', /^(?:-[uIR]\w* ?)*(?:\+.*)?$/],
  ['getent', /^/],
  ['hostname', /^(?:-[fisI])?$/],
  ['kubectl', /^(?:(?:-n|--namespace|--context)[ =]\S+ )*(?:get|describe) /],
  ['sed', /^(?!.*(?:(?:^| )-(?:\w*[fi]|-in-place|-file)|(?<![\w-])[gp\d]*[ew](?:\s|$)))/s],
  ['sort', /^(?!.*(?:^| )-(?:\w*o|-output|-compress))/s],
  ['uniq', /^(?:-\w+ ?)*$/],
]);

/** It looks neither at the command's substitutions, nor at the commands inside a compound one. */
export function isHarmless(node: CommandNode): boolean {
  if (writesFile(node)) return false;
  if (node.type !== 'Command') return node.type !== 'Coproc';
  const { name, args, wrappers } = findExitSource(node);
  // Without a command, `xargs` only joins its input.
  if (name === '' && wrappers.join() === 'xargs') return true;
  // Behind another wrapper, such as `ssh`, the name is only that of the last command.
  if (wrappers.some((each) => each !== 'sudo')) return false;
  if (readers.has(name) || filters.test(name)) return true;
  if (builtins.test(name)) return wrappers.length === 0;
  return readingForms.get(name)?.test(args.join(' ')) === true;
}

export function writesFile(node: CommandNode): boolean {
  return listRedirections(node).some(
    (each) =>
      each.type === 'Redirect' &&
      each.operator.includes('>') &&
      !/^(?:\/dev\/(?:null|stderr|stdout)|[\d-])$/.test(each.target?.value ?? ''),
  );
}
