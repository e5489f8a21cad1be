// A small project whose verdicts depend on each kind of input, and the random edits of it.
import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { randomInteger } from '../../../cluster/io/random.ts';
import { fence } from '../../runner/cli/recorded-project.ts';

const facts = 'risk: low, duration: 1m, prerequisites: [], rollback: None., timeout: 20s';
const check = (name, code, output) =>
  fence(`bash name=${name} risk=read-only`, code) + fence('text expect', output);

const alertPage = `---
title: Node down
runbook:
  { ${facts}, alerts: [NodeDown], parameters: { MODE: { description: How., example: quick, default: quick } } }
---

Some prose.

## Steps

${fence('bash name=diagnose risk=read-only', 'tool doctor')}| If it reports | Then |
| --- | --- |
| \`stopped <NODE word>\` | [Start it](#start-it) |
| \`burning\` | Stop: leave the room |
| \`healthy\` | Continue with [Verification](#verification) |
| another known cause | Continue with [its fix](findings.md) |
| anything else | Stop: call the owner |

### Start it

${fence('bash name=start risk=mutating', 'tool start "$NODE" "$MODE"')}${fence('text expect', '<$NODE> started')}## Verification

${check('verify', 'tool status', 'token: <word>\nall is well')}`;

const findingsPage = `---
title: Findings
runbook: { ${facts} }
---

## Steps

${fence('bash name=diagnose risk=read-only', 'tool doctor')}| If it reports | Then |
| --- | --- |
| \`full\` | [Prune](#prune) |
| \`healthy\` | Done |
| anything else | Stop: call the owner |

### Prune

${fence('bash name=prune risk=mutating', 'tool prune')}${fence('text expect', 'pruned <integer>')}`;

const plainPage = `---
title: Greet
runbook: { ${facts}, fixture: lab }
---

## Steps

${check('greet', 'tool greet', 'hello from the lab in quick mode')}${check('count', 'echo 3', '<integer above 2>')}${check('script', '"$PROJECT/scripts/status.sh"', 'healthy and well')}`;

const fixture = `---
title: Lab
fixture: {}
---

## Setup

${fence('bash risk=mutating', 'echo healthy > state\ncp "$RUNBOOK_FIXTURES/../../deploy/place" "$RUNBOOK_FIXTURES/pruned" .')}`;

const scenario = (state) => `---
title: A cause
scenario: { alert: NodeDown, fixture: lab }
---

## Cause

${fence('bash risk=mutating', `echo ${state} > state`)}## Outcome

${check('state', 'cat state', 'healthy')}`;

const tool = `#!/bin/sh
root=$(dirname "$0")/..
case $1 in
  doctor) cat state ;;
  start) . "$root/src/start.sh" ;;
  prune) echo healthy > state; cat pruned ;;
  status) echo token: test-a81f3c9d27; cat "$root/built/status" ;;
  greet) echo "$(cat "$root/src/greeting.md") from the $(cat place) in $SPEED mode$SUFFIX$UNDECLARED" ;;
esac
`;

/** A step calls it by its path, and it reads a hidden file. Only `inputs` can name them, and only by their folders. */
const script = `#!/bin/sh
echo "healthy and $(cat "$PROJECT/.settings/mood")"
`;

export const programs = ['bin/tool', 'scripts/status.sh'];

/** Without `declaresInputs`, the config names only what git ignores. */
export function describeProject({ recordOutput, declaresInputs }) {
  const declared = {
    files: ['src', 'built', 'scripts', '.settings'],
    commands: { 'tool start': ['src/start.sh'] },
  };
  const config = {
    template: [],
    folder: 'new',
    pages: ['docs'],
    path: ['bin', ...(declaresInputs ? [] : ['built'])],
    env: { SPEED: 'quick' },
    passEnv: ['UNDECLARED', 'PROJECT'],
    record: 'runbook-record.json',
    recordOutput,
    inputs: { env: ['SUFFIX'], ...(declaresInputs && declared) },
  };
  return {
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};\n`,
    '.gitignore': 'built\n',
    'bin/tool': tool,
    'scripts/status.sh': script,
    '.settings/mood': 'well\n',
    'src/start.sh': 'test "$3" = quick && echo healthy > state\necho "$2 started"\n',
    'src/greeting.md': 'hello\n',
    'built/status': 'all is well\n',
    'deploy/place': 'lab\n',
    'docs/down.md': alertPage,
    'docs/findings.md': findingsPage,
    'docs/greet.md': plainPage,
    'docs/_fixtures/lab.md': fixture,
    'docs/_fixtures/lab.yml': 'files:\n  /etc/place: ../../deploy/place\n',
    'docs/_fixtures/pruned': 'pruned 3\n',
    'docs/_scenarios/a.md': scenario('stopped db-a'),
    'docs/_scenarios/b.md': scenario('stopped db-b'),
    'docs/_scenarios/full.md': scenario('full'),
  };
}

/** A word is replaced by one of these, so that an edit often gives a page that is valid, and wrong. */
const words = [
  ...['healthy', 'stopped', 'full', 'burning', 'started', 'pruned', 'hello', 'well', 'lab'],
  ...['quick', 'db-a', 'db-b', 'doctor', 'status', 'prune', 'NODE', 'MODE', 'word', 'integer', '3'],
];
const anyWord = new RegExp(`(?<![\\w/#-])(?:${words.join('|')})(?![\\w/.-])`, 'g');
const anyBlock = /^```.+\n(?:.*\n)*?```\n\n/gm;
const anyExpectation = /^```text expect\n(?:.*\n)*?```\n\n/gm;
const anyRow = /^\| (?:`|an).*\n/gm;

const pick = (random, list) => list[randomInteger(random, list.length)];
const pages = ['docs/down.md', 'docs/findings.md', 'docs/greet.md'];
const tests = ['docs/_fixtures/lab.md', 'docs/_scenarios/a.md', 'docs/_scenarios/full.md'];
const scripts = ['scripts/status.sh', '.settings/mood'];
const files = [
  ...scripts,
  ...['bin/tool', 'src/start.sh', 'src/greeting.md', 'built/status'],
  ...['deploy/place', 'docs/_fixtures/pruned'],
];

/** Returns an edit that rewrites one match of the pattern in one of the files. */
const rewrite =
  (names, pattern, change) =>
  (random, { folder }) => {
    const name = pick(random, names);
    if (!existsSync(join(folder, name))) return name;
    const text = readFileSync(join(folder, name), 'utf8');
    const found = pick(random, [...text.matchAll(pattern)]);
    if (found === undefined) return name;
    const [before, after] = [found[0], change(found[0], random)];
    const end = text.slice(found.index + before.length);
    writeFileSync(join(folder, name), text.slice(0, found.index) + after + end);
    return `${name}: ${JSON.stringify(before)} → ${JSON.stringify(after)}`;
  };

const otherWord = (_, random) => pick(random, words);

/** Each returns what it has done. `project` has the `folder`, and the `env` of the next commands. */
export const edits = {
  'a word of a page': rewrite(pages, anyWord, otherWord),
  'a word of a fixture or scenario': rewrite(tests, anyWord, otherWord),
  'a word of a file': rewrite(files, anyWord, otherWord),
  'a word of a script': rewrite(scripts, anyWord, otherWord),
  'a script that fails': rewrite(['scripts/status.sh', 'src/start.sh'], /^echo/gm, () => 'exit 1;'),
  'a comment in a program': rewrite(programs, /^#!.*\n/g, (line) => `${line}# A comment.\n`),
  'a word of the config': rewrite(['runbook.config.mjs'], /quick|bin/g, otherWord),
  'a block less': rewrite([...pages, ...tests], anyBlock, () => ''),
  'a row less': rewrite(pages, anyRow, () => ''),
  'a new row': rewrite(
    pages,
    anyRow,
    (row, random) =>
      `| \`${pick(random, words)}\` | ${pick(random, ['Done', 'Stop: wait', 'Continue'])} |\n${row}`,
  ),
  'a new expectation': rewrite(
    pages,
    anyExpectation,
    (block, random) =>
      block +
      fence(
        `text expect ${pick(random, ['absent', 'contains'])}`,
        pick(random, [...words.slice(4, 9), 'test-', 'token: test-']),
      ),
  ),
  'a new step': rewrite(
    pages,
    anyExpectation,
    (block, random) => block + check('new', 'cat state', pick(random, words.slice(0, 2))),
  ),
  'a command that suits one scenario only': rewrite(
    ['docs/down.md'],
    /tool status|tool start "\$NODE"/g,
    (code, random) => `test "\${NODE:-full}" != ${pick(random, ['db-a', 'db-b', 'full'])}\n${code}`,
  ),
  'a new scenario'(random, { folder }) {
    const state = pick(random, words.slice(0, 4));
    writeFileSync(join(folder, 'docs/_scenarios/new.md'), scenario(state));
    return state;
  },
  'a file less'(random, { folder }) {
    const name = pick(random, [...files, ...pages, ...tests]);
    rmSync(join(folder, name), { force: true });
    return name;
  },
  'a program that cannot be executed'(random, { folder }) {
    const name = pick(random, programs);
    if (existsSync(join(folder, name))) chmodSync(join(folder, name), 0o644);
    return name;
  },
  'a declared variable'(random, { env }) {
    env.SUFFIX = pick(random, ['', ' too']);
    return JSON.stringify(env.SUFFIX);
  },
};
