// The person's shell: where the page's would be, with two more commands.
import { execa } from 'execa';
import { quoteForBash as quote } from '../../shell/quote.ts';

type Values = Readonly<Record<string, string>>;

export interface TraineeShell {
  readonly prefix: readonly string[];
  /** Of the prefix, which may not pass it on. */
  readonly env: Values;
  readonly variables: Values;
  readonly isTerminal: boolean;
  readonly writesToStderr: boolean;
  readonly signal: AbortSignal;
}

/** How the person has left it. */
export interface Leave {
  readonly verb: 'exit' | 'ask' | 'escalate' | 'error';
  readonly text: string;
}

/** The audit would see a history file. `$RB_NOTE` is this very file, which bash has read by then. */
const startup = String.raw`unset BASH_ENV HISTFILE
export LESSHISTFILE=-
PS1='(exercise) \u@\h:\w\$ '
__rb_leave() {
  [ -n "$2" ] || { echo "usage: $1 'a sentence that names the host and the object'" >&2; return 2; }
  printf '%s\n' "$*" >| "$RB_NOTE" && exit
}
ask() { __rb_leave ask "$@"; }
escalate() { __rb_leave escalate "$@"; }
echo exit >| "$RB_NOTE"`;

export async function openShell(shell: TraineeShell): Promise<Leave> {
  const { prefix, env, variables, isTerminal, writesToStderr, signal } = shell;
  // `ssh` splits its arguments again, so scripts go through standard input.
  const [program = 'env', ...words] = [...prefix, 'env'];
  const call = (input: string) =>
    execa(program, [...words, 'bash'], {
      env,
      extendEnv: false,
      input,
      reject: false,
      timeout: 60_000,
    });
  const text = [
    ...Object.entries(variables).map(([name, value]) => `export ${name}=${quote(value)}`),
    startup,
  ].join('\n');
  const made = await call(
    `file=$(mktemp /tmp/exercise.XXXXXX) && printf 'RB_NOTE=%s\\n%s\\n' "$file" ${quote(text)} > "$file" && echo "$file"`,
  );
  const [file] = /\/tmp\/exercise\.\w+/.exec(made.stdout ?? '') ?? [];
  if (file === undefined)
    return { verb: 'error', text: `The shell did not start: ${made.stderr || made.shortMessage}` };
  const bash = isTerminal
    ? ['bash', '--rcfile', file, '-i']
    : [`BASH_ENV=${file}`, 'bash', '--norc'];
  // A shell in another PID namespace cannot give the terminal back, so Ctrl-C would reach nobody afterwards.
  const keeper =
    isTerminal && prefix.length > 0 ? ['bash', '-c', 'set -m; "$@"; set +m', 'bash'] : [];
  // An interactive bash ignores SIGTERM.
  await execa('env', [...keeper, program, ...words, ...bash], {
    env,
    extendEnv: false,
    stdio: ['inherit', writesToStderr ? 2 : 'inherit', 'inherit'],
    reject: false,
    cancelSignal: signal,
    killSignal: 'SIGHUP',
  });
  const note = await call(`printf '\\nnote:'; cat ${file} || echo exit; rm -f ${file}`);
  const [, verb, said = ''] = /\nnote:(exit|ask|escalate)\b(.*)/s.exec(note.stdout ?? '') ?? [];
  return verb
    ? { verb: verb as Leave['verb'], text: said.trim() }
    : {
        verb: 'error',
        text: `The shell was lost; the fixture may have reached its time limit. ${note.stderr}`,
      };
}
