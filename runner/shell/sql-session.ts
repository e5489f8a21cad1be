// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The shell code that feeds an SQL step to psql.
//
// Behind `ssh` or a pooler, psql can outlive a step that the runner has given up. So psql gets each part of a change only
// when it has executed the one before. The feeder ends with the step, and psql then never sees the `COMMIT`.
//
// Before the runner's own `COMMIT`, the feeder reports the step as done, and reads the verdict from the shell's gate.
import type { SqlFacts, Step } from '../model/runbook.ts';
import { gateBytes } from './prelude.ts';
import { quoteForBash } from './quote.ts';
import {
  doneMark,
  readyMark,
  writeScriptUntilVerdict,
  writeSqlScript,
  writeVerdict,
} from './sql-script.ts';

/**
 * Prints `\set NAME '\101…' \\ `. As arguments, values would be read again by the shell behind a client such as `ssh`.
 * With every byte in octal, none can end the quotes in any encoding.
 */
const printValue = [
  '__rb_set() { local LC_ALL=C __rb_i __rb_c',
  `builtin printf '%s' "\\\\set $1 '"`,
  'for ((__rb_i = 0; __rb_i < ${#2}; __rb_i++)); do builtin printf -v __rb_c %d "\'${2:__rb_i:1}"',
  "builtin printf '\\\\%03o' $((__rb_c & 255)); done",
  `builtin printf '%s' "' \\\\\\\\ "; }`,
].join('; ');

const exitMark = '__rb_exit';
const unfinished = 'psql has ended before the end of the step';
const alreadySent = 'The COMMIT had been sent, so the change may have taken effect';

/**
 * Passes psql's standard error on without the marks, lets the feeder go on at each, and ends with psql's exit code. It
 * takes the line breaks after the parts out of the line numbers. With an argument, each part after the second may commit.
 */
const watchErrors = [
  "__rb_watch() { local LC_ALL=C __rb_line __rb_parts=0 __rb_done= __rb_place='^(psql:<stdin>:)([0-9]+)(:.*)';",
  'while IFS= builtin read -r __rb_line; do case $__rb_line in',
  `*${readyMark}) ((++__rb_parts == 1 || $# == 0)) || trap 'builtin echo ${alreadySent}; builtin exit 143' INT TERM;`,
  '  builtin echo >&"$__rb_go" ;;',
  `*${doneMark}) __rb_done=yes ;;`,
  `*${exitMark}=*) builtin printf %s "\${__rb_line%${exitMark}=*}";`,
  '  [[ ${__rb_line##*=} == 0 && -z $__rb_done ]] || return "${__rb_line##*=}";',
  '  break ;;',
  '*) [[ ! $__rb_line =~ $__rb_place ]] || __rb_line=${BASH_REMATCH[1]}$((BASH_REMATCH[2] - __rb_parts))${BASH_REMATCH[3]};',
  `  builtin printf '%s\\n' "$__rb_line" ;;`,
  `esac; done; builtin echo ${unfinished}; return 2; }`,
].join(' ');

/** Passes psql's standard output on, and tells the feeder when all of it has arrived. Behind `ssh`, it may lag behind the errors. */
const watchOutput = [
  '__rb_pass() { local LC_ALL=C __rb_line; while IFS= builtin read -r __rb_line; do case $__rb_line in',
  `*${readyMark}) builtin printf %s "\${__rb_line%${readyMark}}"; builtin echo >&"$__rb_go" ;;`,
  `*${exitMark}) builtin printf %s "\${__rb_line%${exitMark}}"; return ;;`,
  `*) builtin printf '%s\\n' "$__rb_line" ;;`,
  'esac; done; }',
].join(' ');

/** Returns commands for a subshell with `set -u`. `client` is the command that starts psql. */
export function feedSqlStep(
  step: Step,
  sql: SqlFacts,
  client: string,
  awaitsVerdict: boolean,
): string {
  const { values } = sql;
  const required = values.flatMap(({ name, hasFallback }) => (hasFallback ? [] : `"$${name}"`));
  const setValues = values.map(
    ({ name }) => `if [[ \${${name}+set} ]]; then __rb_set ${name} "$${name}"; fi`,
  );
  const parts = awaitsVerdict ? writeScriptUntilVerdict(step, sql) : writeSqlScript(step, sql);
  const [first, ...others] = parts.map(printPart);
  const start = `: ${required.join(' ')}; ${printValue}`;
  const feed = [...setValues, first].join('; ');
  if (others.length === 0) return `${start}; { ${feed}; } | ${client}`;

  // A shell on a target may not hear that the runner has given up, so the feeder also watches the time.
  const seconds = Math.ceil(step.timeoutMs / 1000);
  const isInTime = step.background ? '' : ` && ((SECONDS <= ${seconds}))`;
  const rest = awaitsVerdict ? [...others, awaitVerdict(seconds)] : others;
  const feedAll = [feed, ...rest].join(` && builtin read -r${isInTime} && `);
  // A process that the client leaves behind may keep the streams open, so a mark on each says that it has ended.
  const runClient = `( exec <&"$__rb_in"- {__rb_out}>&- {__rb_go}>&-; ${client} ); builtin echo ${exitMark}=$? >&2`;
  const watched = awaitsVerdict
    ? `{ { ${runClient}; builtin echo ${exitMark}; } | __rb_pass; } 2>&1 >&"$__rb_out" | __rb_watch`
    : `{ ${runClient}; } 2>&1 >&"$__rb_out" | __rb_watch commits`;
  return [
    `${start}; set +e; ${watchErrors}; ${watchOutput}`,
    // The feeder stays until its input is closed, because bash forgets the pipes of a coprocess that has ended.
    `coproc __rb_feeder { SECONDS=0; ${feedAll}; exec >&-; while builtin read -r; do :; done; } 2>/dev/null`,
    'exec {__rb_in}<&"${__rb_feeder[0]}"- {__rb_go}>&"${__rb_feeder[1]}"- {__rb_out}>&1',
    `${watched} >&2`,
    '__rb_code=$?; exec {__rb_in}<&- {__rb_go}>&-; builtin wait $!; builtin exit $__rb_code',
  ].join('; ');
}

/** In a page with CR LF line ends, the data of `COPY` must not end with `\r`. */
function printPart(part: string): string {
  return `builtin printf '%s\\n' ${quoteForBash(part.replaceAll('\r\n', '\n'))}`;
}

/**
 * Waits for the second stream's mark, and then for the runner. If that takes longer than the step may, psql's input ends,
 * which frees its locks. The answer is still read, because the shell would take it for the start of another step.
 */
function awaitVerdict(seconds: number): string {
  const readAnswer = 'builtin read -r -n1 -u20';
  return [
    `builtin read -r && { __rb_m 0; __rb_left=$((${seconds + 1} - SECONDS));`,
    `if ! { ((__rb_left > 0)) && ${readAnswer} -t "$__rb_left" __rb_x; }; then exec >&-; ${readAnswer};`,
    `elif [[ $__rb_x == ${gateBytes.commit} ]]; then ${printPart(writeVerdict('COMMIT'))};`,
    `else ${printPart(writeVerdict('ROLLBACK'))}; fi; }`,
  ].join(' ');
}
