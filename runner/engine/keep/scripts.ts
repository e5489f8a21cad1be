// The two scripts of a kept system. They need neither the runner nor the shell that called it. Pure.

import { expectedExitOf, listExitCodes } from '../../model/exit-code.ts';
import type { Step } from '../../model/runbook.ts';
import { quoteForBash as quote } from '../../shell/quote.ts';
import { shellTextOf } from '../../shell/step-code.ts';
import { defineChecks } from '../../shell/watch/checks.ts';

type Values = Readonly<Record<string, string>>;

export interface KeptShell {
  /** Command prefix that enters it. Empty: the local shell. */
  readonly prefix: readonly string[];
  readonly variables: Values;
  readonly steps: readonly Step[];
}

export interface KeptSystem {
  readonly folder: string;
  readonly runId: string;
  readonly cwd: string;
  readonly env: Values;
  /** The variables of the test that are not stored. The scripts take only these from the shell that calls them. */
  readonly inherited: readonly string[];
  /** Secrets that Teardown uses, and that only its caller can give it. */
  readonly needed: readonly string[];
  readonly login: KeptShell;
  readonly teardowns: readonly KeptShell[];
}

export function formatLogin(system: KeptSystem): string {
  const { prefix, variables } = system.login;
  return `${formatHead(system, "Opens the page's shell, or runs the arguments there.")}
${formatExports(variables)}
[ $# -gt 0 ] || set -- bash -i
exec ${prefix.map(quote).join(' ')} "$@"
`;
}

export function formatEnd(system: KeptSystem): string {
  const { folder, runId, needed, teardowns } = system;
  const handOn = needed.length > 0 ? `declare -p ${needed.join(' ')}; ` : '';
  const shells = teardowns.map(
    (shell) =>
      `{ ${handOn}printf '%s\\n' ${quote(formatTeardown(shell))}; } | ${shell.prefix.map(quote).join(' ')} bash >>"$__rb_log" 2>&1 || __rb_bad=1`,
  );
  return `${formatHead(system, 'Runs the Teardown that was left out, and removes this folder.')}
${needed.map((name) => `: "\${${name}:?export it first: Teardown needs it, and secrets are not stored}"`).join('\n')}
__rb_dir=${quote(folder)}
__rb_log=$__rb_dir/end.log __rb_bad=
${shells.join('\n')}
if [ -n "$__rb_bad" ] && [ "$1" != --force ]; then
  echo "Teardown failed: see $__rb_log. Try again, or add --force if the system is already gone." >&2
  exit 1
fi
__rb_find() { grep -lsxzF ${quote(`RB_SESSION=${runId}`)} /proc/[0-9]*/environ | cut -d / -f 3; }
for __rb_signal in TERM KILL; do
  for __rb_pid in $(__rb_find); do kill -s "$__rb_signal" "$__rb_pid" 2>/dev/null; done
  SECONDS=0
  while [ -n "$(__rb_find)" ] && ((SECONDS < 3)); do sleep 0.1; done
done
rm -rf "$__rb_dir" && echo Ended.
`;
}

function formatHead({ env, inherited, cwd }: KeptSystem, purpose: string): string {
  const kept = ['TERM', 'COLUMNS', 'LINES', ...inherited].map(quote).join('|');
  return `#!/usr/bin/env bash
# ${purpose}
for __rb_name in $(compgen -e); do
  case $__rb_name in ${kept}) ;; *) export -n "$__rb_name" && unset "$__rb_name" 2>/dev/null ;; esac
done
${formatExports(env)}
cd ${quote(cwd)} || exit`;
}

function formatExports(values: Values): string {
  return Object.entries(values)
    .map(([name, value]) => `export ${name}=${quote(value)}`)
    .join('\n');
}

/** Every step runs, in one shell. If a step ends that shell, the trap runs the rest in subshells. */
function formatTeardown({ variables, steps }: KeptShell): string {
  const texts = steps.map((step) => quote(shellTextOf(step)));
  // A step that fails leaves every loop around it, so each step has a line of its own.
  const calls = steps.map((_, index) => `eval "\${__rb_steps[${index}]}" </dev/null; __rb_next $?`);
  return `__rb_d=$(mktemp -d) || exit; ${defineChecks('')}
${formatExports(variables)}
__rb_steps=(${texts.join(' ')}) __rb_good=(${steps.map(formatGoodCodes).join(' ')}) __rb_at=0 __rb_bad=0
__rb_next() { [[ $1 == \${__rb_good[__rb_at]} ]] || __rb_bad=1; ((++__rb_at)); }
__rb_rest() {
  __rb_next $?; set +e
  while ((__rb_at < ${steps.length})); do (eval "\${__rb_steps[__rb_at]}") </dev/null; __rb_next $?; done
  command rm -rf "$__rb_d"; exit $__rb_bad
}
trap __rb_rest EXIT
${calls.join('\n')}
trap - EXIT
command rm -rf "$__rb_d"
exit $__rb_bad`;
}

/** As a pattern of the shell. */
function formatGoodCodes(step: Step): string {
  const code = expectedExitOf(step);
  if (code === 'any') return quote('*');
  return quote(code === 'failure' ? '[1-9]*' : `@(${listExitCodes(code).join('|')})`);
}
