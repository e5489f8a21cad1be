// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Shell code for a live system, where a service that a step has started must outlive the page's shell.
//
// All processes of the steps share one process group, so the agent notes after each step which of them exist. The file
// `lasting` lists those that stay. Ending the shell ends the group's other members: the shell itself, the step that is
// running, and `background` steps.
import { backgroundMark } from './background-mark.ts';

/** `__rb_v GROUP [PID...]` looks at these processes, or at all. It sets `__rb_vs` to the members that end, and `__rb_vn` to those that no list accounts for. */
export const sortMembers = [
  '__rb_v() { local f s p up=() is=() all=("${@:2}"); __rb_vs=; __rb_vn=',
  '  if [[ -e /proc/self/stat ]]; then (($# > 1)) || all=(/proc/[0-9]*)',
  '    for f in "${all[@]#/proc/}"; do builtin read -r s </proc/$f/stat || continue',
  // Splitting a line costs as much as reading it, and most processes have nothing to do with the group.
  '    [[ $s == *" $1 "* ]] || continue; s=(${s##*\\) })',
  '    [[ ${s[2]} == "$1" && ${s[0]} != Z ]] && up[f]=${s[1]}; done',
  '  else while builtin read -r -a s; do [[ ${s[2]} == "$1" && ${s[3]} != Z* ]] && up[${s[0]}]=${s[1]}',
  '    done < <(command ps -A -o pid= -o ppid= -o pgid= -o stat=); fi',
  '  for p in $(<"$__rb_d/lasting"); do is[p]=stays; done',
  '  for f in "$__rb_d"/job-*/pid; do for p in $(<"$f"); do is[p]=ends; done; done',
  '  local jobs=("$__rb_d"/job-*)',
  '  for p in "${!up[@]}"; do',
  // Reading an environment takes bash a millisecond, and its mark only counts while a job has a folder.
  '    [[ -e $jobs ]] &&',
  `    while builtin read -r -d '' s; do [[ $s == ${backgroundMark}=job-* && -d $__rb_d/\${s#*=} ]] && is[p]=ends; done </proc/$p/environ`,
  '    s=; for ((f = p; f > 0; f = ${up[f]:-0})); do s+=${is[f]}; done',
  '    [[ $s == *stays* && $s != *ends* ]] || __rb_vs+=" $p"; [[ $s || $p == "$1" ]] || __rb_vn+=" $p"',
  '  done; __rb_va=${!up[*]}; [[ $__rb_vs ]]; }',
].join('\n');

/** With more new processes than this since the last look, the numbers may have begun again, so all are looked at. */
const newProcessesMax = 400;

/**
 * `__rb_t` sets `__rb_tp` to the pids that have been given out since the look before the last, or to nothing if it cannot
 * tell. A process can only join the group by being forked, so the others of a busy host need not be read. The overlap
 * finds one that had its number, but was not listed yet.
 */
const listNewPids = [
  '__rb_t() { local k n l p; __rb_tp=; builtin read -r l </proc/sys/kernel/ns_last_pid',
  '  while builtin read -r k n; do [[ $k != processes ]] || break; done </proc/stat',
  '  set -- $__rb_th "${n:-0}" "${l:-0}"; __rb_th=${*: -4}; (($# > 2)) || { __rb_th=$*; return; }',
  `  (($1 > 0 && $2 > 0 && n - $1 <= ${newProcessesMax} && l >= $2 && l - $2 <= ${newProcessesMax})) || return`,
  '  for ((p = $2; p <= l; p++)); do __rb_tp+=" $p"; done; }',
].join('\n');

/**
 * The head of a loop that lasts as long as the grace between TERM and KILL, with a pause of 50 ms in its body. It looks
 * at the clock too: on a busy host each round takes much longer, and the runner would cut the connection before KILL.
 */
export function duringGrace(graceMs: number): string {
  const last = `t = SECONDS + ${Math.ceil(graceMs / 1000)}`;
  return `for ((i = 0, ${last}; i < ${Math.ceil(graceMs / 50)} && SECONDS <= t; i++))`;
}

/** Defines the agent's `__rb_n`, `__rb_i` and `__rb_k`. */
export function lastingRequests(graceMs: number): string {
  return [
    ': >"$__rb_d/lasting"',
    sortMembers,
    listNewPids,
    '__rb_n() { __rb_t; [[ $__rb_va ]] || __rb_tp=',
    '  __rb_v "$(<"$__rb_d/pid")" ${__rb_tp:+$__rb_va $__rb_tp}; builtin echo $__rb_vn >>"$__rb_d/lasting"; }',
    '__rb_i() { __rb_told=yes; __rb_v "$(<"$__rb_d/pid")" && kill -INT $__rb_vs; }',
    '__rb_k() { local b i t p told=(); b=$(<"$__rb_d/pid") || return; builtin printf . >&29',
    // A step that has ended the shell itself was not stopped by anybody.
    '  [[ $__rb_told ]] || kill -0 $b || __rb_n',
    // A process that was forked during one look is only seen by the next. Each gets TERM once.
    `  ${duringGrace(graceMs)}; do __rb_v $b || return`,
    '    for p in $__rb_vs; do [[ ${told[p]} ]] || { told[p]=1; kill -TERM $p; kill -CONT $p; }; done',
    '    command sleep 0.05; done',
    '  for i in 1 2 3; do __rb_v $b || return; kill -KILL $__rb_vs; done; }',
    // What stays may still write to the output of its step. It would get SIGPIPE without a reader.
    '__rb_o() { local f; set -m; for f in o e; do exec 31<"$__rb_d/$f"',
    "  ( trap '' HUP; exec <&31 24>&- 25>&- 28>&- 29>&- 31<&-; exec -c cat ) & done; }",
  ].join('\n');
}

/**
 * For the watchdog of the page's shell, when the agent has died. It is a member of the group itself. If somebody
 * has removed the folder, nothing tells a service from the rest, and only the shell is ended.
 */
export const endWithoutAgent =
  '{ __rb_vs=$$; builtin eval "$(<"$__rb_d/sort")"; __rb_v $$; for __rb_x in $__rb_vs; do [[ $__rb_x == "$BASHPID" ]] || builtin kill -KILL $__rb_x; done; }';

/** Lets the processes that have started since the last request outlive the shell. */
export const settleRequest = '__rb_n\n';
