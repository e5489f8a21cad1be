// Whether a setting of the shell, such as its folder, can change what some commands do.
import type { ShellCommand } from './commands.ts';
import { programOf } from './program.ts';

const builtins = /^(?:echo|printf|true|false|:|sleep|test|\[.*|\(\(.*)$/s;
const fileTools =
  /^(?:ls|du|find|cat|rm|rmdir|mv|cp|ln|touch|mkdir|tee|stat|tar|wc|diff|head|tail|sha\d+sum|(?:ba)?sh|cd|source|\.)$/;
/** Their first operand is no file. */
const scriptedTools = /^(?:grep|sed|awk|jq|chmod|chown)$/;
const projectTools = /^(?:pwd|ls|du|git|make|npm|npx|cargo|go|terraform|tofu|docker-compose)$/;

/** `setting`: a key of `StateUse.settings`. */
export function isAffected(commands: readonly ShellCommand[], setting: string): boolean {
  const words = commands.flatMap((command) => command.words);
  const runs = (names: RegExp) => (command: ShellCommand) =>
    names.test(programOf(command)?.name ?? '');
  const writes = commands.some((command) => listFiles(command, '>').length > 0);
  if (setting === 'cd') return commands.some(usesFolder);
  if (setting === 'trap' || setting === 'exec') return true;
  if (setting === 'umask')
    return writes || commands.some(runs(/^(?:touch|mkdir|cp|tee|tar|dd|openssl|git|umask)$/));
  if (setting.endsWith('noclobber')) return writes;
  if (setting.endsWith('errexit')) return commands.length > 1;
  if (setting.endsWith('pipefail')) return commands.some(({ isPipedTo }) => isPipedTo);
  if (setting.endsWith('nounset')) return words.some(({ variables }) => variables.length > 0);
  return !commands.every((command) => command.words.length === 0 || runs(builtins)(command));
}

function listFiles({ redirections }: ShellCommand, direction: '<' | '>'): readonly string[] {
  return redirections.flatMap(({ operator, target }) =>
    target &&
    operator.endsWith(direction) &&
    !operator.includes('<<') &&
    !target.text.startsWith('/dev/')
      ? target.text
      : [],
  );
}

function usesFolder(command: ShellCommand): boolean {
  const isRelative = (path: string): boolean => /^[\w.*]/.test(path) && !/^\d+$/.test(path);
  if ([...listFiles(command, '<'), ...listFiles(command, '>')].some(isRelative)) return true;
  const { name = '', word, args = [] } = programOf(command) ?? {};
  const texts = args.map(({ text }) => text);
  if (/^[\w.-]+\//.test(word?.text ?? '') || texts.some((text) => /\$\{?PWD\b/.test(text)))
    return true;
  if (/^(?:ssh|echo|printf)$/.test(name)) return false;
  const operands = texts.filter((text) => !text.startsWith('-'));
  if (projectTools.test(name) || texts[0] === 'compose')
    return !operands.some((text) => /^[/~$]/.test(text));
  if (fileTools.test(name))
    return operands.slice(0, name === 'find' ? 1 : undefined).some(isRelative);
  if (scriptedTools.test(name)) return operands.slice(1).slice(-1).some(isRelative);
  if (name === 'test' || name === '[')
    return texts.some((text, at) => /^-[defrswx]$/.test(texts[at - 1] ?? '') && isRelative(text));
  return texts.some((text) =>
    /(?:^|[=@])(?:\.\.?(?:\/|$)|\w[\w./-]*\.(?:ya?ml|json|toml|conf|sql|txt|log|sh|py|js|gz|pem|db)$)/.test(
      text,
    ),
  );
}
