// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Ends a step at the first failure that it does not handle, and reports the commands that have failed.
//
// `set -e` would end the shell, which later steps and further attempts need. So the ERR trap leaves only the step. Bash
// calls that trap wherever `set -e` would act, and `strict-code.ts` rewrites the places in which it would not.
//
// The variables of the shell:
//   __rb_on       not empty while a step runs. The runner's own questions to the shell may fail
//   __rb_status   the exit code of the step
//   __rb_early    not empty while more commands follow the current one
//   __rb_file     where a subshell below `__rb_level` leaves its exit code, if bash would discard that
//   __rb_jobs     the processes that the step has started with `&`
//   __rb_is_job   not empty in such a process, if the step does not wait for it
//   __rb_handler  the page's own ERR trap
import type { FailedCommand, Observation } from '../model/observation.ts';
import { quoteForBash } from './quote.ts';

/** Functions from a file that the page has read with `source` are programs, which deal with their own failures. */
const isInPage = '[[ ${BASH_SOURCE[1]-} == "${BASH_SOURCE[0]-}" || -z ${BASH_SOURCE[1]-} ]]';

/** Patterns of `CODE:COMMAND` that are no failures. */
const harmless = [
  // `wait` ends with 127 for a process that is not a child of the shell, and with 128 + n after a signal.
  '1[2-9]?:wait*',
  // The reader of a pipe has seen enough.
  '141:[!\\(]*',
  // `read -d ''` always meets the end of its input.
  '1:*read\\ -*d[\\ \\\'\\"]*',
  // Arithmetic that assigns 0.
  '1:let\\ *',
  "1:'(('*++*",
  "1:'(('*--*",
  "1:'(('*[!=\\<\\>\\!]=[!=]*",
];

const trapText = [
  '__rb_seen=("$?" "$LINENO" "$BASH_COMMAND" "${PIPESTATUS[@]}")',
  'if [[ $__rb_on && $__rb_handler ]]; then __rb_return "${__rb_seen[0]}" && \\builtin :; \\builtin eval "$__rb_handler"; fi',
  // Leaving a subshell or a function is the next failure, so the trap goes on outward until it leaves the step.
  'if __rb_goes_on "${__rb_seen[@]}"; then \\builtin :',
  'elif ((BASH_SUBSHELL)); then \\builtin exit "$__rb_status"',
  'elif [[ ${FUNCNAME[0]-} ]]; then \\builtin return "$__rb_status"',
  'else \\builtin break 9999; fi',
].join('; ');

/** Bash code for the page's shell. It prints the markers `N KIND CODE LINE STEP` to descriptor 21, if that is open. */
export function failureTraps(mark: string): string {
  const goesOn = [
    `[[ $__rb_on ]] && ${isInPage} || return 0`,
    `case $1:$3 in ${harmless.join('|')}) return 0;; esac`,
    'local __rb_c; for __rb_c in "${@:4}"; do [[ $# == 4 || $__rb_c == 0 || $__rb_c == "$1" ]] || __rb_n pipe "$__rb_c" "$2"; done',
    'if [[ $__rb_early || $3 == __rb_value* || -s $__rb_file ]]; then __rb_n early "$1" "$2"; else __rb_n other "$1" "$2"; fi',
    '[[ -z $__rb_is_job ]] || (($1 > 128)) || __rb_n job "$1" "$2"',
    '[[ -z $__rb_file || $BASH_SUBSHELL == "$__rb_level" ]] || { builtin echo "$1" >|"$__rb_file"; } 2>/dev/null',
    '__rb_status=$1; return 1',
  ];
  return [
    `__rb_on= __rb_is_job= __rb_handler= __rb_trap=${quoteForBash(trapText)}`,
    `__rb_n() { { builtin printf '${mark} N %s %s %s %s\\n' "$@" "\${__rb_step:-0}" >&21; } 2>/dev/null || :; }`,
    '__rb_return() { return "$1"; }',
    `__rb_goes_on() { ${goesOn.join('; ')}; }`,
    // The first argument has the codes that are answers. The judge learns of them as it does of those inside a pipeline.
    '__rb_answer() { local __rb_c; for __rb_c in "${@:2}"; do [[ " 0 141 $1 " == *" $__rb_c "* ]] || return "$__rb_c"; __rb_n pipe "$__rb_c" 0; done; }',
    '__rb_begin() { __rb_on=1 __rb_status=1 __rb_early=$1 __rb_file= __rb_jobs=; }',
    // Bash calls no trap after an error in an expansion, such as a division by zero.
    '__rb_end() { __rb_on=; __rb_n end 0 0; [[ $__rb_status == 0 || -z $__rb_early ]] || __rb_n early "$__rb_status" 0; return "$__rb_status"; }',
    // This function follows every command that may have replaced the trap.
    '__rb_rearm() { local __rb_c=$?; builtin eval "set -- $(builtin trap -p ERR)"; [[ ${3-} == "$__rb_trap" ]] || __rb_handler=${3-}; set -E; builtin trap "$__rb_trap" ERR; return "$__rb_c"; }',
    // Bash calls this function in place of its message, in a condition too.
    `command_not_found_handle() { ! ${isInPage} || __rb_n not-found 127 "\${BASH_LINENO[0]}"; builtin printf '%s: line %s: %s: command not found\\n' "\${BASH_SOURCE[1]:-$0}" "\${BASH_LINENO[0]}" "$1" >&2; builtin exit 127; }`,
    'set -E; trap "$__rb_trap" ERR',
  ].join('; ');
}

/**
 * Returns one line that runs `code` until something in it fails. The loop is what the trap leaves. Only the code itself
 * gets standard error, so that `set -x` shows nothing of the rest.
 */
export function untilFailure(
  code: string,
  { beginsEarly, mergesStderr }: { readonly beginsEarly: boolean; readonly mergesStderr: boolean },
): string {
  const begin = `__rb_begin '${beginsEarly ? 1 : ''}'`;
  const lastStatus = '__rb_return "${__rb_r-0}" && \\builtin :';
  const run = `\\builtin eval ${quoteForBash(code)} 2>&${mergesStderr ? 1 : 23} 23>&-`;
  return `{ ${begin}; for __rb_once in 1; do ${lastStatus}; ${run}; __rb_status=$?; done; __rb_end; } 23>&2 2>/dev/null`;
}

/** Bash code for the end of a step. A job started with `&` keeps the old number, so its lines are not taken for a later step's. */
export function countStep(mark: string): string {
  return `__rb_step=$((\${__rb_step:-0} + 1)); builtin printf '${mark} N next 0 0 %s\\n' "$__rb_step" >&21`;
}

export type Failures = Pick<Observation, 'failed' | 'pipeCodes'>;

/** A loop may fail without end: only the first and the last ones are kept. */
const keptMax = 40;

/** Collects the markers of `failureTraps`. */
export class FailureLog {
  #step = 0;
  #failed: FailedCommand[] = [];
  /** A job's failure waits for the end of a step, because the runner's own questions have no verdict. */
  #failedJob: FailedCommand | undefined;
  readonly #pipeCodes = new Set<number>();

  /** False if the rest of a marker's line says something else. */
  read(rest: string): boolean {
    const [, kind, ...numbers] = /^ N (\S+) (\d+) (\d+) (\d+)$/.exec(rest) ?? [];
    const [exitCode = 0, line = 0, step = 0] = numbers.map(Number);
    if (kind === 'next') this.#step = step;
    else if (kind === 'job') this.#failedJob ??= { kind, exitCode, line };
    else if (kind === 'end') this.#takeFailedJob();
    else if (kind !== undefined && step < this.#step) return true;
    else if (kind === 'pipe') this.#pipeCodes.add(exitCode);
    else if (kind === 'early' || kind === 'not-found' || kind === 'other') {
      if (this.#failed.length === keptMax) this.#failed.splice(keptMax / 2, 1);
      this.#failed.push({ kind, exitCode, line });
    }
    return rest.startsWith(' N ');
  }

  #takeFailedJob(): void {
    if (this.#failedJob !== undefined) this.#failed.push(this.#failedJob);
    this.#failedJob = undefined;
  }

  /** Those since the last call. */
  take(): Failures {
    const [failed, pipeCodes] = [this.#failed, [...this.#pipeCodes]];
    this.#pipeCodes.clear();
    this.#failed = [];
    return { ...(failed.length > 0 && { failed }), ...(pipeCodes.length > 0 && { pipeCodes }) };
  }
}
