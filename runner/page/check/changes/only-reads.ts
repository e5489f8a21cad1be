// Recognises unclassed steps that plainly change nothing.
import type { Step } from '../../../model/runbook.ts';
import { readers } from '../../bash/harmless.ts';
import { readCommands, type ShellRedirection } from '../shell/commands.ts';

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
