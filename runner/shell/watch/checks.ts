// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that watch a step, and stop it at its first failure.
//
// `set -e` would end the shell, which later steps need. So a check leaves only the step, by an arithmetic error, after
// which bash drops the command that it was running. A *stop file* with the exit code tells the step's other processes.
//
// Every name begins with `__rb_`, because a page may have made any other read-only. What changes is kept in arrays, which
// `set -a` does not export. In `__rb_step_is`:
//   running   not empty while a step runs
//   stop      the path of the stop file
//   shift     by how much the shell's line numbers are too high
//   line      the line of the step's statement that has begun and not ended
//   open      not empty from the check before a command until the next check
//   judged    the depth of functions and the exit code that the last check has seen
//   writer    not empty in a process that writes into a pipe
//   token     names the pipeline that this process, or its parent, has begun last
//   parent    the token that this process has inherited
//   trapped   the process that runs one of the page's traps
//   job       not empty in a process that was started with `&`
//   waits     not empty once the page has asked about a job, as with `wait $PID`
//   eval      not empty while the ERR trap watches an `eval`
import { quoteForBash } from '../quote.ts';
import { allContexts } from './context.ts';
import { evalChecks } from './eval-checks.ts';
import { accepts } from './exit-rule.ts';
import { jobChecks } from './job-checks.ts';
import { loopChecks } from './loop-checks.ts';
import { ruleChecks } from './rule-checks.ts';
import { stopWord, subshellChecks } from './subshell-checks.ts';
import { writerChecks } from './writer-checks.ts';

/** A function that foreign code calls, such as a library's `retry`, may well be allowed to fail. */
const unknownCaller = allContexts.findIndex(({ tolerance }) => tolerance === 'handled');

const withCapitals = (letters: string) => letters + letters.toUpperCase();
/** The letters that accept a plain no, and those that accept any exit code 1. */
const anyNo = withCapitals(accepts.answer + accepts.quietAnswer);
const anyOne = withCapitals(accepts.started + accepts.connected);

const dispatch = `
# Usage: __rb_check _ STATUS NAME WORD… LAST_ARGUMENT
# Bash copies a function for each call, so this one is short. It settles the usual cases around a line and after a single command.
__rb_check() {
  # In a trap, bash leaves this variable alone. A trap cleans up after a stop, so it is not watched.
  __rb_command[0]=$BASH_COMMAND
  case $3/$#/$2/\${7-} in after/9/0/* | after/9/*/${accepts.anything}:* | after/9/1/[${anyNo}]:1 | after/9/1/[${anyOne}]:*)
    [[ -e \${__rb_step_is[stop]} || \${__rb_step_is[eval]} || $__rb_command != __rb_command* ]] ||
      { __rb_step_is[open]= __rb_step_is[judged]=$((\${#FUNCNAME[@]} + 1))/$2; return "$2"; } ;;
  vouch/*/0/*) return 0
  esac
  if [[ $3 == *_line && $__rb_command == __rb_command* && \${__rb_step_is[running]} && -z \${__rb_step_is[trapped]} ]]; then
    [[ $3 == open_line ]] || { __rb_step_is[line]=; return "$2"; }
    [[ -e \${__rb_step_is[stop]} || \${__rb_step_is[line]} || \${!__rb_jobs[*]} ]] || { __rb_step_is[line]=$4; return "$2"; }
  fi
  __rb_dispatch "$@"
}

__rb_dispatch() {
  local __rb_status=$2 __rb_depth=\${#FUNCNAME[@]} __rb_caller __rb_choice
  if [[ $__rb_command != __rb_command* && $3 != leave && $3 != eval_error ]]; then __rb_step_is[trapped]=$BASHPID
  elif [[ \${__rb_step_is[trapped]} == "$BASHPID" ]]; then __rb_step_is[trapped]=; fi
  if [[ \${__rb_step_is[running]} && -z \${__rb_step_is[trapped]} ]]; then
    __rb_caller=\${__rb_callers[__rb_depth]-${unknownCaller}}
    "__rb_$3" "\${@:4:$# - 4}"
  fi
  return "$__rb_status"
}

# Sets __rb_choice to the character of a word that belongs to the context of the function's caller.
__rb_choose() { __rb_choice=\${1:__rb_caller % \${#1}:1}; }`;

const stopping = `
# Empties a file. A step may have removed the folder, with all other temporary files.
__rb_touch() { >|"$1" || { command -p mkdir -m 700 "$__rb_d" && >|"$1"; }; }

# Usage: __rb_report KIND CODE LINE
__rb_report() { __rb_n "$1" "$2" "$(($3 + \${__rb_step_is[shift]}))"; }

# Usage: __rb_record KIND CODE LINE. Only the first failure of a step counts.
__rb_record() {
  [[ ! -e \${__rb_step_is[stop]} ]] || return 0
  # The step may end as soon as the file is there, and a later report would count against the next one.
  if [[ \${__rb_step_is[job]} ]]; then __rb_n job "$2" "$3"; else __rb_report "$@"; fi
  __rb_touch "\${__rb_step_is[stop]}"
  builtin echo "$2" >>"\${__rb_step_is[stop]}"
}

__rb_read_stop() {
  __rb_status=
  IFS= builtin read -r __rb_status <"\${__rb_step_is[stop]}"
  __rb_status=\${__rb_status:-1}
}

__rb_abort() {
  __rb_read_stop
  [[ $BASHPID == "$$" ]] || builtin exit "$__rb_status"
  builtin : $((${stopWord} / 0))
}

# These two return in the writer of a pipe, which stops only before its next change.
__rb_stop() { __rb_record "$@"; __rb_is_writing || __rb_abort; }
__rb_follow_stop() { [[ ! -e \${__rb_step_is[stop]} ]] || __rb_is_writing || __rb_abort; }`;

const commands = `
# Usage: __rb_open_line LINE. After an error in an expansion, such as a division by zero, bash drops the rest of a line.
__rb_open_line() {
  __rb_follow_stop
  [[ -z \${__rb_step_is[line]} ]] || __rb_stop early 1 "\${__rb_step_is[line]}"
  __rb_step_is[line]=$1
  [[ \${__rb_step_is[waits]} ]] || __rb_collect_ended
}
__rb_close_line() { __rb_step_is[line]=; }

# Usage: __rb_before CONTEXTS LOOKS_AT_MESSAGES MEMBERS
__rb_before() {
  [[ \${__rb_step_is[waits]} ]] || __rb_collect_own
  [[ ! -e \${__rb_step_is[stop]} ]] || { __rb_is_writing && ! __rb_may_change "$3"; } || __rb_abort
  __rb_members[__rb_depth]=$3
  __rb_begin_command "$1"
  (($2 == 0)) || __rb_mark
}

# Usage: __rb_begin_command CONTEXTS. If the command is a function, it runs in that context.
__rb_begin_command() {
  local __rb_other
  __rb_step_is[open]=1
  for __rb_other in "\${!__rb_callers[@]}"; do
    ((__rb_other <= __rb_depth)) || builtin unset '__rb_callers[__rb_other]'
  done
  __rb_choose "$1"
  __rb_callers[__rb_depth + 1]=$((64#$__rb_choice))
  [[ \${__rb_step_is[token]} == "$BASHPID"-* ]] || __rb_step_is[parent]=\${__rb_step_is[token]}
  __rb_step_is[token]=$BASHPID-$((++__rb_pipelines_begun[0]))
}

# Usage: __rb_after LINE CONSEQUENCE RULES RULES_WITH_PIPEFAIL CODE…
__rb_after() {
  local __rb_line=$1 __rb_consequence=$2 __rb_rules=$4, __rb_code __rb_failure=0 __rb_others=()
  __rb_end_eval
  __rb_follow_stop
  [[ -o pipefail ]] || __rb_rules=$3,
  builtin shift 4
  # A compound command whose redirection has failed leaves PIPESTATUS alone.
  [[ $__rb_rules == *,*, ]] || builtin set -- "$__rb_status"
  for __rb_code; do
    [[ $__rb_rules ]] || break
    [[ $__rb_code == 141 && $__rb_rules == *,*, ]] || __rb_accepts "\${__rb_rules%%,*}" "$__rb_code" || {
      ((__rb_failure == 0)) || __rb_others+=("$__rb_failure")
      __rb_failure=$__rb_code
    }
    __rb_rules=\${__rb_rules#*,}
  done
  __rb_step_is[open]= __rb_step_is[judged]=$__rb_depth/$__rb_status
  [[ $__rb_failure != 0 && ! -e \${__rb_step_is[stop]} ]] || { __rb_follow_stop; return 0; }
  ! __rb_postpone "$__rb_consequence" "$__rb_failure" "$__rb_line" || return 0
  for __rb_code in \${__rb_others[@]+"\${__rb_others[@]}"}; do __rb_n pipe "$__rb_code" 0; done
  __rb_choose "$__rb_consequence"
  if [[ $__rb_choice != 1 ]]; then __rb_stop early "$__rb_failure" "$__rb_line"
  elif ((__rb_status != __rb_failure)); then __rb_stop other "$__rb_failure" "$__rb_line"
  # Nothing follows, so an exit code that bash passes on needs no stop.
  elif [[ -z \${__rb_step_is[job]} ]]; then __rb_report other "$__rb_failure" "$__rb_line"; fi
}

# Usage: __rb_negation LINE CONSEQUENCE RULES RULES_WITH_PIPEFAIL RULE_OF_RESULT CODE…
__rb_negation() {
  local __rb_result=$__rb_status __rb_codes=("\${@:6}")
  __rb_status=\${__rb_codes[\${#__rb_codes[@]} - 1]}
  __rb_after "$1" "\${2//1/0}" "$3" "$4" "\${@:6}"
  __rb_status=$__rb_result
  __rb_after "$1" "$2" "$5" "$5"
}`;

const steps = `
__rb_check=__rb_check __rb_empty= __rb_success=('') __rb_steps_begun=(0) __rb_pipelines_begun=(0)
__rb_callers=() __rb_marks=() __rb_jobs=() __rb_evaluates=() __rb_tries=() __rb_try_owners=() __rb_members=()
declare -A __rb_last_errors=()
declare -A __rb_step_is=([running]= [stop]= [shift]=0 [line]= [open]= [trapped]= [job]= [waits]= [eval]=)
__rb_step_is+=([judged]= [writer]= [token]= [parent]=)

__rb_return() { return "$1"; }

# Usage: __rb_begin SHIFT WAITS KILLS
__rb_begin() {
  __rb_step_is[running]=1 __rb_step_is[line]= __rb_step_is[open]= __rb_step_is[job]= __rb_step_is[trapped]= __rb_step_is[shift]=$1
  __rb_step_is[stop]=$__rb_d/stop-$BASHPID-$((++__rb_steps_begun[0]))
  __rb_callers=() __rb_tries=() __rb_try_owners=() __rb_members=() __rb_last_errors=() __rb_result=(1)
  (($2 == 0)) || __rb_step_is[waits]=1
  (($3 == 0)) || __rb_touch "$__rb_d/kills" || [[ 1 ]]
}

__rb_end() {
  local __rb_status=\${__rb_result[0]} __rb_depth=0
  { __rb_end_eval; __rb_collect_own; } || [[ 1 ]]
  [[ ! -e \${__rb_step_is[stop]} ]] || { __rb_forget_own; __rb_read_stop; } || [[ 1 ]]
  __rb_step_is[running]=
  __rb_n end 0 0
  return "$__rb_status"
}

# Bash calls this function in place of its message. A file that the page has read with source is a program of its own.
command_not_found_handle() {
  [[ \${BASH_SOURCE[1]-} && \${BASH_SOURCE[1]} != "\${BASH_SOURCE[0]-}" ]] || __rb_n not-found 127 "\${BASH_LINENO[0]}"
  builtin printf '%s: line %s: %s: command not found\\n' "\${BASH_SOURCE[1]:-$0}" "\${BASH_LINENO[0]}" "$1" >&2
  builtin exit 127
}`;

/**
 * Returns one line that defines the checks. They keep files in the folder `$__rb_d`, and print the markers
 * `N KIND CODE LINE STEP` to descriptor 21, if that is open.
 */
export function defineChecks(mark: string): string {
  const notify = `__rb_n() { { builtin printf '${mark} N %s %s %s %s\\n' "$@" "\${__rb_step:-0}" >&21; } 2>/dev/null || [[ 1 ]]; }`;
  const parts = [
    notify,
    dispatch,
    stopping,
    ruleChecks,
    commands,
    subshellChecks,
    writerChecks,
    loopChecks,
    evalChecks,
    jobChecks,
  ];
  // The text goes into each shell's script file, which a nearly full disk must still hold.
  const code = [...parts, steps].join('\n').replaceAll(/^\s*(?:#.*\n\s*)*/gm, '');
  return `builtin eval ${quoteForBash(code)}`;
}

export interface WatchedCode {
  readonly code: string;
  /** The step asks about its jobs, so the checks must leave them alone until it ends. */
  readonly waits: boolean;
  /** The step has a command such as `kill`. */
  readonly kills: boolean;
}

/**
 * Returns one line that runs code with checks, which begins in `line` of its page. The loop is what a failure in `eval`
 * leaves. Only the code itself gets standard error, so that `set -x` shows nothing of the rest.
 */
export function runWatched(
  { code, waits, kills }: WatchedCode,
  line: number,
  mergesStderr: boolean,
): string {
  const begin = `__rb_begin "$((LINENO - ${line}))" ${Number(waits)} ${Number(kills)}`;
  const lastStatus = '__rb_return "${__rb_r-0}" && \\builtin :';
  // Otherwise `eval` would fail too, and the page's ERR trap would be called twice.
  const keepStatus = '{ __rb_result=("$?"); } 2>/dev/null';
  const keepSyntaxError = '__rb_result[0]=$(($? ? $? : __rb_result[0]))';
  const run = `\\builtin eval ${quoteForBash(`${code}\n${keepStatus}`)} 2>&${mergesStderr ? 1 : 23}`;
  return `{ ${begin}; for __rb_once in 1; do ${lastStatus}; ${run}; ${keepSyntaxError}; done; __rb_end && [[ 1 ]]; } 23>&2 2>/dev/null`;
}
