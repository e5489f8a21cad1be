// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
// Bash itself says whether a value runs as code, and the tracker must agree.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import { TaintTracker } from '../../../../runner/page/check/taint/tracker.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { pageOf, parsePage, rows } from './pages.ts';

function isRefused(code: string, value: string, origin: 'label' | 'output' = 'output'): boolean {
  const tracker = new TaintTracker();
  tracker.set('A', value, origin);
  return allSteps(parsePage(pageOf([['bash', code]]))).some((step) => tracker.follow(step));
}

const attacks = [
  'x;date>hit',
  '$(date>hit)',
  '`date>hit`',
  "';date>hit;'",
  '";date>hit;"',
  'a[$(date>hit)]',
  'x\ntouch hit',
  'x\\;date\\>hit',
  '"x;date>hit"',
];

async function findWorking(code: string): Promise<readonly string[]> {
  const cwd = await scratchFolder({});
  const script = 'n=0; for A; do mkdir $n; (cd $n; export A; bash -c "$CODE"); n=$((n + 1)); done';
  await execa('bash', ['-c', script, '-', ...attacks], {
    cwd,
    env: { CODE: code },
    stdin: 'ignore',
  });
  return attacks.filter((_, at) => existsSync(join(cwd, `${at}/hit`)));
}

test.each(
  rows(`
sh -c "echo $A"
sh -c "echo '$A'"
sh -c "echo \\"$A\\""
sh -c 'echo '"$A"
sh -c "sh -c 'echo $A'"
sh -c "eval echo $A"
sh -c 'eval echo $A'
sh -c 'eval echo $1' - "$A"
sh -c 'eval echo $0' "$A"
bash -euo pipefail -c "echo $A"
"$BASH" -c "echo $A"
bash -c "eval echo $(printf %q "$A")"
sh -c "true # $A"
timeout 5 env B="$A" sh -c 'eval echo $B'
B=$A sh -c 'eval echo $B'
B=$A; C="echo $B"; eval "$C"
export B=\${A%.z}; eval "echo $B"
B=$(echo "$A" | cut -d, -f1); eval "echo $B"
B=\`basename "$A"\`; eval "echo $B"
B=(1 "$A"); eval "echo \${B[1]}"
B=(sh -c); "\${B[@]}" "echo $A"
B=$(tr -d '"' <<< "$A"); eval "echo $B"
eval "echo \${A:1:10}"
B=A; eval "echo \${!B}"
eval "echo \${NONE:-$A}"
[ -n "$A" ] || A=none; eval "echo $A"
if true; then B=$A; else B=1; fi; eval "echo $B"
for b in $A; do eval "echo $b"; done
echo "$A" | while read -r b; do eval "echo $b"; done
IFS=, read -r b c <<< "$A"; eval "echo $b"
printf -v B 'echo %s' "$A"; eval "$B"
set -- "$A"; eval "echo $1"
on() { local b=$2; shift; sh -c "echo $b"; }; on 1 "$A"
shopt -s expand_aliases; alias on='sh -c'⏎on "echo $A"
echo "$A" | xargs -I{} sh -c 'echo {}'
find . -maxdepth 0 -exec sh -c "echo $A" \\;
sh <<END⏎echo $A⏎END
{ echo "echo $A"; } | sh
echo "echo $A" > s; sh s
echo "$A" > s; eval "echo $(< s)"
. <(echo "echo $A")
trap "echo $A" EXIT
echo $((A + 1))
echo "$(($A + 1))"
echo $[A + 1]
((A > 1))
[[ $A -gt 1 ]]
let B=A+1
declare -i B; B=$A
for ((i = 0; i < A; i++)); do :; done
B=abc; echo "\${B:A}"
B=(1); echo "\${B[$A]}"
echo "\${!A}"
echo "\${A@P}"
test -v "$A"
`),
)('every value that bash would run is refused, and a plain one is not: %s', async (code) => {
  const working = await findWorking(code);
  expect(working).not.toEqual([]);
  expect(working.filter((value) => !isRefused(code, value))).toEqual([]);
  expect(isRefused(code, 'db-1.example:80', 'label')).toBe(false);
});

test.each(
  rows(`
echo "$A" $A
sh -c 'echo "$A"'
sh -c 'echo "$1"' - "$A"
sh -c "echo \\"\\$A\\""
bash -c "echo $(printf %q "$A")"
bash -c "$(printf '%q ' echo "$A")"
A=\${A@Q}; bash -c "echo $A"
A=1; eval "echo $A"
eval "echo \${A//[^a-z]/} \${#A}"
echo "$A" | sh -c cat
sh <<'END'⏎echo "$A"⏎END
[ "$A" -gt 1 ]
echo $((\${#A} + $(echo "$A" | wc -c) + $(echo "$A" | grep -c x)))
awk -v a="$A" 'BEGIN { print a }'
`),
)('no value is refused where all are data: %s', async (code) => {
  expect(await findWorking(code)).toEqual([]);
  expect(attacks.filter((value) => isRefused(code, value))).toEqual([]);
});

test.each([
  ['ssh db "grep \'$A\' log"', 'a (b); c', false],
  ['ssh db systemctl status $A', 'a b@1 dev\\x2dsda', false],
  ['ssh db curl "$A"', 'http://[::1]:80/é?a=b#c', false],
  ['ssh db ls "$A"', '"name"', false],
  ['ssh db journalctl --since "$A"', '-1h', false],
  ['ssh db rm "/data/$A"', '*', true],
  ['ssh "$A" uptime', '-oProxyCommand=id', true],
  ['ssh db "$A"', 'reboot', true],
  ['ssh db sudo $A', 'touch a', true],
  ['docker run image sh -c "ls $A"', 'a;b', true],
  ['python3 -c "print(\'$A\')"', "'+str(1)+'", true],
  ['python3 -c "print(\'$A\')"', '{"a": "(1)"}', false],
  ['awk "/$A/" log', '/{system("id")}/', true],
])('%s with the output %j is refused: %s', (code, value, is) => {
  expect(isRefused(code, value)).toBe(is);
});

test('a label becomes neither several words nor a program', () => {
  expect(isRefused('ssh db ls "$A"', 'a /etc', 'label')).toBe(true);
  expect(isRefused('sudo "$A"', 'reboot', 'label')).toBe(true);
});
