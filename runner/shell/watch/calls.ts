// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Writes the calls of the functions in `checks.ts`.
//
// A call keeps `$?` and `$_`, adds no line, and shows nothing under `set -x`. In a shell that lacks the functions, such
// as one to which `declare -f` has sent a function of the page, it becomes `eval "(exit $?) # …"`, which does nothing.
import { type Context, consequences, numberContext } from './context.ts';
import { chooseAccepted, type Traits } from './exit-rule.ts';

/** The contexts in which some code may run: all of them in a function, and otherwise one. */
export type Contexts = readonly Context[];

/** The digits of bash's base 64. */
const digits = '0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ@_';

/** Returns a word with one character for each context. The shell picks that of the function's caller. */
export function writeChoice(contexts: Contexts, choose: (context: Context) => string): string {
  const characters = contexts.map(choose);
  return new Set(characters).size === 1 ? (characters[0] ?? '') : characters.join('');
}

export function writeFlag(contexts: Contexts, isSet: (context: Context) => boolean): string {
  return writeChoice(contexts, (context) => (isSet(context) ? '1' : '0'));
}

export function writeContexts(contexts: Contexts): string {
  return writeChoice(contexts, (context) => digits.charAt(numberContext(context)));
}

export function writeConsequence(contexts: Contexts): string {
  return writeChoice(contexts, ({ consequence }) => `${consequences.indexOf(consequence)}`);
}

/**
 * Returns the rule for one command, such as `q:1m.2.3`. It has the accepted letter and the answers, where `m` marks an
 * ambiguous one. A subshell's rule ends with its offset, as in `z:@17`.
 */
export function writeRule(traits: Traits, contexts: Contexts): string {
  const { answers, ambiguous, subshell } = traits;
  const accepted = writeChoice(contexts, (context) => chooseAccepted(traits, context));
  const codes = answers.map((code) => (ambiguous.includes(code) ? `${code}m` : code));
  return `${accepted}:${codes.join('.')}${subshell === undefined ? '' : `@${subshell}`}`;
}

/** Each call ends with this text. */
export const endOfCall = '; } 2>/dev/null';

/** The `&&` hides the exit code that is passed on from `set -e` and from the page's ERR trap. */
export function writeCall(name: string, ...words: readonly (string | number)[]): string {
  const call = ['"${__rb_check:-eval}" "(exit $?) #" "$?"', name, ...words].join(' ');
  return `{ ${call} "\${__rb_check:+$_}" && : "\${_-}"${endOfCall}`;
}

/** Expands to the exit codes of the pipeline that has just ended. */
export const pipeStatus = '${__rb_check:+"${PIPESTATUS[@]}"}';

/**
 * Returns an expansion that follows a substitution. It is empty, unless the step must stop. Then it divides by zero, which
 * is the only way to keep bash from running the command whose words it expands.
 */
export function writeGuard(
  line: number,
  consequence: string,
  rule: string,
  isHarmless: boolean,
): string {
  const offset = `$(__rb_check _ $? substitution ${line} ${consequence} ${rule} ${Number(isHarmless)} _)`;
  return `\${__rb_check:+\${__rb_success[$?]-\${__rb_empty:${offset}}}}`;
}
