// `runbook drill` with a fixture that is no lab: its monitoring is a shell function.
import { existsSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../../support/scratch.ts';

const program = resolve(import.meta.dirname, '../../../../runner/bin/runbook');
const step = (code: string) =>
  `\n\`\`\`bash risk=read-only\n${code}; echo ok\n\`\`\`\n\n\`\`\`text expect\nok\n\`\`\`\n`;
const usual = {
  setup: ': > "$RUNBOOK_DRILL/notifications.jsonl"',
  cause: 'notify firing',
  outcome: 'notify resolved',
  link: 'full.md?host=b',
  check: '({ problems: [] })',
  ends: 'mended',
  diagnosed: '',
  fix: '',
  within: '1s',
  args: [] as string[],
};

async function drill(changes: Partial<typeof usual> = {}, interruptAt?: string) {
  const { setup, cause, outcome, link, check, ends, within, args, diagnosed, fix } = {
    ...usual,
    ...changes,
  };
  const cwd = await scratchFolder({
    'runbook.config.mjs': `export const config = { template: [], local: true, drill: { within: '${within}', diagnosed: [${diagnosed}], checks: ['check.mjs'] },
      alerts: { rules: ['rules.yml'], folder: 'docs', url: 'https://sre.example/', generator: 'none' },
      defaultTarget: 'live', targets: { live: { shell: 'false' } } }`,
    'check.mjs': `export const check = ({ first }) => ${check}`,
    'rules.yml': 'groups: [{ rules: [{ alert: Full, expr: up }] }]',
    'docs/other.md': '# Other\n',
    'docs/full.md': `---\ntitle: Full\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None., alerts: [Full],
  parameters: { HOST: { description: A host., example: a, label: host } } }\n---\n## Steps\n${step('test "$HOST"')}${fix}`,
    'docs/_fixtures/notify.sh': `notify() { printf '{"at":%s,"receiver":"chat","status":"%s","link":"https://sre.example/${link}","labels":{"alertname":"Full"}}\\n' "$(date +%s%3N)" "$1" >> "$RUNBOOK_DRILL/notifications.jsonl"; }`,
    'docs/_fixtures/own.md': `---\ntitle: Own\nfixture: {}\n---\n## Setup\n${step(setup)}\n## Before each scenario\n${step('. "$RUNBOOK_FIXTURES/notify.sh"')}\n## Teardown\n${step(':')}`,
    'docs/_scenarios/s.md': `---\ntitle: S\nscenario: { fixture: own, alert: Full, labels: { host: $HIT }, ends: ${ends} }\n---\n## Cause\n${step(`read -r HIT _ <<< 'b a'; ${cause}`)}\n## Outcome\n${step(outcome)}`,
  });
  const child = execa(program, ['drill', ...args], { cwd, reject: false, all: true });
  if (interruptAt !== undefined) {
    await expect.poll(() => existsSync(join(cwd, interruptAt))).toBe(true);
    child.kill('SIGINT');
  }
  return await child;
}

const hang = 'touch hanging; tail -f /dev/null';

test('an interrupted run checks, prints and keeps the drills that have finished, and no other', async () => {
  const { exitCode, all, stdout, cwd } = await drill(
    {
      cause: `if [ -e once ]; then ${hang}; fi; touch once; notify firing`,
      check: "({ problems: ['checked'] })",
      args: ['--repeat', '3', '--jobs', '1'],
    },
    'hanging',
  );
  expect(exitCode, all).toBe(130);
  expect(stdout).toMatch(/^Full +chat .* checked$/m);
  expect(JSON.parse(readFileSync(join(cwd, '.runbook/drills.json'), 'utf8'))).toMatchObject([
    { alert: 'Full', runs: 1, problems: ['checked'] },
  ]);
});

test('a run that is interrupted in its first drill has no result', async () => {
  const { exitCode, stdout, cwd } = await drill({ cause: hang }, 'hanging');
  expect([exitCode, stdout]).toEqual([130, '']);
  expect(existsSync(join(cwd, '.runbook/drills.json'))).toBe(false);
});

test('a check that the interruption has disturbed is made again', async () => {
  const check = `globalThis.isDisturbed ? { problems: [] } : new Promise((resolve) => {
    globalThis.isDisturbed = true;
    const deadline = setTimeout(resolve, 60_000);
    process.once('SIGINT', () => { clearTimeout(deadline); resolve({ problems: ['disturbed'] }); });
    process.getBuiltinModule('node:fs').writeFileSync('checking', '');
  })`;
  const { exitCode, all, stdout } = await drill({ check }, 'checking');
  expect(exitCode, all).toBe(130);
  expect(stdout).toMatch(/^Full +chat .* passed$/m);
});

test('a drill passes on its fixture whatever the default target is, and keeps its result for the site', async () => {
  const { exitCode, all, stdout, cwd } = await drill({ args: ['--json', '--repeat', '2'] });
  expect(exitCode, all).toBe(0);
  const { drills } = JSON.parse(stdout);
  expect(drills).toMatchObject([
    { alert: 'Full', file: 'docs/full.md', runs: 2, receiver: 'chat', problems: [] },
  ]);
  expect(JSON.parse(readFileSync(join(cwd, '.runbook/drills.json'), 'utf8'))).toEqual(drills);
});

test.for([
  ['mutating', []],
  ['read-only', [expect.stringContaining('its diagnosis (passed) did not lead')]],
] as const)(
  'a diagnosis is timed, and judged by the %s step that follows',
  async ([risk, problems]) => {
    const body = JSON.stringify(
      JSON.stringify({ alerts: [{ labels: { alertname: 'Full', host: 'b' } }] }),
    );
    const { stdout, all } = await drill({
      diagnosed: "'Full'",
      fix: step(':').replace('read-only', risk) + step(':'),
      cause: `notify firing; printf '{"at":%s,"body":%s}\\n' "$(date +%s%3N)" '${body}' > "$RUNBOOK_DRILL/webhooks.jsonl"`,
      args: ['--json'],
    });
    expect(JSON.parse(stdout).drills, all).toMatchObject([
      { problems, diagnosisMs: { first: expect.any(Number) } },
    ]);
  },
);

const holdUp = (isCertain: boolean) =>
  `echo '${JSON.stringify({ part: 'route', reason: 'it is dropped', isCertain })}' > "$RUNBOOK_DRILL/chain.json"`;

test('a drill stops waiting once its monitoring is certain where the chain broke', async () => {
  const { exitCode, stdout } = await drill({ cause: holdUp(true), within: '1h', args: ['--json'] });
  expect(exitCode).toBe(1);
  expect(JSON.parse(stdout).drills).toMatchObject([
    {
      brokenAt: 'route',
      problems: ['no notification arrived', 'the chain broke at the route: it is dropped'],
    },
  ]);
});

test.for<[string, number, Partial<typeof usual>]>([
  ['no notification arrived', 1, { cause: ':' }],
  ['the chain broke at the route', 1, { cause: holdUp(false) }],
  ['passed', 0, { cause: `${holdUp(false)}; notify firing` }],
  ['its end was not reported', 1, { outcome: ':' }],
  ['the page did not pass', 1, { outcome: 'echo lost' }],
  ['its link leads to another page', 1, { link: 'other.md?host=b' }],
  ['its link has the dead anchor', 1, { link: 'full.md?host=b#gone' }],
  ['passed', 0, { link: 'full.md?host=b&mount=data' }],
  ['the link has host=c, and the scenario host=b', 1, { link: 'full.md?host=c' }],
  ['does not fill in `HOST`: add `host={{ $labels.host | urlquery }}`', 1, { link: 'full.md' }],
  ['only chat', 1, { check: "({ problems: ['only ' + first.receiver] })" }],
  ['`check.mjs` did not return', 1, { check: 'true' }],
  ['There is no drill for `Ful`, only for Full', 2, { args: ['Ful'] }],
  ['its fixture starts no monitoring', 3, { setup: ':', cause: ':', outcome: ':' }],
  ['There is no scenario to drill', 3, { ends: 'escalated' }],
])('"%s" is exit code %i', async ([text, code, changes]) => {
  const { exitCode, all } = await drill(changes);
  expect(all).toContain(text);
  expect(exitCode).toBe(code);
});

test.for<[string[], Partial<typeof usual>]>([
  [[], {}],
  [['no notification arrived'], { cause: ':' }],
  [['its end was not reported'], { outcome: ':' }],
  [['the page did not pass'], { outcome: 'echo lost' }],
])('with the problems %j, --keep keeps as many systems', async ([problems, changes]) => {
  const { stdout, stderr } = await drill({ ...changes, args: ['--keep', '--json'] });
  const ends = stderr.match(/(?<=end it: {2}).*/g) ?? [];
  for (const end of ends) await execa('sh', ['-c', end]);
  expect(JSON.parse(stdout).drills[0].problems).toEqual(
    problems.map((text) => expect.stringContaining(text)),
  );
  expect(ends).toHaveLength(problems.length);
});
