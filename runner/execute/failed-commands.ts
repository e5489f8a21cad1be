// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Detects commands that failed although the step went on.
import type { FailedCommand, MissingProgram, Observation } from '../model/observation.ts';

/**
 * Bash code for the page's shell, which prints a marker `N KIND CODE LINE DEPTH STEP` for each such command.
 *
 * It uses the ERR trap, which bash does not call for commands in conditions, such as `if jq --version` or
 * `jq … || true`. `set -E` extends it to functions and subshells. A page that sets an ERR trap of its own replaces it.
 * A missing program is also seen in a condition: bash then calls `command_not_found_handle` in place of its message.
 */
export function failureTraps(mark: string): string {
  const depth = '$((BASH_SUBSHELL + ${#FUNCNAME[@]}))';
  const isInPage = '[[ ${BASH_SOURCE[1]-} == "${BASH_SOURCE[0]-}" || -z ${BASH_SOURCE[1]-} ]]';
  const kinds = [
    "*:__rb_*|*:'return $__rb_r'|*:'( builtin exit'*|*:\\\\builtin*) ;;",
    // `wait` ends with 127 for a process that is not a child of the shell, and with 128 + n after a signal.
    '1[2-9]?:wait*) ;;',
    '12[67]:*) __rb_n missing "$1" "$2";;',
    // A reader that has seen enough, the end of the input, and arithmetic whose result is 0.
    "141:*|1:read\\ *|1:IFS=*\\ read\\ *|1:let\\ *|1:'(('*[-+][-+=]*) ;;",
    `*:cd|*:cd\\ *|*:pushd\\ *|*:.\\ *|*:source\\ *) ! ${isInPage} || __rb_n context "$1" "$2";;`,
    `*) ! ${isInPage} || __rb_n other "$1" "$2";;`,
  ];
  return [
    `__rb_n() { { builtin printf '${mark} N %s %s %s %s %s\\n' "$@" "${depth}" "\${__rb_step:-0}" >&21; } 2>/dev/null || :; }`,
    `__rb_t() { local __rb_c; for __rb_c in "\${@:4}"; do [[ $# == 4 || $__rb_c == 0 || $__rb_c == "$1" ]] || __rb_n pipe "$__rb_c" "$2"; done; case $1:$3 in ${kinds.join(' ')} esac; }`,
    `command_not_found_handle() { ! ${isInPage} || __rb_n not-found 127 "\${BASH_LINENO[0]}"; builtin printf '%s: line %s: %s: command not found\\n' "\${BASH_SOURCE[1]:-$0}" "\${BASH_LINENO[0]}" "$1" >&2; builtin exit 127; }`,
    `set -E; trap '__rb_t "$?" "$LINENO" "$BASH_COMMAND" "\${PIPESTATUS[@]}"' ERR`,
  ].join('; ');
}

/** Bash code for the end of a step. A job started with `&` keeps the old number, so a later step is not blamed for it. */
export function countStep(mark: string): string {
  return `__rb_step=$((\${__rb_step:-0} + 1)); builtin printf '${mark} N next 0 0 0 %s\\n' "$__rb_step" >&21`;
}

export type Failures = Pick<Observation, 'missing' | 'failed' | 'pipeCodes'>;

/** A loop may fail without end: only the first and the last ones are kept. */
const keptMax = 40;

/** Collects the markers of `failureTraps`. */
export class FailureLog {
  #step = 0;
  #missing: MissingProgram | undefined;
  #failed: FailedCommand[] = [];
  readonly #pipeCodes = new Set<number>();

  /** False if the rest of a marker's line says something else. */
  read(rest: string): boolean {
    const [, kind, ...numbers] = /^ N (\S+) (\d+) (\d+) (\d+) (\d+)$/.exec(rest) ?? [];
    const [exitCode = 0, line = 0, depth = 0, step = 0] = numbers.map(Number);
    if (kind === 'next') this.#step = step;
    else if (kind !== undefined && step < this.#step) return true;
    else if (kind === 'pipe') this.#pipeCodes.add(exitCode);
    else if (kind === 'missing') this.#missing ??= { exitCode, line };
    else if (kind === 'context' || kind === 'not-found' || kind === 'other') {
      if (this.#failed.length === keptMax) this.#failed.splice(keptMax / 2, 1);
      this.#failed.push({ kind, exitCode, line, depth });
    }
    return rest.startsWith(' N ');
  }

  /** Those since the last call. */
  take(): Failures {
    const [missing, failed, pipeCodes] = [this.#missing, this.#failed, [...this.#pipeCodes]];
    this.#pipeCodes.clear();
    this.#missing = undefined;
    this.#failed = [];
    return {
      ...(missing && { missing }),
      ...(failed.length > 0 && { failed }),
      ...(pipeCodes.length > 0 && { pipeCodes }),
    };
  }
}
