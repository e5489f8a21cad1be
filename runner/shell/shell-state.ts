// Reads what steps have built up in a shell (variables, functions, working directory), and builds it up in another.
import type { ShellParts } from '../model/shell-parts.ts';
import { randomWord } from '../system/random-word.ts';
import { quoteForBash } from './quote.ts';
import { decodeBytes } from './raw-bytes.ts';
import type { Session } from './session.ts';

export interface ShellState {
  readonly directory: string;
  /** The elements of an array are joined by blanks. */
  readonly values: ReadonlyMap<string, string>;
  /** By name, the command that sets the variable again. */
  readonly variables: ReadonlyMap<string, string>;
  /** By name, the definition. */
  readonly functions: ReadonlyMap<string, string>;
}

/** Milliseconds. Takes a few, but for a slow connection. */
const limitMs = 10_000;
/** Bash maintains these. */
const foreign =
  /^(?:S?RANDOM|SECONDS|EPOCH(?:SECONDS|REALTIME)|LINENO|PIPESTATUS|FUNCNAME|PWD|OLDPWD|DIRSTACK|GROUPS|HISTCMD|SHELLOPTS|COLUMNS|LINES)$/;
const allNames = [...'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz_']
  .map((first) => `"\${!${first}@}"`)
  .join(' ');

/** Undefined if the shell does not answer, or holds more than `stateBytesMax`. */
export async function readState(session: Session): Promise<ShellState | undefined> {
  const mark = `@${randomWord()}@`;
  const output = await runQuietly(printText(mark), session);
  // Background jobs may have printed before and after it.
  const [directory, ...fields] = output?.split(mark).slice(1, -1).map(decodeBytes) ?? [];
  if (directory === undefined || fields.pop() !== 'end') return undefined;
  const state = { directory, values: new Map(), variables: new Map(), functions: new Map() };
  for (let at = 0; at + 3 < fields.length; at += 4) {
    const [kind, name = '', value, text] = fields.slice(at, at + 4);
    if (foreign.test(name)) continue;
    if (kind === 'f') state.functions.set(name, text);
    else {
      state.values.set(name, value);
      state.variables.set(name, text);
    }
  }
  return state;
}

export function isExported({ variables }: ShellState, name: string): boolean {
  return /^declare -\w*x/.test(variables.get(name) ?? '');
}

/** The parts that `after` has set, changed or removed; the directory is that of `after`. */
export function differences(before: ShellState, after: ShellState): ShellParts {
  const changed = (kind: 'variables' | 'functions'): readonly string[] =>
    [...new Set([...after[kind].keys(), ...before[kind].keys()])].filter(
      (name) => before[kind].get(name) !== after[kind].get(name),
    );
  return {
    variables: changed('variables'),
    functions: changed('functions'),
    ...(before.directory !== after.directory && { directory: after.directory }),
  };
}

/** Gives these parts of the shell the form that they have in `state`. `readState` shows whether that worked. */
export async function restoreParts(
  { variables, functions, directory }: ShellParts,
  state: ShellState,
  session: Session,
): Promise<void> {
  const commands = [
    ...variables.map((name) => `builtin unset -v ${name}; ${state.variables.get(name) ?? ''}`),
    ...functions.map(
      (name) => state.functions.get(name) ?? `builtin unset -f ${quoteForBash(name)}`,
    ),
    ...(directory === undefined ? [] : [`builtin cd -- ${quoteForBash(directory)}`]),
  ];
  if (commands.length === 0) return;
  const code = commands.map((text) => `builtin eval ${quoteForBash(text)} || builtin true`);
  await runQuietly(code.join('; '), session);
}

/** Resolves to the output with one character for each byte, so that each of its fields can go to `decodeBytes`. */
export async function runQuietly(code: string, session: Session): Promise<string | undefined> {
  if (session.isLost) return undefined;
  const endingAtLimit = { kind: 'deadline', limit: 'attempt', limitMs } as const;
  const attempt = {
    code,
    line: 1,
    mode: 'once',
    limitMs,
    endingAtLimit,
    readsState: true,
  } as const;
  const { ending, stdout } = await session.run(attempt);
  return ending.kind === 'completed' ? Buffer.from(stdout).toString('latin1') : undefined;
}

/** The directory, then four fields for each part: kind, name, value, definition. Leaves `$?` as the step has left it. */
function printText(mark: string): string {
  const fields = `builtin printf '${mark}%s'`;
  const script = [
    // `lastpipe` saves the process for the loop over the functions.
    'builtin set +emux; builtin shopt -s lastpipe; builtin trap - ERR DEBUG',
    `${fields} "$PWD"`,
    // `BASH_COMMAND` and `_` would contain the mark, and the runner's own names are long to print.
    `for __rb_n in ${allNames}; do [[ $__rb_n != BASH* && $__rb_n != _ && $__rb_n != __rb_* ]] || builtin continue; __rb_a="$__rb_n[*]"; ${fields} v "$__rb_n" "\${!__rb_a}" ''; builtin declare -p "$__rb_n"; done`,
    `builtin declare -F | while IFS=' ' builtin read -r _ _ __rb_n; do [[ $__rb_n != __rb_* ]] || builtin continue; ${fields} f "$__rb_n" '' ''; builtin declare -f "$__rb_n"; done`,
    `${fields} end ''`,
  ].join('; ');
  return `builtin printf %s "$(${script})"; [[ $- == *e* || $__rb_r == 0 ]] || ( builtin exit $__rb_r )`;
}
