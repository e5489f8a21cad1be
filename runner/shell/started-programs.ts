// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// A step that starts a program with `&` is over before the program is found to be missing. So the shell is asked.
import type { Observation } from '../model/observation.ts';
import type { Step } from '../model/runbook.ts';
import type { StepContext } from './step-execution.ts';

const askLimitMs = 10_000;

/** The first word of a command that ends with `&`, behind assignments and programs that detach it. */
const started =
  /(?:^|;|&&|\bthen\b|\bdo\b)\s*(?:(?:\w+=\S*|nohup|setsid|env|exec|nice)\s+)*([\w./~][\w./+-]*|"\$\{?\w+\}?[\w./-]*")(?=[\s&])(?:[^;&'"]|'[^']*'|"[^"]*"|[<>]&|&>)*?(?<![<>|])&(?![&>])/g;
const notAProgram = /^(?:done|fi|esac)$/;

/** The observation, with the first program before `&` that does not exist. */
export async function withMissingStarts(
  step: Step,
  observation: Observation,
  { session, signal }: StepContext,
): Promise<Observation> {
  const looks = step.language === 'shell' ? startsOf(step) : [];
  if (looks.length === 0 || observation.ending.kind !== 'completed') return observation;
  const { stdout } = await session.run({
    // Unless `$!` has changed, the `&` was only text. `__rb_p` keeps the step's exit code for the next one.
    code: `__rb_j=$(set +u; builtin echo "$!"); [[ $__rb_j == "\${__rb_i-}" ]] || ( set +u; ${looks.join('; ')} ); __rb_i=$__rb_j; __rb_p`,
    line: step.codeLine + 1,
    mode: 'once',
    limitMs: askLimitMs,
    endingAtLimit: { kind: 'deadline', limit: 'attempt', limitMs: askLimitMs },
    signal,
  });
  const [, line] = /^__rb_missing (\d+)$/m.exec(Buffer.from(stdout).toString()) ?? [];
  if (line === undefined) return observation;
  const missing = { exitCode: 127, line: Number(line) + (observation.lineShift ?? 0) };
  return { ...observation, missing };
}

function startsOf({ code, codeLine }: Step): readonly string[] {
  if (!code.includes('&')) return [];
  const changesFolder = /\b(?:cd|pushd)\s/.test(code);
  let number = codeLine;
  return code.split(/(?<!\\)\n/).flatMap((text) => {
    const line = number;
    number += text.split('\n').length;
    if (text.length > 2000 || /^\s*#/.test(text)) return [];
    return [...text.replaceAll('\\\n', ' ').matchAll(started)]
      .map(([, word = '']) => word)
      .filter((word) => !notAProgram.test(word) && !(changesFolder && /^[\w.].*\//.test(word)))
      .map(
        (word) => `builtin type -- ${word} >/dev/null 2>&1 || builtin echo __rb_missing ${line}`,
      );
  });
}
