// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that compare an exit code with a rule of `writeRule`.
import { accepts } from './exit-rule.ts';

/**
 * Standard error, on descriptor 23, is a named pipe or a file, and each write sets its time. So a command was quiet if a
 * file that was touched before it is the newer one. Older releases of bash compare only seconds, and `test` does better.
 */
const messages = `
__rb_is_quiet() {
  local __rb_file=\${__rb_marks[__rb_depth]-}
  [[ $__rb_file -nt /dev/fd/23 ]] || command -p env test "$__rb_file" -nt /dev/fd/23
}

# The clock of files has ticks, so an earlier message may still have the same time. One that keeps coming counts.
__rb_mark() {
  local __rb_try
  __rb_marks[__rb_depth]=$__rb_d/mark-$BASHPID-$__rb_depth
  for __rb_try in {1..25}; do
    __rb_touch "\${__rb_marks[__rb_depth]}" && __rb_is_quiet && break
  done
}`;

export const ruleChecks = `${messages}

# Usage: __rb_accepts RULE CODE
__rb_accepts() {
  (($2 != 0)) || return 0
  # The reader of a pipe has seen enough.
  [[ $2 != 141 || $BASHPID == "$$" ]] || return 0
  [[ -z \${__rb_step_is[job]} ]] || ! __rb_was_killed "$2" || return 0
  [[ $1 != *@* || ! -e $__rb_d/judged-\${__rb_step_is[token]}-\${1#*@} ]] || return 0
  local __rb_answers=\${1#*:}
  __rb_choose "\${1%:*}"
  ! __rb_is_among "\${__rb_choice,}" ".\${__rb_answers%@*}." "$2" || return 0
  # Unlike [[, test does not heed the page's nocasematch.
  builtin test "$__rb_choice" != "\${__rb_choice,}" && (($2 != 126 && $2 != 127)) && __rb_is_cut_off
}

# Usage: __rb_is_among LETTER ANSWERS CODE
__rb_is_among() {
  [[ $1 != ${accepts.nothing} ]] || return 1
  # A function passes on an exit code that the checks in it have judged.
  [[ \${__rb_step_is[open]} || \${__rb_step_is[judged]} != "$((__rb_depth + 1))/$3" ]] || return 0
  case $1 in
    ${accepts.anything}) return 0 ;;
    ${accepts.judgedInside}) [[ -z \${__rb_step_is[open]} ]] ;;
    ${accepts.ownCode}) (($3 < 126)) ;;
    ${accepts.started}) (($3 != 126 && $3 != 127)) ;;
    ${accepts.connected}) (($3 != 126 && $3 != 127 && $3 != 255)) ;;
    ${accepts.answer}) [[ $2 == *."$3"[.m]* ]] ;;
    ${accepts.quietAnswer}) __rb_is_quiet_answer "$2" "$3" ;;
    ${accepts.endOfInput}) [[ ! /dev/stdin -ef /dev/null ]] && __rb_is_quiet_answer "$2" "$3" ;;
  esac
}

# Usage: __rb_is_quiet_answer ANSWERS CODE. Under set -x, no command is quiet.
__rb_is_quiet_answer() {
  [[ $1 == *."$2".* ]] || { [[ $1 == *."$2"m.* ]] && { [[ $- == *x* ]] || __rb_is_quiet; }; }
}

# A pipe that has no reader counts as ready. A reader that has seen enough may need a moment to end, and without the
# second look, that race would decide about a writer that has failed just then.
__rb_is_cut_off() {
  [[ \${__rb_step_is[writer]} && -p /dev/fd/1 ]] || return 1
  builtin read -t 0 -u 1 || { command -p sleep 0.05; builtin read -t 0 -u 1; }
}`;
