// What a step reads, sets and calls comes from its syntax tree. No word in a comment or in quotes is taken for a fact.
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { execFileSync } from 'node:child_process';
import { globSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { parse } from 'unbash';
import { describe, expect, test } from 'vitest';
import { allSteps } from '../../../../runner/model/outline.ts';
import type { Step } from '../../../../runner/model/runbook.ts';
import { assignedNames } from '../../../../runner/model/step-variables.ts';
import { listUnguardedNames, usedNames } from '../../../../runner/model/used-names.ts';
import { isValidShell, readShellFacts } from '../../../../runner/page/bash/facts.ts';
import { withClients } from '../../../../runner/page/bash/with-clients.ts';
import { codesOf, pageOf, parsePage } from '../check/pages.ts';

function readStep(code: string, info = 'bash risk=mutating'): Step {
  return allSteps(parsePage(pageOf([[info, code]])))[0] as Step;
}

describe('the variables that a step sets', () => {
  const forms = [
    'A=1 B=$A',
    'A=1 true; env B=1 true',
    '(A=1); echo | B=1; C=$(D=1)',
    'A=1 & wait',
    'export A=1 B; readonly "C=1"; declare -i D=1',
    'read -r -p B -d , A C <<< "x y,"',
    'read -ra A <<< x; mapfile -t -n 1 B <<< x; printf -v C %s D',
    'for A in B; do :; done; for ((C = 0; C < 1; C++)); do :; done',
    'A[1]=x; B+=x; : "${C:=x}" "${D:-x}"',
    '((A = 1, B++)); let C=1',
    'exec {A}> /dev/null',
    'getopts x A -x',
    'f() { local A=1 B; B=1; C=1; declare -g D=1; }; f',
    'echo \'A=1\' B=1 "; C=1" # read D',
    'cat <<END\nA=1\nfor B in\nEND',
    "bash -c 'A=1'",
  ];

  test('are those that bash has afterward', () => {
    const list =
      'for name in A B C D; do [[ ${!name+x} || $name = A && ${A[1]} ]] && printf $name; done';
    const script = forms.map((code) => `({ ${code}\n} > /dev/null; ${list}; echo)`).join('\n');
    const kept = execFileSync('bash', ['-c', script], { env: {}, encoding: 'utf8' }).split('\n');
    const listKept = (code: string) => assignedNames(readStep(code)).filter((name) => !name[1]);
    expect(forms.map((code) => [code, listKept(code).toSorted().join('')])).toEqual(
      forms.map((code, index) => [code, kept[index]]),
    );
  });

  test('include a named descriptor, so that a change may take a lock', () => {
    const text = pageOf([['bash risk=mutating', 'exec {lock}> lock && flock "$lock" && touch a']]);
    expect(readStep('exec {lock}> lock && flock "$lock"').shell?.reads).toBeUndefined();
    expect(codesOf(text, /variable/)).toEqual([]);
  });
});

test.each([
  ['# Wait for NODE to leave\nrm -r "/data/$NODE"', 'NODE', 'NODE'],
  ['echo "read NODE; NODE=1"; rm -r "/data/$NODE"', 'NODE', 'NODE'],
  ["echo '$NODE' \\$NODE # $NODE", '', ''],
  ["awk '{ print $NF }' <<'END'\n$NODE\nEND", '', ''],
  ['cat <<END\nNODE=$NODE\nEND', 'NODE', 'NODE'],
  ['jq --arg NODE "$NODE" \'$NODE + $other\'', 'NODE', 'NODE'],
  ['NODE=a true; rm -r "/data/$NODE"', 'NODE', 'NODE'],
  ['hostname | read -r NODE; rm -r "/data/$NODE"', 'NODE', 'NODE'],
  ['rm -r "/data/$NODE"; NODE=b', 'NODE', 'NODE'],
  ['NODE=$NODE.example', 'NODE', 'NODE'],
  ['cd /data && NODE=$(hostname) && rm -r "$NODE"', '', ''],
  ['if a; then NODE=a; else NODE=b; fi; echo "$NODE"', '', ''],
  ['if a; then NODE=a; fi; echo "$NODE"', 'NODE', ''],
  ['while read -r NODE; do echo "$NODE"; done', '', ''],
  ['echo "${NODE:-a}" "${PORT:?}"', 'NODE PORT', 'PORT'],
  ['[ -n "$NODE" ] && [[ -z $PORT ]] && echo "$NODE$PORT"', 'NODE PORT', ''],
  ['echo $(($(date +%s) - STARTED + $LAG))', 'STARTED LAG', 'STARTED LAG'],
  ["retry 3 sh -c 'rm -r /data/$NODE'", 'NODE', 'NODE'],
  ["NODE=a sh -c 'for n in 1; do echo $n $NODE; done'", '', ''],
  ["cat <<'END' | bash\necho $NODE\nEND", 'NODE', 'NODE'],
  ["trap 'rm $FILE' EXIT", 'FILE', 'FILE'],
  ['jq -n env.NODE; awk \'BEGIN { print ENVIRON["PORT"] }\'', 'NODE PORT', 'NODE PORT'],
  ['cat app.env.NODE', '', ''],
])('%j takes `%s` from its shell, and cannot do without `%s`', (code, used, unguarded) => {
  const step = readStep(code);
  expect([usedNames(step).join(' '), listUnguardedNames(step).join(' ')]).toEqual([
    used,
    unguarded,
  ]);
});

test('a step in another language takes what it asks its environment for, and what its client names', () => {
  const text = pageOf([['python risk=mutating', 'LIMIT=1\nprint(os.environ["NODE"], "$PRICE")']]);
  const page = withClients(parsePage(text), { python: 'ssh "$HOST" python3 - # not $OTHER' });
  const [step] = allSteps(page) as [Step];
  expect([usedNames(step), assignedNames(step)]).toEqual([['NODE', 'HOST'], []]);
});

test('a command for a person keeps its variables if it is not valid shell', () => {
  expect(usedNames(readStep('ssh <host> (as root) wipe $NODE', 'bash by=hand'))).toEqual(['NODE']);
});

test('a step knows its programs, its functions and what it loads', () => {
  const code = 'drain() { kubectl drain "$(hostname)"; }\n. ./a.env && echo "restart; source b"';
  expect(readStep(code).shell).toEqual({
    calls: ['kubectl', 'hostname', '.', 'echo'],
    functions: ['drain'],
    loaders: ['. ./a.env'],
    readsEnvironment: true,
  });
});

test('random comments and quoted words change no fact of any of our steps', () => {
  const files = globSync(['content/{operations,_fixtures,_scenarios}/**/*.md', 'examples/**/*.md']);
  // The Markdown parser would take most of this test's time. A block that is no valid shell is one for a person.
  const blocks = files.flatMap((path) => [
    ...readFileSync(path, 'utf8').matchAll(/^(`{3,})bash\b.*\n([\s\S]*?)\n\1$/gm),
  ]);
  const steps = [...new Set(blocks.map(([, , code = '']) => code))].filter(isValidShell);
  expect(steps.length).toBeGreaterThan(1500);
  const phrases = [
    ...['for NAME in', 'read NAME', 'NAME=1;', 'export NAME', 'unset NAME', '$NAME', '${NAME:-a}'],
    ...['[ -z $NAME ]', '--arg NAME', '((NAME))', 'env.NAME', '; source a', '; ./a.sh', 'f() {'],
  ];
  const phrase = fc.tuple(fc.constantFrom(...phrases), fc.nat());
  const seed = Number(process.env['SEED'] ?? Date.now());
  const draws = fc.sample(fc.array(phrase, { minLength: 2 }), { seed, numRuns: steps.length });
  for (const [index, code] of steps.entries()) {
    const names = ['OTHER', ...(code.match(/\b[A-Z][A-Z_]+\b/g) ?? [])];
    const words = (draws[index] ?? [])
      .map(([text, pick]) => text.replace('NAME', names[pick % names.length] ?? ''))
      .join(' ');
    const noise = `# ${words}\n: '${words}' "${words.replaceAll('$', '\\$')}" # ${words}\n`;
    const noisy = parse(code).commands.reduceRight(
      // A statement that begins a line is in no here-document.
      (text, { pos }) =>
        pos === 0 || code[pos - 1] === '\n' ? text.slice(0, pos) + noise + text.slice(pos) : text,
      code,
    );
    const { calls = [], ...facts } = readShellFacts(noisy);
    const { calls: own = [], ...known } = readShellFacts(code);
    expect([facts, new Set([':', ...calls])], `SEED=${seed}\n${noisy}`).toEqual([
      known,
      new Set([':', ...own]),
    ]);
  }
}, 60_000);
