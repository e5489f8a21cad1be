// The functions of the page's shell that collect the exit codes of jobs, which a step starts with `&`.
import { accepts } from './exit-rule.ts';

export const jobChecks = `
# __rb_jobs has, for each job's process, the process that has started it, its line, and the stop file of its step.
__rb_before_job() { __rb_step_is[job]+=1; }

# Usage: __rb_after_job LINE IS_WATCHED
__rb_after_job() {
  __rb_step_is[job]=\${__rb_step_is[job]%1} __rb_step_is[open]=
  __rb_choose "$2"
  [[ $__rb_choice == 0 ]] || __rb_jobs[$!]="$BASHPID $1 \${__rb_step_is[stop]}"
}

# A signal ends a job on purpose if the page has a command that sends one.
__rb_was_killed() { (($1 > 128 && $1 < 160)) && [[ -e $__rb_d/kills ]]; }

# Usage: __rb_collect PROCESS. It waits for the job, and records its failure.
__rb_collect() {
  local __rb_code=0 __rb_line=\${__rb_jobs[$1]-}
  [[ $__rb_line == "$BASHPID "* ]] || return 0
  __rb_line=\${__rb_line#* }
  builtin unset "__rb_jobs[$1]"
  builtin wait "$1" 2>|"$__rb_d/wait-$BASHPID" || __rb_code=$?
  # Bash complains about a job that the page has disowned.
  [[ $__rb_code != 127 || ! -s $__rb_d/wait-$BASHPID ]] || return 0
  ((__rb_code == 0)) || __rb_was_killed "$__rb_code" || __rb_record job "$__rb_code" "\${__rb_line%% *}"
}

__rb_collect_own() {
  local __rb_job
  for __rb_job in "\${!__rb_jobs[@]}"; do
    [[ \${__rb_jobs[__rb_job]} != *" \${__rb_step_is[stop]}" ]] || builtin kill -0 "$__rb_job" || __rb_collect "$__rb_job"
  done
}
# The jobs of a step that was stopped must not fail its next attempt too.
__rb_forget_own() {
  local __rb_job
  for __rb_job in "\${!__rb_jobs[@]}"; do
    [[ \${__rb_jobs[__rb_job]} != *" \${__rb_step_is[stop]}" ]] || builtin unset "__rb_jobs[$__rb_job]"
  done
}

__rb_collect_ended() { __rb_collect_own; __rb_follow_stop; }

# Usage: __rb_before_wait IS_WATCHED. A plain wait ends with 0, and forgets the exit codes of all jobs.
__rb_before_wait() {
  local __rb_job
  __rb_choose "$1"
  [[ $__rb_choice == 1 ]] || __rb_jobs=()
  for __rb_job in "\${!__rb_jobs[@]}"; do __rb_collect "$__rb_job"; done
  __rb_follow_stop
}

# Usage: __rb_after_wait LINE CONSEQUENCE RULE IS_WATCHED LAST_ARGUMENT PROCESS…
# The exit code of wait is that of one job, which the page may handle. Bash discards those of the others.
__rb_after_wait() {
  local __rb_job __rb_named __rb_is_known=
  __rb_choose "$4"
  for __rb_job in "\${!__rb_jobs[@]}"; do
    ! builtin kill -0 "$__rb_job" || continue
    # After wait -n or wait %1, the failure that the page has seen may be that of any job that has ended.
    if [[ $5 == "$__rb_job" || ($5 == [%-]* && $__rb_status != 0) ]]; then
      __rb_is_known=1
      builtin unset "__rb_jobs[$__rb_job]"
    fi
    for __rb_named in "\${@:6}"; do
      [[ $__rb_named == "$__rb_job" || $__rb_named == all ]] || continue
      if ((__rb_choice)); then __rb_collect "$__rb_job"; else builtin unset "__rb_jobs[$__rb_job]"; fi
    done
  done
  # Bash ends with 127 for a process that is not its child.
  if __rb_was_killed "$__rb_status" || [[ $__rb_status == 127 && -z $__rb_is_known ]]
  then __rb_after "$1" "$2" ${accepts.anything}: ${accepts.anything}:
  else __rb_after "$1" "$2" "$3" "$3"; fi
}`;
