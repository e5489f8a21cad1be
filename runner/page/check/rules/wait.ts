import { type CheckedPage, codeSpan, type Script, type Violation } from '../rule.ts';
import type { ShellCommand, ShellLoop } from '../shell/commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { type Program, programOf } from '../shell/program.ts';

/** A wait needs a time limit, and the runner's own polling is better than a fixed `sleep`. */
export function* wait({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const script of scripts) {
    // A background step runs until the page's steps end.
    if (script.step.background !== undefined) continue;
    const endless = endlessLoops(script);
    for (const loop of endless) {
      yield {
        code: 'check/unbounded-wait',
        span: codeSpan(lines, script.step, {
          start: loop.start,
          end: loop.start + loop.kind.length,
        }),
        message: `Unexpected \`${loop.kind}\` loop that waits without a limit, expected the attribute \`within\``,
        hint: 'write the condition as a separate step, such as `bash within=30s`, without the loop',
      };
    }
    for (const command of script.commands) {
      if (command.isBackground) continue;
      const program = programOf(command);
      if (program === undefined || program.isBounded) continue;
      const span = codeSpan(lines, script.step, program.word);
      if (program.name === 'sleep') {
        if (command.loops.some(({ start }) => endless.some((loop) => loop.start === start)))
          continue;
        yield {
          code: 'check/sleep',
          span,
          message: 'Unexpected `sleep`, expected a step that waits for what it needs',
          hint: 'add `within=30s` to the next step: it is repeated until it passes',
        };
      }
      const missing = missingLimit(program);
      if (missing !== undefined) yield { code: 'check/unbounded-wait', span, ...missing };
    }
  }
}

/** Loops that sleep, but neither count their iterations nor check the time. */
function endlessLoops({ commands }: Script): readonly ShellLoop[] {
  const loops = new Map<number, { readonly loop: ShellLoop; readonly inside: ShellCommand[] }>();
  for (const command of commands) {
    for (const loop of command.loops) {
      const known = loops.get(loop.start) ?? { loop, inside: [] };
      known.inside.push(command);
      loops.set(loop.start, known);
    }
  }
  return [...loops.values()]
    .filter(({ loop, inside }) => {
      if (loop.kind === 'for' || loop.hasInput) return false;
      const programs = inside.map(programOf);
      const sleeps = programs.some((program) => program?.name === 'sleep');
      return sleeps && !programs.some(isLimit) && !inside.some(hasComparison);
    })
    .map(({ loop }) => loop);
}

function isLimit(program: Program | undefined): boolean {
  return program !== undefined && ['break', 'exit', 'return'].includes(program.name);
}

/** `[ $n -lt 30 ]`, `(( n < 30 ))`, `[[ $SECONDS < 30 ]]`. */
function hasComparison({ words, assignments }: ShellCommand): boolean {
  return [...words, ...assignments].some(
    ({ text }) =>
      /^-(lt|le|gt|ge)$|^\(\(|\bSECONDS\b/.test(text) ||
      /^\[\[.*(-(lt|le|gt|ge)\b|[<>])/.test(text),
  );
}

type Missing = Pick<Violation, 'message' | 'hint'>;

function missingLimit(program: Program): Missing | undefined {
  const { name, args } = program;
  const texts = args.map(({ text }) => text);
  const without = (what: string, limit: string): Missing => ({
    message: `Unexpected \`${what}\` without \`${limit}\`, expected a limit`,
  });
  if (name === 'curl') {
    const { names, isOpen } = optionsOf(program);
    const isBounded = [
      '-m',
      '--max-time',
      '-K',
      '--config',
      '-V',
      '--version',
      '-h',
      '--help',
    ].some((option) => names.has(option));
    return isBounded || isOpen
      ? undefined
      : {
          ...without('curl', '--max-time'),
          hint: 'a server that accepts the connection but never answers would block the command forever',
        };
  }
  if (name === 'kubectl') return kubectlLimit(program, without);
  if (name === 'watch') {
    return {
      message: 'Unexpected `watch`, expected a command that ends',
      hint: 'add `within=30s` to the step: it is repeated until it passes',
    };
  }
  const follows = (options: readonly string[]): boolean =>
    texts.some((text) => options.includes(text));
  const isFollowing =
    (name === 'tail' && follows(['-f', '-F', '--follow'])) ||
    (name === 'journalctl' && follows(['-f', '--follow'])) ||
    (name === 'docker' && texts[0] === 'logs' && follows(['-f', '--follow']));
  if (!isFollowing) return undefined;
  return {
    message: `Unexpected \`${name}\` in follow mode, expected a command that ends`,
    hint: 'remove the option, or put `timeout 10s` before the command',
  };
}

function kubectlLimit(
  program: Program,
  without: (what: string, limit: string) => Missing,
): Missing | undefined {
  const { names, operands, isOpen } = optionsOf(program);
  const [verb, object] = operands.map(({ text }) => text);
  if (isOpen) return undefined;
  if (verb === 'wait' && !names.has('--timeout')) return without('kubectl wait', '--timeout');
  const isLimited =
    names.has('--timeout') || program.args.some(({ text }) => text === '--watch=false');
  if (verb === 'rollout' && object === 'status' && !isLimited) {
    return without('kubectl rollout status', '--timeout');
  }
  const isEndless = names.has('-f') || names.has('--follow');
  if (verb !== 'logs' || !isEndless) return undefined;
  return {
    message: 'Unexpected `kubectl logs` in follow mode, expected a command that ends',
    hint: 'remove `-f`, or put `timeout 10s` before the command',
  };
}
