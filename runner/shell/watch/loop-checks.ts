// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that watch a loop's condition. An error in there stops the step only if the loop ends.
//
// `__rb_tries` has a file for each condition that is running, the innermost last. Any process writes its error to that
// file. `__rb_try_owners` says which condition each file belongs to. `__rb_last_errors` has, for each loop that
// leaves with `break`, the error of its last attempt.
import { consequences } from './context.ts';

export const loopChecks = `
# Usage: __rb_before_try OFFSET
__rb_before_try() {
  __rb_tries+=("$__rb_d/try-$BASHPID-$((++__rb_pipelines_begun[0]))")
  __rb_try_owners+=("$__rb_depth/$1")
}

# Usage: __rb_postpone CONSEQUENCE CODE LINE. It fails unless the error has been left to a loop.
__rb_postpone() {
  __rb_choose "$1"
  [[ $__rb_choice == ${consequences.indexOf('retry')} ]] && ((\${#__rb_tries[@]} > 0)) || return 1
  [[ -s \${__rb_tries[-1]} ]] || builtin echo "$2 $3" >|"\${__rb_tries[-1]}"
}

# Usage: __rb_after_try OFFSET CONSEQUENCE ENDS_ON_SUCCESS [OFFSET_OF_LOOP]. It also ends inner conditions that were left with return.
__rb_after_try() {
  local __rb_owner= __rb_code= __rb_line
  while ((\${#__rb_tries[@]} > 0)) && [[ $__rb_owner != "$__rb_depth/$1" ]]; do
    __rb_owner=\${__rb_try_owners[-1]}
    if [[ -s \${__rb_tries[-1]} ]]; then
      IFS=' ' builtin read -r __rb_code __rb_line <"\${__rb_tries[-1]}"
      __rb_touch "\${__rb_tries[-1]}"
    fi
    builtin unset '__rb_tries[-1]' '__rb_try_owners[-1]'
  done
  [[ -z \${4-} ]] || __rb_last_errors[$__rb_depth/$4]=\${__rb_code:+$__rb_code $__rb_line}
  [[ $__rb_code ]] && (((__rb_status == 0) == $3)) || return 0
  __rb_postpone "$2" "$__rb_code" "$__rb_line" || __rb_stop early "$__rb_code" "$__rb_line"
}

# Usage: __rb_after_loop OFFSET CONSEQUENCE
__rb_after_loop() {
  local __rb_error=\${__rb_last_errors[$__rb_depth/$1]-}
  __rb_last_errors[$__rb_depth/$1]=
  [[ $__rb_error ]] || return 0
  __rb_postpone "$2" "\${__rb_error% *}" "\${__rb_error#* }" || __rb_stop early "\${__rb_error% *}" "\${__rb_error#* }"
}`;
