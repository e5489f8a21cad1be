// No command prints or writes a secret, wherever it comes from and however a step has changed it.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { reporterNames } from '../../../runner/results/files/reporter-option.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { connect } from '../servers/mcp/assistant.ts';
import { page, readIfThere, runCli } from './run-cli.ts';

/** Its dots keep it from looking like a key, so it is masked only because it is declared. */
const token = 'Q2xLm7Rv4Kd8Zp1Wc6Ty3Hn5.s0Ej7Ua2Gi9Oq4Xk8Mr1Vd6N.3Yh5Cz0Lw7Pb2St9Jk4Ae8';
const config = `export const config = {
  template: [], local: true,
  secrets: ['TOKEN', 'PASSWORD'],
  targets: {
    keyed: {
      shell: 'env KEY=' + process.env.VAULT,
      env: { KEY: String(process.env.VAULT), URL: 'https://me:' + process.env.VAULT + '@db' },
      secrets: ['KEY'],
      policy: 'production',
    },
  },
};`;

const step = (code: string, sample?: string, words = ''): string =>
  `\`\`\`bash ${words}\n${code}\n\`\`\`\n\n${sample === undefined ? '' : `\`\`\`text expect\n${sample}\n\`\`\`\n\n`}`;

/** Fails if five consecutive characters of the token were printed, or are in a file such as a report or a journal. */
function expectNoPiece(folder: string, printed: string): void {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
  const all = [printed, ...files].join('\n');
  const pieces = Array.from(token.slice(4), (_, at) => token.slice(at, at + 5));
  expect(pieces.filter((piece) => all.includes(piece))).toEqual([]);
}

async function runSafely(steps: string, args: readonly string[], env = {}) {
  const text = page(`## Steps\n\n${steps}`);
  const folder = await scratchFolder({ 'a.md': text, 'runbook.config.mjs': config });
  const result = await runCli(folder, [...args, 'a.md'], { VAULT: token, ...env });
  expectNoPiece(folder, result.stdout + result.stderr);
  return { ...result, isChanged: readIfThere(join(folder, 'a.md')) !== text };
}

const run = ['run', ...reporterNames.flatMap((name) => ['--reporter', `${name}:out/${name}`])];
const withheld = 'may contain a secret';

test.for([
  ['folded', 'echo "$TOKEN" | fold -w 6'],
  ['coloured', 'echo "$TOKEN" | grep --color=always "[0-9]"'],
  ['cut', 'echo "$TOKEN" | cut -c 9-40'],
])('no reporter shows a secret that is %s', async ([, code = '']) => {
  const { stdout } = await runSafely(step(code, 'other'), run, { TOKEN: token });
  expect(stdout).toContain('[secret TOKEN]');
});

const set = 'export PASSWORD=$VAULT';
const show = 'echo "refused: $PASSWORD"';
const load = '. <(printf "PASS%s=%s" WORD "$VAULT")';

test.for([
  ['an earlier step sets', step(set) + step(show, 'other'), '[secret PASSWORD]'],
  ['the same step sets', step(`${set}; ${show} | fold -w 7`, 'other'), '[secret PASSWORD]'],
  ['a step loads from a file', step(load) + step(show, 'other'), '[secret PASSWORD]'],
  ['a repeated step sets', step(`${set}; ${show}`, 'other', 'within=1s'), withheld],
  ['a step sets before it ends its shell', step(`${load}; ${show}; exit 1`, 'other'), withheld],
  ['a step sets for one command', step('PASSWORD=$VAULT printenv PASSWORD', 'other'), withheld],
  ['only `<secret>` tells', step('echo $VAULT', '<secret>') + step('echo $VAULT', 'x'), '[secret]'],
])('no reporter shows a secret that %s', async ([, steps = '', shown = '']) => {
  expect(await runSafely(steps, run)).toMatchObject({
    exitCode: 1,
    stdout: expect.stringContaining(shown),
  });
});

test.for([[['plan']], [['plan', '--json']]])(
  '%j masks every part of a target',
  async ([args = []]) => {
    const { stdout } = await runSafely(step('true'), [...args, '--target', 'keyed']);
    expect(stdout).toContain('KEY=[secret KEY]');
  },
);

test.for([
  ['has moved', step('echo "Token = $VAULT"', 'token: <secret>'), 1],
  ['a later step captures', step('echo $VAULT', 'old') + step('echo $VAULT', '<KEY secret>'), 3],
  ['a later step sets', step('echo $VAULT | fold -w 6', 'old') + step(set), 3],
  ['a step sets for one command', step('PASSWORD=$VAULT printenv PASSWORD', 'old'), 1],
] as const)('update leaves a page as it is for a secret that %s', async ([, steps, exitCode]) => {
  expect(await runSafely(steps, ['update'])).toMatchObject({ exitCode, isChanged: false });
});

test('a background step that sets a secret and fails later shows no output', async () => {
  const job = `${set}; echo up; until test -e go; do sleep 0.05; done; ${show}; ln -s $__rb_d/end end; exit 1`;
  // The runner notes the exit code of a job in that file.
  const gone = step('test -s end', undefined, 'within=20s');
  const { stdout } = await runSafely(step(job, 'up', 'background') + step('touch go') + gone, run);
  expect(stdout).toContain(withheld);
});

test('a step that passes a known secret on under another name shows its output', async () => {
  const steps = step('PASSWORD="$TOKEN" printenv PASSWORD', 'other');
  expect((await runSafely(steps, run, { TOKEN: token })).stdout).toContain('[secret TOKEN]');
});

test.for([[[]], [['--json']]])('vacuity %j shows no secret', async ([args = []]) => {
  const steps = step(`${set}; echo $PASSWORD | fold -w 7`, '...') + step(show, 'refused: <any>');
  expect((await runSafely(steps, ['vacuity', ...args])).stdout).toContain('step-1');
});

test('update writes placeholders for the lines of a wrapped secret', async () => {
  const steps = step('echo "$TOKEN" | fold -w 7', 'old');
  expect(await runSafely(steps, ['update'], { TOKEN: token })).toMatchObject({
    exitCode: 0,
    isChanged: true,
  });
});

test('neither an assistant nor the journal gets a secret that a step has loaded', async () => {
  const vault = await scratchFolder({ settings: `PASSWORD=${token}` });
  const steps = [
    step(`. ${vault}/settings; URL=https://me:$PASSWORD@db; echo $URL`, '<DSN word>', 'name=load'),
    step('echo "$DSN $URL" | fold -w 6', 'other', 'name=show'),
  ];
  const folder = await scratchFolder({
    'docs/a.md': page(`## Steps\n\n${steps.join('')}`),
    'runbook.config.mjs': config,
  });
  const session = await (await connect(folder)).start('a');
  const answers = [await session.run('load'), await session.run('show'), await session.end()];
  expect(answers[1]?.text).toContain('[secret PASSWORD]');
  expect(readdirSync(join(folder, '.runbook/journal'))).not.toEqual([]);
  expectNoPiece(folder, JSON.stringify(answers));
});

test.for([
  ['text', 'opened <API_TOKEN word>\nready', 'opened %s\\nfailed\\n'],
  ['json', '{ "id": "<API_TOKEN word>", "state": "ready" }', '{"id":"%s","state":"failed"}'],
])(
  'a capture with the name of a secret is masked when the rest of its %s sample fails',
  async ([kind, sample, format]) => {
    const steps = `${step(`printf '${format}' "$VAULT"`)}\`\`\`${kind} expect\n${sample}\n\`\`\`\n`;
    expect((await runSafely(steps, ['run', '--report', 'report.json'])).stdout).toContain('failed');
  },
);
