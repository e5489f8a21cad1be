// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that watch `eval`. Text that is put together while the step runs can have no checks
// inside, so the ERR trap stands in for them as long as that text runs.
import { quoteForBash } from '../quote.ts';

/** An arithmetic error would end only the trap, so it leaves the subshell, the function or the step by itself. */
const evalTrap = [
  '{ __rb_check _ $? eval_error "$BASH_COMMAND" _ || [[ 1 ]]; } 2>/dev/null',
  'if [[ ! -e ${__rb_step_is[stop]} || -z ${__rb_step_is[eval]} ]]; then [[ 1 ]]',
  'elif [[ $BASHPID != "$$" ]]; then \\builtin exit 1',
  'elif [[ ${FUNCNAME[0]-} ]]; then \\builtin return 1',
  'else \\builtin break 9999; fi',
].join('; ');

export const evalChecks = `
# Usage: __rb_begin_eval LINE CONSEQUENCE IS_STRICT ERR_TRAP_OF_PAGE
__rb_begin_eval() {
  __rb_choose "$3"
  [[ $__rb_choice == 1 && -z $4 ]] || return 0
  __rb_choose "$2"
  # These are its depth, its line, whether it is the last command, and the page's own options.
  __rb_evaluates=("$__rb_depth" "$1" "$__rb_choice" "$-")
  __rb_step_is[eval]=1
  builtin set -E
  builtin trap ${quoteForBash(evalTrap)} ERR
}

# Usage: __rb_eval_error COMMAND
__rb_eval_error() {
  ((__rb_depth == __rb_evaluates[0] && __rb_status != 141)) || return 0
  case $__rb_status:$1 in 1:'(('* | 1:'let '* | 1:*'read '*) return 0 ;; esac
  if ((__rb_evaluates[2])); then __rb_record other "$__rb_status" "\${__rb_evaluates[1]}"
  else __rb_record early "$__rb_status" "\${__rb_evaluates[1]}"; fi
}

__rb_end_eval() {
  [[ \${__rb_step_is[eval]} ]] && ((__rb_depth <= __rb_evaluates[0])) || return 0
  __rb_step_is[eval]=
  [[ $(builtin trap -p ERR) != *__rb_check* ]] || builtin trap - ERR
  [[ \${__rb_evaluates[3]} == *E* ]] || builtin set +E
}`;
