// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The functions of the page's shell that watch subshells: substitutions, and the commands of a pipeline.

/** The word in bash's message about the arithmetic error that stops a command. */
export const stopWord = '__rb_stopped';

export const subshellChecks = `
# Usage: __rb_before_member CONTEXTS CONTEXTS_WITH_PIPEFAIL IS_WRITER NAME
__rb_before_member() {
  (($3 == 0)) || __rb_become_writer
  # Without the braces around it, a program that fails in a pipeline would not call the page's ERR trap.
  [[ $- != *E* || $4 == - || $BASHPID == "$$" ]] || builtin declare -F "$4" >/dev/null || builtin trap - ERR
  if [[ -o pipefail ]]; then __rb_begin_command "$2"; else __rb_begin_command "$1"; fi
}

# Usage: __rb_vouch OFFSET RULE. A file tells the parent that the exit code has been accepted. Its name has the token of
# the parent's pipeline, so that it cannot hide the failure of a later one.
__rb_vouch() {
  local __rb_token=\${__rb_step_is[token]}
  [[ $__rb_token != "$BASHPID"-* ]] || __rb_token=\${__rb_step_is[parent]}
  ! __rb_accepts "$2" "$__rb_status" || __rb_touch "$__rb_d/judged-$__rb_token-$1"
}

# Usage: __rb_judge_substitution LINE CONSEQUENCE RULE
__rb_judge_substitution() {
  __rb_accepts "$3" "$__rb_status" || __rb_postpone "$2" "$__rb_status" "$1" || __rb_record early "$__rb_status" "$1"
}

# Usage: __rb_substitution LINE CONSEQUENCE RULE IS_HARMLESS. It prints the offset for the expansion of writeGuard.
__rb_substitution() {
  local __rb_goes_on=
  (($4 == 0)) || ! __rb_is_writing || __rb_goes_on=1
  __rb_step_is[writer]=
  __rb_judge_substitution "$@" 2>/dev/null
  if [[ -e \${__rb_step_is[stop]} && -z $__rb_goes_on ]]; then builtin echo ${stopWord}/0; else builtin echo 0; fi
}

# Nobody sees the exit code of a process substitution, so its own process judges that.
__rb_enter() {
  __rb_become_writer
  builtin trap "{ __rb_check _ \\$? leave $1 $2 $3 _ && [[ 1 ]]; } 2>/dev/null" EXIT
}
__rb_leave() {
  [[ \${__rb_step_is[token]} != "$BASHPID"-* ]] || __rb_step_is[token]=\${__rb_step_is[parent]}
  __rb_judge_substitution "$@"
}`;
