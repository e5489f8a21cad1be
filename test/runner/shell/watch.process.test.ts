// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// Corners of bash that the generated programs of `test/promises/` do not reach.
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { judgeStep } from '../../../runner/judge/judge-step.ts';
import { executeStep } from '../../../runner/shell/execute-step.ts';
import { stepsOf } from '../../support/judge-page.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { localShell, see } from '../../support/shell.ts';

const correct = [
  ['mutating', 'x=$(cat <<E | tr a b\na\nE\n); echo $x'],
  ['mutating', 'x=$(while read l; do echo $l; done <<E\na\nE\necho z\n); echo $x'],
  ['mutating', 'cat <(cat <<E\na\nE\n); x=$(for i in 1; do cat <<E | cat\na\nE\ndone); echo $x'],
  [
    'mutating',
    '[ "$(grep x /dev/null | wc -l)" = 0 ] && echo none; ls "$(grep x /dev/null | cat)" || echo no',
  ],
  [
    'mutating',
    'x=$(cat <<E\na $(echo b) it\'s )\nE\n); echo "$x"\nf() {\n  cat <<E | tr a b\na\nE\n  cat <<E && echo y\nz\nE\n  echo "$(cat <<\'F\'\nq\nF\n)"\n}\nf; bash -c "$(declare -f f); f"',
  ],
  [
    'mutating',
    'x=$(case a in a) echo y;; esac); echo $x; y=$(\n  # it\'s a comment\n  for i in 1 2; do echo $i; done |\n    tac\n); echo $y; declare -A m=([$(echo k)]=$(echo v)); echo ${m[k]} "${x/$(echo y)/$(echo z)}" "${x:$(echo 0):1}" {$(echo a),b}',
  ],
  [
    'mutating',
    'a=(); a[$(echo 1)]=2; for ((i=$(echo 0); i<2; i++)); do echo $i; done; case $(echo a) in $(echo a)) echo m;; esac; echo $[ $(echo 1) + 1 ]; $(echo echo) hi; echo "${u:-"$(echo d)"}" > "$(echo f)"; cat f',
  ],
  [
    'mutating',
    "echo a | tee >(cat >/dev/null) | cat; diff <(echo a) <(echo a); while read l; do echo $l; done < <(seq 2); mapfile -t a < <(seq 2); echo ${a[1]}; exec 7< <(seq 3); read -u 7 z; echo $z; source <(echo 'q=1'); echo $q",
  ],
  [
    'mutating',
    'x=$(exit 3) || echo $?; y=$(false) z=$(true) || true; local_() { local v; v=$(false) || return 4; }; local_ || echo $?; ! x=$(false); echo $?',
  ],
  [
    'mutating',
    'shopt -s lastpipe; seq 2 | while read l; do n=$l; done; echo $n; seq 3 | read a; echo $a',
  ],
  [
    'mutating',
    'f() { ((  $1 > 0 )) || return 0; echo $1; f $(($1-1)); }; f 3; i=0; while ((i++ < 2)); do :; done; let j=0; echo ok',
  ],
  [
    'mutating',
    "f() { trap 'echo ret' RETURN; echo a; }; f; trap - RETURN; trap 'echo got' USR1; kill -USR1 $$; echo b",
  ],
  ['mutating', 'set -o pipefail; ls missing | cat || echo seen'],
  ['mutating', 'n=$(expr 1 - 1); expr 2 % 2; echo $n'],
  ['mutating', 'for i in 1 2; do cat f | grep -q x && break; echo x > f; done; echo end'],
  ['mutating', 'echo a | { grep x || [ $? = 1 ]; } | cat; P=$(grep x /dev/null || [ $? = 1 ])'],
  ['mutating', 'echo a \\'],
  ['mutating', 'echo a # comment \\\necho b'],
  ['mutating', 'yes | head -1 & wait; echo x'],
  [
    'mutating',
    'case a in a) true & ;; esac; wait; { true & }; wait; ( true & ); for i in 1; do true & done; wait',
  ],
  ['mutating', 'cat <<E >f &\na $(echo b)\nE\nwait; cat f'],
  [
    'mutating',
    'c=\'false || echo a; n=0; ((n++)); yes | head -1\'; eval "$c"; trap -p ERR; echo $- | tr -cd E; false || echo b',
  ],
  ['mutating', 'c=\'ls missing\'; eval "$c" || echo a; if eval "$c"; then :; fi'],
  ['mutating', 'for i in 1 2; do c=continue; eval "$c"; echo no; done; echo x'],
  [
    'mutating',
    'set -euo pipefail; f() { local a; a=$(echo x); [ -z "$a" ] && echo empty; ! false; echo "$a"; }; f; [[ -e no ]] && echo y; echo "$(echo 1)"; true & wait',
  ],
  [
    'mutating',
    'set -a; A=1; [ -e x ] && y; true & wait; echo "$(false || true)"; env | grep __rb_ || true',
  ],
  [
    'mutating',
    'false | true | (exit 3); echo "${PIPESTATUS[@]}"\nfalse | true\na=("${PIPESTATUS[@]}"); echo "${a[@]}"\nif false | true; then echo "${PIPESTATUS[@]}"; fi\ntrue | false || echo "${PIPESTATUS[@]}"\nfalse | true\nif (( PIPESTATUS[0] )); then echo y; fi',
  ],
  [
    'mutating',
    'echo a `# comment` b $() "$(<<<a cat)" "`echo "a"`" `echo \\`echo n\\``\necho x > f; echo "$(<f)" $(( $(echo 1) + 2 )); [[ ab =~ ^$(echo a) ]] && echo m',
  ],
  ['read-only', '! ls missing; ! grep -q x /dev/null; echo ok'],
  ['mutating', 'main() { grep -q x /dev/null && echo y; echo z; }; main 2>&1 | tee log'],
  ['mutating', '{ rm x; rmdir y; } || true; grep -qs x missing && echo y; echo z'],
  [
    'mutating',
    "echo warn >&2; grep x < /etc/passwd -qw -m0 && echo y; sh -c 'echo banner >&2; test -e x' 2>/dev/null && echo y; n=$(grep -c x /dev/null); mountpoint -q . && echo y; echo $n",
  ],
  [
    'mutating',
    'ready() { x=$(cat f); [ "$x" = ok ]; }; until ready; do echo ok > f; done; until [ "$n" -gt 1 ]; do n=2; done; set -o pipefail; if ready | grep -q x; then :; fi; until cat g | grep x; do echo x > g; done',
  ],
  [
    'read-only',
    "set -E; trap 'echo ERR >> f' ERR; touch f; grep x /dev/null | cat; ls missing 2>/dev/null |& cat || true; cat f",
  ],
  [
    'read-only',
    "shopt -s nocasematch; (trap '' PIPE; seq 200000) | head -n 1; printf a | read -rp 'Name: ' a; echo end",
  ],
  ['mutating', 'tail -f /dev/null & echo $! | xargs kill; wait; echo ok'],
  ['mutating', 'set -x; grep -q x /dev/null && echo y; echo z'],
  ['mutating', 'f() { echo "$?" "$1"; return 3; }; false || f a || echo $?'],
  [
    'mutating',
    'f() ( cd /; pwd ); f; function g { echo g; } >&1; g; time true; coproc true; echo ok',
  ],
  [
    'mutating',
    'f() { [ -e x ] && echo y; echo "$(echo a)"; false || echo $?; }; sh -c "$(declare -f f); f"; export -f f; bash -uc f',
  ],
  ['mutating', 'n=0; until [ "$(cat f)" = ok ]; do echo ok > f; done; echo x'],
  [
    'mutating',
    'printf \'a\\nb\\n\' | while read -r l; do [ "$l" = a ] && echo hit; done; echo end; echo a > f; while read l; do echo w >&2; [ $l = b ] && echo; done < f; echo e',
  ],
  ['mutating', "shopt -s extglob\ncase a in @(a|b)) echo y;; esac\nalias hi='echo hi'\nhi"],
  ['mutating', 'set +e; ls missing; echo a; set -e; echo b'],
  [
    'mutating',
    'readonly code=1 status=2; IFS=:; shopt -s nocasematch; [ -e x ] && x; echo a | cat; f() { [ -e x ] && y; echo b; }; f',
  ],
  [
    'mutating',
    'x=$([ -e f ] && echo y); for i in $(seq 3); do ((i == 2)) && continue; echo $i; done',
  ],
  [
    'mutating',
    'echo \'retry() { "$@" || "$@"; }\' > lib; . ./lib; t() { [ -e once ] || { touch once; ls missing; }; }; retry t; echo ok',
  ],
  ['mutating', 'f() { { grep -q x /dev/null && echo y; echo n; } 2>&-; }; f'],
  [
    'mutating',
    "trap 'echo ERR' ERR; false || true; ! true || true; [ -e x ] && y; f() { [ -e x ] && y; true; }; set -E; f; echo z",
  ],
  [
    'mutating',
    'f() { case $1 in a) echo a;& b) echo b;;& *) echo c; esac; }; f a; select x in a; do break; done 2>/dev/null || true; for ((i=0;i<2;i++)) { echo $i; }',
  ],
  [
    'mutating',
    'echo a |\n  # comment\n  cat &&\n\n  echo b # c\nif true\nthen cat <<-X | cat && echo y\n\thi $(echo there)\n\tX\nfi',
  ],
  ['mutating', 'tail -f /dev/null & tail -f /dev/null &\nkill $(jobs -p); wait; echo ok'],
  [
    'mutating',
    '(exit 3) & job=$!; tail --pid $job -s 0.01 -f /dev/null; wait $job || echo "got $?"',
  ],
  ['mutating', 'false & tail --pid $! -s 0.01 -f /dev/null; wait || true; echo end'],
  ['mutating', 'tail -f /dev/null & disown; wait; echo end; kill $!'],
  [
    'mutating',
    '{ echo Ready; seq 200000; } > log; if cat log | grep -q Ready; then echo up; else echo down; fi',
  ],
  ['read-only', 'seq 200000 | sort -rn | head -n 1'],
  [
    'read-only',
    'is_up() { [ -e up ]; }; is_up && echo up; id no-such-user >/dev/null 2>&1 && echo there; echo end',
  ],
  [
    'read-only',
    'n=1; echo "$n file$([ "$n" -ne 1 ] && echo s)"; grep x /dev/null | wc -l; cd / && [ -e no ] && echo y; echo end',
  ],
  ['read-only', 'echo line > f; exec 3< f; read -r first <&3; echo "$first"'],
  ['mutating', '[[ -d /absent && -n $(echo expanded >&2; touch f) ]] || ls'],
];

/** None of them may print `LATER`. */
const failing = [
  ['mutating', 'f() { return 3; }; f | cat; echo LATER'],
  ['mutating', '{ false; } | cat; echo LATER'],
  ['mutating', '{ false; echo a > f; echo LATER; } | cat'],
  ['mutating', '{ false; true | true; /bin/sh -c "echo LATER ${PIPESTATUS[0]}"; } | cat'],
  ['mutating', '{ sh -c "echo LATER $(cat missing | sort; echo a)"; } | cat'],
  ['mutating', 'f() { false; sh -c "echo LATER"; }; g() { f; }; g | cat'],
  ['mutating', 'f() { false; echo LATER; }; seq 2 | f'],
  ['mutating', 'expr 1 = 2; echo LATER'],
  ['mutating', 'for i in 1; do exit 4; done | cat; echo LATER'],
  ['mutating', '/bin/echo LATER <<E > f\n$(ls missing)\nE\ncat f'],
  ['mutating', 'if /bin/echo LATER "$(ls missing)"; then :; fi; echo LATER'],
  ['mutating', 'A=$(ls missing) /bin/echo LATER'],
  ['mutating', 'a=($(ls missing)); echo LATER'],
  ['mutating', 'a=($(ls missing) $(true)); echo LATER'],
  ['mutating', 'x=$(ls missing) > f; echo LATER'],
  ['mutating', 'x=$(ls missing)${y:+$(true)}; echo LATER'],
  ['mutating', 'x=$(ls missing; true) || true; y=$(ls missing | cat); echo LATER'],
  ['mutating', 'while read l; do touch LATER; ls; done < <(ls missing; echo a); echo LATER'],
  ['mutating', 'set -o pipefail; ls missing | cat; echo LATER'],
  ['mutating', 'set -x; for item in $(echo a); do ls missing; done'],
  ['mutating', 'echo "$(echo a)"; ls @(a|b)'],
  ['mutating', 'for ((i = $(ls missing); i < 1; i++)); do echo LATER; done'],
  ['mutating', 'false & a=$!; true & wait $a $!\necho LATER'],
  ['mutating', 'p=(); for i in 1 0; do (exit $i) & p+=($!); done; wait "${p[@]}"; echo LATER'],
  ['mutating', 'cat missing | gzip > x & wait; echo LATER'],
  ['mutating', 'c=\'false; echo LATER\'; eval "$c"'],
  ['mutating', 'f() { eval "$1"; echo LATER; }; f $\'ls missing\\necho LATER\'\necho LATER'],
  ['mutating', "eval 'cat missing | wc -l\necho LATER'"],
  ['mutating', 'ls missing\nfalse | true\necho LATER ${PIPESTATUS[0]}'],
  ['mutating', 'echo LATER "$(<missing)"'],
  ['mutating', 'die() { echo no >&2; exit 1; }; echo LATER "$(false || die)"'],
  ['mutating', 'cat <(false || exit 1); echo LATER'],
  ['read-only', '! grep -q x missing; echo LATER'],
  ['read-only', '! cat missing | grep -q x; echo LATER'],
  ['mutating', 'cp missing b >log 2>&1 && echo saved; echo LATER'],
  ['mutating', 'rotate() { cp a b; echo LATER; }; rotate >log 2>&1 || exit 1; cat log'],
  ['mutating', 'if [ -z "$(cat missing)" ]; then echo LATER; fi'],
  ['mutating', 'while read a; do :; done < missing; echo LATER'],
  ['mutating', 'echo $((1/0))\necho LATER'],
  ['mutating', 'f() { echo ${a[1/0]}; echo LATER; }\nf\necho LATER'],
  ['mutating', 'set -o posix; echo LATER "$(false)"'],
  ['mutating', 'ls missing\necho LATER\nif'],
  ['mutating', 'for host in a b; do (exit 255) & done; wait; echo LATER'],
  [
    'mutating',
    'nohup cp missing copy > log 2>&1 &\ntail --pid $! -s 0.01 -f /dev/null # wait for the copy\necho LATER',
  ],
  ['mutating', 'rotate() {\n  cp missing copy\n  echo LATER\n}\n(rotate || exit 1)'],
  ['mutating', '(exit 22) && echo fetched; echo LATER'],
  ['read-only', 'echo LATER "$(cat missing)"'],
  ['read-only', 'cat missing 2>&1 | wc -l; echo LATER'],
  ['read-only', 'echo LATER "$(grep x /dev/null; echo "${UNSET:?}")"'],
  ['read-only', 'for i in 0 1; do x=$( ((i == 0)) || exit 1; grep x /dev/null); done; echo LATER'],
  ['read-only', "read -rsp 'Password: ' CHOSEN; echo LATER"],
  ['read-only', "if read -rp 'Go on? ' answer; then :; fi; echo LATER"],
  ['read-only', "printf 'Name: '; read -r name; echo LATER"],
  ['mutating', 'if [ 12.5 -gt 5 ]; then :; fi; echo LATER'],
  ['mutating', 'n=0; ((n += 1 / 0)); echo LATER'],
  ['mutating', 'grep -c x < missing; echo LATER'],
  ['mutating', "sh -c 'cd missing && test -e x' && echo y; echo LATER"],
  [
    'mutating',
    ". <(echo 'kubectl() { ls missing || return 1; }'); ! kubectl exec a -- test -e x; echo LATER",
  ],
  ['mutating', "sh -c 'exit 1' deploy --diff site.yml && echo y; echo LATER"],
  ['mutating', 'both() { [ -e x ] && [ -e y ]; }; both; echo LATER'],
  ['mutating', '( [ -e x ] && [ -e y ] ); echo LATER'],
  ['mutating', 'rotate() { cp a b; echo LATER; }; until rotate; do :; done'],
  ['mutating', 'echo do not kill this; timeout -s KILL 0.01 sleep 9 & wait; echo LATER'],
];

async function runStep(risk, code) {
  const [step] = stepsOf(`~~~bash risk=${risk}\n${code}\n~~~\n`);
  const { session } = localShell.openShell({ cwd: await scratchFolder({}) });
  const judge = (each, observation) => judgeStep(each, observation, {});
  const { verdict, observation } = await executeStep(step, { session, judge });
  return { ...verdict, ...see(observation) };
}

async function runInBash(code) {
  const options = { cwd: await scratchFolder({}), stdin: 'ignore', stripFinalNewline: false };
  return (await execa('bash', ['-O', 'expand_aliases', '-c', code], options)).stdout;
}

test.for(correct)('a %s step passes, and prints what bash prints: %j', async ([risk, code]) => {
  expect(await runStep(risk, code)).toMatchObject({ outcome: 'pass', out: await runInBash(code) });
});

test.for(failing)('a %s step stops, and shows nothing of its checks: %j', async ([risk, code]) => {
  const { outcome, out, err } = await runStep(risk, code);
  expect(outcome).toBe('fail');
  expect(out + err).not.toMatch(/LATER|__rb/);
});

test.for([
  '{ echo head; grep x /dev/null; sed s/a/b/ <<<a; echo last; } | tee f; echo LATER',
  '{ cat missing; echo last; } | tee f; test "${PIPESTATUS[0]}" = 0; echo LATER',
  'f() { cat missing; echo inner; }; g() { f; echo last; }; g | tee f; echo LATER',
])('a writer that changes nothing more finishes before its step stops: %j', async (code) => {
  const out = (await runInBash(code)).replace('LATER\n', '');
  expect(await runStep('mutating', code)).toMatchObject({ outcome: 'fail', out });
});

test('a trap cleans up completely after a stop', async () => {
  const code =
    '( clean() { echo one; false; echo two; }; trap clean EXIT; ls missing; echo LATER )';
  expect(await runStep('mutating', code)).toMatchObject({ outcome: 'fail', out: 'one\ntwo\n' });
});

test.for(['( cd / && PROGRAM ) &', 'cd / && PROGRAM &'])(
  'after `%s`, `$!` is the same process as in bash',
  async (job) => {
    const start = job.replace('PROGRAM', 'sh -c \'echo $$\' > "$OLDPWD/pid"');
    const code = `${start}\nwait; if [ "$(cat pid)" = $! ]; then echo program; else echo shell; fi`;
    expect((await runStep('mutating', code)).out).toBe(await runInBash(code));
  },
);
