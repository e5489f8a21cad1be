// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The shell code for a target that shares neither files nor extra file descriptors with the runner.
//
// Two shells run on the target. The *agent* is started by the prefix. It reads requests from its standard input, one
// per line, and acts for the runner. It starts the *page's shell* with its own script file, like the runner does
// locally, so that steps behave the same everywhere. Output of the page's shell goes through named pipes (which support
// opening `/dev/stderr`) and one `cat` each to the agent's two output streams.
//
// Descriptors of the page's shell, as locally: 20 gate, 21 and 22 the steps' output and error, 26 lifeline.
// Descriptors of the agent: 24 and 25 those two pipes, 23 and 27 the script, 28 the gate, 29 the lifeline.

import { duringGrace, endWithoutAgent, lastingRequests, sortMembers } from './lasting-processes.ts';
import {
  endAfterInterrupt,
  gateBytes,
  markByte,
  padFirstLine,
  provideUser,
  refuseOldBash,
} from './prelude.ts';
import { quoteForBash } from './quote.ts';
import { agentFolder } from './run-folder.ts';
import { defineChecks } from './watch/checks.ts';
import { countStep } from './watch/failure-log.ts';

export interface RemoteNames {
  /** Random, so that no output can be mistaken for a marker. */
  readonly nonce: string;
  /** Value of `RB_SESSION` in all processes of the run. */
  readonly runId: string;
  /** Milliseconds between TERM and KILL. */
  readonly graceMs: number;
  /** What the steps start may outlive the page's shell. Default: no. */
  readonly isLive?: boolean;
}

/** Bash expression for the session's folder on the target. */
export const remoteScratch = '"$__rb_d"';

const noFolder = 'Cannot write to `$TMPDIR` or `/dev/shm`: each is full, missing or read-only';

/** Markers contain after the nonce: `R VERSION` (ready), `D CODE` (step done), `X CODE` (page's shell exited), `F` (no room for the step). */
export function agentScript({ nonce, runId, graceMs, isLive = false }: RemoteNames): string {
  const mark = `\\036${nonce}`;
  const isolated = '28>&- 29>&-';
  const clean = ['BASH_ENV', 'ENV', 'SHELLOPTS', 'BASHOPTS', 'POSIXLY_CORRECT'];
  const unset = clean.map((name) => `-u ${name}`).join(' ');
  return `${[
    refuseOldBash,
    // Only the end of its input ends the agent. Signals are not ignored, because the page's shell would inherit that.
    'trap : HUP INT QUIT TERM PIPE',
    // The name contains the run's id: if the target is this host, the next start removes the folder of a killed agent.
    `for __rb_f in "\${TMPDIR:-/tmp}" /dev/shm ''; do [[ $__rb_f ]] || { builtin echo ${quoteForBash(noFolder)} >&2; exit 97; }`,
    `  __rb_d=$(command mktemp -d "$__rb_f/${agentFolder(runId)}XXXXXX" 2>/dev/null) || continue`,
    // A full disk may still take a folder, but no file with a content.
    '  builtin echo 2>/dev/null >"$__rb_d/pid" && break; command rm -rf -- "$__rb_d"; done',
    // From here on the folder exists. The agent may end before it sets the complete trap below.
    `trap 'command rm -rf -- "$__rb_d"' EXIT`,
    'command mkfifo -m 600 "$__rb_d/o" "$__rb_d/e" "$__rb_d/g" "$__rb_d/l" || exit 97',
    // Opened for reading and writing, which never blocks.
    'exec 24<>"$__rb_d/o" 25<>"$__rb_d/e" 28<>"$__rb_d/g" 29<>"$__rb_d/l"',
    `( exec 24>&- 25>&- ${isolated} </dev/null; exec cat <"$__rb_d/o" ) & __rb_c=$!`,
    `( exec 24>&- 25>&- ${isolated} </dev/null; exec cat <"$__rb_d/e" >&2 ) & __rb_c="$__rb_c $!"`,
    'exec >/dev/null 2>&1',
    // The script grows with every step, so it lies in memory if it can: a full disk must not stop the step that frees it.
    `__rb_b=${quoteForBash(pageShellPrelude(mark, runId, isLive))}`,
    `__rb_f=$(command mktemp /dev/shm/${agentFolder(runId)}XXXXXX) && builtin printf %s "$__rb_b" >"$__rb_f" ||`,
    '  { command rm -f -- "$__rb_f"; __rb_f=$__rb_d/script; builtin printf %s "$__rb_b" >"$__rb_f"; }',
    // The script keeps no name, because the person in an exercise must not find the code of its Cause.
    'exec 23<"$__rb_f" 27>>"$__rb_f"; command rm -f -- "$__rb_f"',
    ...(isLive ? [`builtin printf %s ${quoteForBash(sortMembers)} >"$__rb_d/sort"`] : []),
    // Job control gives the page's shell its own process group and the default signal handlers.
    'set -m',
    '( set -m; exec 30<"$__rb_d/l"',
    `  command env ${unset} RB_SESSION=${quoteForBash(runId)} __rb_d="$__rb_d" bash --norc --noprofile -s <&23 23<&- 24>&- 25>&- 27>&- 30<&- &`,
    '  builtin printf %s $! >"$__rb_d/pid"',
    '  wait $!; __rb_x=$?',
    `  builtin printf '${mark} X\\n' >&25; builtin printf '${mark} X %s\\n' $__rb_x >&24`,
    // Removes the folder if the agent has died.
    '  while builtin read -r -n1 -u30; do :; done; command rm -rf -- "$__rb_d"',
    `) </dev/null ${isolated} & __rb_w=$!`,
    'set +m',
    // Requests. The gate works with single bytes, as in the local shell.
    '__rb_s() { if builtin printf %s "$2" >&27; then builtin printf %s "$1" >&28',
    `  else builtin printf '${mark} F\\n' >&25; builtin printf '${mark} F\\n' >&24; fi; }`,
    isLive ? lastingRequests(graceMs) : endGroupRequest(graceMs),
    // At the end of the input, for any reason, everything is ended and removed.
    `trap '__rb_k; ${isLive ? '__rb_o; ' : ''}kill -KILL -- -$__rb_w; kill -KILL $__rb_c; command rm -rf -- "$__rb_d"' EXIT`,
  ].join('\n')}\n`;
}

/** Defines `__rb_i` and `__rb_k`, which interrupt and end the whole group. */
function endGroupRequest(graceMs: number): string {
  return [
    // Whether a process group has a member that is not a zombie. Zombies may remain for a while if init is slow.
    '__rb_l() { kill -0 -- -$1 || return; [[ -e /proc/self/stat ]] || return 0; local f s',
    '  for f in /proc/[0-9]*/stat; do builtin read -r s <$f || continue; s=(${s##*\\) })',
    '    [[ ${s[2]} == "$1" && ${s[0]} != Z ]] && return; done; return 1; }',
    '__rb_i() { local b; b=$(<"$__rb_d/pid") && kill -INT -- -$b; }',
    '__rb_k() { local b i t; b=$(<"$__rb_d/pid") || return; builtin printf . >&29',
    '  kill -TERM -- -$b; kill -CONT -- -$b',
    `  ${duringGrace(graceMs)}; do __rb_l $b || return; command sleep 0.05; done`,
    '  kill -KILL -- -$b; }',
  ].join('\n');
}

/** Lets the page's shell execute one more line of its script. */
export function stepRequest(text: string): string {
  return `__rb_s g ${quoteForBash(text)}\n`;
}

/** Repeats the step on the last line, or answers it. */
export function gateRequest(way: Exclude<keyof typeof gateBytes, 'next'>): string {
  return `__rb_s ${gateBytes[way]}\n`;
}

/** Does what Ctrl-C does in a terminal. */
export const interruptRequest = '__rb_i\n';

/** Ends the page's shell and its whole process group with TERM, then KILL. */
export const killRequest = '__rb_k\n';

function pageShellPrelude(mark: string, runId: string, isLive: boolean): string {
  return padFirstLine([
    'exec 20<"$__rb_d/g" 21>"$__rb_d/o" 22>"$__rb_d/e" 26<"$__rb_d/l"',
    'exec >/dev/null 2>&1',
    // Kills the group if the agent dies. Forked twice, so that `wait`, `jobs` and `$!` in a step do not see it.
    `( ( trap '' HUP INT QUIT TERM; exec 20<&- 21>&- 22>&- </dev/null; builtin read -r -n1 -u26 || ${isLive ? endWithoutAgent : 'builtin kill -KILL 0'} ) & )`,
    'exec 26<&-',
    `builtin export -n __rb_d; builtin export RB_SESSION=${quoteForBash(runId)}`,
    provideUser,
    endAfterInterrupt,
    'shopt -s expand_aliases',
    '__rb_r=0',
    '__rb_p() { [[ $- == *e* ]] || return $__rb_r; }',
    `__rb_m() { __rb_r=$1; ${countStep(mark)}; builtin printf '${mark} D\\n' >&22; builtin printf '${mark} D %s\\n' "$1" >&21; }`,
    '__rb_g() { builtin read -r -n1 -u20 __rb_x || builtin exit; }',
    defineChecks(mark),
    `builtin printf '${mark} R\\n' >&22; builtin printf '${mark} R %s\\n' "$BASH_VERSION" >&21`,
    '__rb_g',
  ]);
}

/** The beginning of every marker. */
export function remoteMark(nonce: string): Buffer {
  return Buffer.from(`${markByte}${nonce}`);
}
