// Recognises unclassed steps that plainly change nothing.
import type { Step } from '../../../model/runbook.ts';
import { readCommands, type ShellRedirection } from '../shell/commands.ts';

/** No option makes one of them write a file or start another program. */
export const readers: ReadonlySet<string> = new Set([
  ...[':', '[', 'basename', 'cat', 'cd', 'cmp', 'cut', 'df', 'diff', 'dirname', 'du', 'echo'],
  ...['false', 'free', 'grep', 'head', 'id', 'jq', 'ls', 'nproc', 'printenv', 'printf', 'ps'],
  ...['pwd', 'seq', 'stat', 'tail', 'test', 'tr', 'true', 'uname', 'uptime', 'wc', 'which'],
  'whoami',
]);

export function onlyReads({ language, code }: Step): boolean {
  const commands = language === 'shell' ? readCommands(code) : [];
  return (
    commands.length > 0 &&
    commands.every(
      ({ words: [program], redirections }) =>
        (program === undefined || readers.has(program.text)) && !redirections.some(writesFile),
    )
  );
}

export function writesFile({ operator, target }: ShellRedirection): boolean {
  const isDescriptor = operator.endsWith('&') && /^[\d-]$/.test(target?.text ?? '');
  return operator.includes('>') && !isDescriptor && target?.text !== '/dev/null';
}
