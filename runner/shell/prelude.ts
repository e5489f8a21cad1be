// The shell code around the steps. It is written line by line into the file that bash reads as its script.
//
// File descriptors of the shell, above those that pages use and below a low `ulimit -n`:
//   20 gate (one byte lets the next line run), 21 and 22 the steps' standard output and error.

import { quoteForBash } from './quote.ts';
import { defineChecks } from './watch/checks.ts';
import { countStep } from './watch/failure-log.ts';

/** Ends a script's first line. Bash sizes its read buffer by the initial size of the file, up to 8 KiB. */
export function padFirstLine(commands: readonly string[]): string {
  return `${`${commands.join('; ')} `.padEnd(8192, '#')}\n`;
}

export interface PreludeNames {
  /** Folder of this shell, for its three named pipes. */
  readonly folder: string;
  /** Random, so that no output can be mistaken for an end marker. */
  readonly nonce: string;
  /** Value of `RB_SESSION` in all processes of the run. */
  readonly runId: string;
}

/** Exit code of the shell if it cannot access the runner's files. */
export const elsewhereCode = 98;

/** First byte of an end marker, before the nonce: a control character that does not occur in text output. */
export const markByte = '\x1e';

/** The byte on the gate says what the shell does: run the next line, repeat this one, or end the transaction that waits. */
export const gateBytes = { next: 'g', again: 'a', commit: 'c', rollback: 'r' } as const;

/** Pages sign hand-overs and maintenance marks with `$USER`, which cron and containers do not set. */
export const provideUser = '[[ $USER ]] || builtin export USER="$(command id -un)"';

/**
 * Bash runs a trap when the program that it waits for has ended. So after Ctrl-C, the end of the shell says that the program
 * is done, and no further command starts, even if that has exited with 0.
 */
export const endAfterInterrupt = "builtin trap 'builtin trap - INT; builtin kill -INT $$' INT";

/** macOS has bash 3.2, which lacks `$BASHPID`. It would run steps, but lose track of their processes. */
export const refuseOldBash =
  '[[ $BASH_VERSION != [0-3].* ]] || { builtin echo "bash $BASH_VERSION is too old. Install bash 4 or newer, and put it first in PATH. On macOS: brew install bash" >&2; builtin exit 97; }';

/**
 * First line of the script. The order matters, because the runner may die at any moment:
 * 1. Creates the named pipes and opens them for reading and writing, which never blocks.
 * 2. Sends `R` and the version of bash to the runner, which then opens its read ends.
 * 3. Starts a watchdog that kills the shell's process group when the runner is gone (end of file on 26). It is forked
 *    twice, so that `wait`, `jobs` and `$!` in a step do not see it. It has its own group (`set -m`), so that the
 *    shell's group is empty after the steps. One byte on 26 ends it.
 * 4. Defines the protocol's functions and waits for the first gate byte. Then closes the spare ends, so that commands
 *    get SIGPIPE after the death of the runner, and the end of the gate is detected.
 */
export function preludeLine(names: PreludeNames): string {
  const out = quoteForBash(`${names.folder}/o`);
  const error = quoteForBash(`${names.folder}/e`);
  const gate = quoteForBash(`${names.folder}/g`);
  const mark = `\\036${names.nonce}`;
  return padFirstLine([
    refuseOldBash,
    `[[ -d ${quoteForBash(names.folder)} ]] || builtin exit ${elsewhereCode}`,
    'exec 23>&3 26<&3 3<&-',
    `{ LC_ALL=C mkfifo -m 600 ${out} ${error} ${gate} && exec 24<>${out} 25<>${error} 27<>${gate} 21>${out} 22>${error} 20<${gate} && builtin printf 'R%s' "$BASH_VERSION" >&23; } || builtin exit 97`,
    'exec >/dev/null 2>&1 23>&-',
    `( set -m; ( trap '' HUP INT QUIT TERM; exec 20<&- 21>&- 22>&- 24>&- 25>&- 27>&- </dev/null; builtin read -r -n1 -u26 || builtin kill -KILL -$$ ) & )`,
    'exec 26<&-',
    `builtin export RB_SESSION=${quoteForBash(names.runId)}`,
    provideUser,
    endAfterInterrupt,
    'shopt -s expand_aliases',
    `__rb_r=0 __rb_d=${quoteForBash(names.folder)}`,
    // Passes the `$?` of the last step to the next one. With `set -e` that would end the shell.
    '__rb_p() { [[ $- == *e* ]] || return $__rb_r; }',
    // The marker contains whether there is output on standard error: cheaper than reading an empty pipe.
    `__rb_m() { __rb_r=$1; ${countStep(mark)}; __rb_e=0; builtin read -t 0 -u 25 && __rb_e=1; builtin printf '${mark} %s %s\\n' "$1" $__rb_e >&21; }`,
    '__rb_g() { builtin read -r -n1 -u20 __rb_x || builtin exit; }',
    defineChecks(mark),
    '__rb_g',
    'exec 24>&- 27>&-',
  ]);
}

/** One step. `\builtin` bypasses aliases and functions with the names of builtins. */
export function stepLine(code: string): string {
  return `${runText(code)}\n`;
}

/**
 * A step that can be repeated *on the same line*, so that line numbers in error messages match the page: the gate byte
 * `a` repeats it, any other byte continues. A loop would not work with a `break` in the step.
 */
export function repeatableStepLine(code: string): string {
  const again = '[[ $__rb_x != a ]] || \\builtin eval "$__rb_l"';
  return `__rb_l=${quoteForBash(`${runText(code)}; ${again}`)}; \\builtin eval "$__rb_l"\n`;
}

/** Longest value in the environment, in bytes. Linux starts no program with one of 128 KiB. */
export const exportedBytesMax = 100_000;

/** Sets and exports variables; precedes a step on the same line. Large ones stay variables of the shell. */
export function exportText(variables: Readonly<Record<string, string>>): string {
  return Object.entries(variables)
    .map(([name, value]) => {
      const isLarge = Buffer.byteLength(value) > exportedBytesMax;
      return `\\builtin export ${isLarge ? '-n ' : ''}${name}=${quoteForBash(value)}; `;
    })
    .join('');
}

/** Sets variables of the shell without exporting them. */
export function assignText(variables: Readonly<Record<string, string>>): string {
  return Object.entries(variables)
    .map(([name, value]) => `${name}=${quoteForBash(value)}; `)
    .join('');
}

/** Ends the shell with the exit code of the last step. The page's own EXIT trap runs before that. */
export const exitLine = stepLine('builtin exit $__rb_r');

function runText(code: string): string {
  // In a page with CR LF line ends, arguments must not end with `\r`.
  const clean = quoteForBash(code.replaceAll('\r\n', '\n').replace(/\r$/, ''));
  return `__rb_p; \\builtin eval ${clean} >&21 2>&22 </dev/null; __rb_m $?; __rb_g`;
}
