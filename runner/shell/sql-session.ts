// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// The shell code that feeds an SQL step to psql.
//
// Behind `ssh` or a pooler, psql can outlive a step that the runner has given up. So psql gets each part of a change only
// when it has executed the one before. The feeder ends with the step, and psql then never sees the `COMMIT`.
import type { SqlFacts, Step } from '../model/runbook.ts';
import { quoteForBash } from './quote.ts';
import { doneMark, readyMark, writeSqlScript } from './sql-script.ts';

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
 * takes the line breaks after the parts out of the line numbers.
 */
const watchErrors = [
  "__rb_watch() { local LC_ALL=C __rb_line __rb_parts=0 __rb_done= __rb_place='^(psql:<stdin>:)([0-9]+)(:.*)';",
  'while IFS= builtin read -r __rb_line; do case $__rb_line in',
  `*${readyMark}) ((++__rb_parts == 1)) || trap 'builtin echo ${alreadySent}; builtin exit 143' TERM;`,
  '  builtin echo >&"$__rb_go" ;;',
  `*${doneMark}) __rb_done=yes ;;`,
  `*${exitMark}=*) builtin printf %s "\${__rb_line%${exitMark}=*}";`,
  '  [[ ${__rb_line##*=} == 0 && -z $__rb_done ]] || return "${__rb_line##*=}";',
  '  break ;;',
  '*) [[ ! $__rb_line =~ $__rb_place ]] || __rb_line=${BASH_REMATCH[1]}$((BASH_REMATCH[2] - __rb_parts))${BASH_REMATCH[3]};',
  `  builtin printf '%s\\n' "$__rb_line" ;;`,
  `esac; done; builtin echo ${unfinished}; return 3; }`,
].join(' ');

/** Returns commands for a subshell with `set -u`. `client` is the command that starts psql. */
export function feedSqlStep(step: Step, sql: SqlFacts, client: string): string {
  const { values } = sql;
  const required = values.flatMap(({ name, hasFallback }) => (hasFallback ? [] : `"$${name}"`));
  const setValues = values.map(
    ({ name }) => `if [[ \${${name}+set} ]]; then __rb_set ${name} "$${name}"; fi`,
  );
  // In a page with CR LF line ends, the data of `COPY` must not end with `\r`.
  const [first, ...others] = writeSqlScript(step, sql).map(
    (part) => `builtin printf '%s\\n' ${quoteForBash(part.replaceAll('\r\n', '\n'))}`,
  );
  const start = `: ${required.join(' ')}; ${printValue}`;
  const feed = [...setValues, first].join('; ');
  if (others.length === 0) return `${start}; { ${feed}; } | ${client}`;

  // A shell on a target may not hear that the runner has given up, so the feeder also watches the time.
  const isInTime = step.background ? '' : ` && ((SECONDS <= ${Math.ceil(step.timeoutMs / 1000)}))`;
  const feedAll = [feed, ...others].join(` && builtin read -r${isInTime} && `);
  return [
    `${start}; set +e; ${watchErrors}`,
    // The feeder stays until its input is closed, because bash forgets the pipes of a coprocess that has ended.
    `coproc __rb_feeder { SECONDS=0; ${feedAll}; exec >&-; while builtin read -r; do :; done; } 2>/dev/null`,
    'exec {__rb_in}<&"${__rb_feeder[0]}"- {__rb_go}>&"${__rb_feeder[1]}"- {__rb_out}>&1',
    // A process that the client leaves behind may keep standard error open, so a mark says that it has ended.
    `{ ( exec <&"$__rb_in"- >&"$__rb_out"- {__rb_go}>&-; ${client} ) 2>&1; builtin echo ${exitMark}=$?; } | __rb_watch >&2`,
    '__rb_code=$?; exec {__rb_in}<&- {__rb_go}>&-; builtin wait $!; builtin exit $__rb_code',
  ].join('; ');
}
