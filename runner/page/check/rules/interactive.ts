import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import type { ShellCommand } from '../shell/commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { type Program, programOf } from '../shell/program.ts';

const editors = new Set(['vi', 'vim', 'nvim', 'nano', 'emacs', 'visudo', 'htop']);

/** Steps run without a terminal and with empty standard input, so a prompt would never be answered. */
export function* interactive({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const { step, commands } of scripts) {
    for (const command of commands) {
      const program = programOf(command);
      const found = program && asks(program, command);
      if (found === undefined) continue;
      yield {
        code: 'check/interactive',
        span: codeSpan(lines, step, program?.word ?? { start: 0, end: 1 }),
        ...found,
      };
    }
  }
}

function asks(
  program: Program,
  command: ShellCommand,
): Pick<Violation, 'message' | 'hint'> | undefined {
  const { name } = program;
  const hasInput =
    command.isPipedFrom ||
    command.redirections.some(({ operator }) => operator.includes('<')) ||
    command.loops.some((loop) => loop.hasInput);
  const { names, operands, isOpen } = optionsOf(program);
  if (name === 'read' && names.has('-p') && !hasInput) {
    return {
      message: 'Unexpected `read -p`, expected a command that needs no input',
      hint: 'declare the value under `parameters:`, or capture it from the output of a step',
    };
  }
  if (name === 'ssh' && operands.length === 1 && !isOpen && !hasInput && !isTunnel(names)) {
    return {
      message: 'Unexpected `ssh` without a command, expected a command to run on that host',
      hint: 'write `ssh HOST command`; to run whole pages on a host, define a target in the config',
    };
  }
  const wantsTerminal = names.has('-t') || names.has('--tty');
  const [verb] = operands.map(({ text }) => text);
  if (
    wantsTerminal &&
    ((name === 'kubectl' && verb === 'exec') ||
      (name === 'docker' && (verb === 'exec' || verb === 'run')))
  ) {
    return {
      message: `Unexpected \`${name} ${verb} -t\`, expected a command without a terminal`,
      hint: 'remove `-t`',
    };
  }
  const isEditor =
    editors.has(name) ||
    (name === 'kubectl' && verb === 'edit') ||
    (name === 'crontab' && names.has('-e'));
  if (!isEditor) return undefined;
  const what =
    name === 'kubectl' || name === 'crontab'
      ? `${name} ${name === 'kubectl' ? 'edit' : '-e'}`
      : name;
  return { message: `Unexpected \`${what}\`, expected a command that needs no input` };
}

function isTunnel(names: ReadonlySet<string>): boolean {
  return ['-N', '-f', '-W', '-V', '-Q', '-G', '-O'].some((option) => names.has(option));
}
