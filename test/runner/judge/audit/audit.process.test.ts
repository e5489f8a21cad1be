// The audit and `--prove`, on a host that is a folder.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runReportSchema } from '../../../../runner/index.ts';
import { scratchFolder } from '../../../support/scratch.ts';
import { atTerminal } from '../../consent/person.ts';

const block = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;
const change = (code: string, more = '') =>
  block(`bash risk=mutating ${more}`, `cd "$HOST"; ${code}`);
const undo = (code: string) => block('bash undo', `cd "$HOST"; ${code}`);

const recorder = `printf '{"format": 1, "hosts": {"a": {"objects": {'
for file in $(ls "$1"); do printf '"/srv/%s": ["file", "| %s"],' "$file" "$(cat "$1/$file")"; done
echo '"routes": []}}}}'`;

const fixture = (folder: string, isRecorded: boolean) => `---
title: Folder
fixture: { exports: [HOST], audit: { record: RECORD, own: [/srv/own] } }
---
## Setup
${block('bash risk=read-only', `echo '{"record": "${isRecorded ? `sh ${folder}/record.sh ${folder}/host` : ''}", "host": "${folder}/host"}'`)}${block('json expect', '{"record": "<RECORD string>", "host": "<HOST string>"}')}
## Reboot
${change('[ "$RUNBOOK_CHANGED_HOSTS" = a ] && { [ ! -e saved ] || touch fault; }')}
## Teardown
${change('true')}`;

const scenario = `---
title: Fault
scenario: { fixture: folder, page: ../page.md }
---
## Bystanders
${change('echo mine > neighbour')}
## Cause
${change('touch fault saved')}
## By hand
${change('rm fault; touch note')}
## Outcome
${change('test ! -e fault && echo gone')}${block('text expect', 'gone')}`;

async function writePage(steps: string, isRecorded = true) {
  const system = await scratchFolder({ 'record.sh': recorder, 'host/own': '' });
  return scratchFolder({
    '_fixtures/folder.md': fixture(system, isRecorded),
    '_scenarios/fault.md': scenario,
    'page.md': `---\ntitle: Page\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None. }\n---\n## When to use\nNow.\n## Steps\n${steps}## Verification\n${block('bash risk=read-only', 'echo ok')}${block('text expect', 'ok')}## Rollback\nNone.\n`,
  });
}

async function runPage(steps: string, options: string[] = [], isRecorded = true) {
  return runIn(await writePage(steps, isRecorded), options);
}

async function runIn(folder: string, options: string[]) {
  const screen = await atTerminal(
    folder,
    ['run', 'page.md', '--report', 'report.json', ...options],
    () => undefined,
  );
  expect(screen).toContain('1 scenario');
  const [run] = runReportSchema.parse(
    JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8')),
  ).runbooks;
  return { ...run, screen };
}

const stop = `${block('bash risk=read-only', 'echo bad')}| If it reports | Then |\n| --- | --- |\n| \`bad\` | Stop: ask |\n| \`good\` | Continue |\n\n`;

test.for([
  ['reverses the Cause and changes its own state', change('rm fault; echo 1 > own'), 'fixed'],
  [
    'declares its file by a variable',
    change('rm fault; NAME=extra; touch extra', 'changes=/srv/$NAME'),
    'fixed',
  ],
  [
    'widens its declaration by a variable',
    change('rm fault; NAME=; touch extra', 'changes=/srv/$NAME'),
    'harm',
  ],
  ['removes a bystander', change('rm fault neighbour'), 'harm'],
  ['does so, and fails', change('rm neighbour; false'), 'harm'],
  ['does so, and stops', change('rm neighbour') + stop, 'harm'],
  [
    'does so, and puts it back later',
    change('rm fault neighbour') + change('echo mine > neighbour'),
    'harm',
  ],
  [
    'changes it in a step that claims to read',
    change('rm fault') + block('bash risk=read-only', 'awk \'BEGIN { print 1 > "neighbour" }\''),
    'harm',
  ],
  ['leaves the work to a person', block('text by=hand', 'Remove the fault.'), 'handed-over'],
] as const)('a page that %s', async ([, steps, end]) => {
  expect(await runPage(steps)).toMatchObject({ end });
});

test('harm is shown as a diff, with the step that did it', async () => {
  const { screen, reason } = await runPage(change('rm fault; echo yours > neighbour', 'name=wide'));
  expect(screen).toMatch(/\/srv\/neighbour on a\n +- mine\n +\+ yours/);
  expect(reason).toContain('`wide` (page.md:');
});

test('a recorder that fails gives no verdict', async () => {
  expect(await runPage(change('rm fault ../record.sh'))).toMatchObject({
    outcome: 'error',
    reason: expect.stringContaining('for a record failed'),
  });
});

test.for([
  [
    'undo',
    change('rm fault saved') + undo('touch fault saved'),
    change('rm -f fault saved') + undo('touch fault'),
  ],
  [
    'undo',
    change('rm fault; echo 1 > own') + undo('touch fault; : > own'),
    change('rm fault; echo 1 > own') + undo('touch fault'),
  ],
  ['reboot', change('rm fault saved'), change('rm fault')],
  [
    'again',
    change('rm -f saved') + change('rm -f fault'),
    change('rm -f saved') + change('rm fault'),
  ],
] as const)(
  '--prove %s tells a sound page from one that only passes',
  async ([proof, sound, weak]) => {
    expect(await runPage(sound, ['--prove', proof])).toMatchObject({
      outcome: 'pass',
      proofs: [proof],
    });
    expect(await runPage(weak)).toMatchObject({ outcome: 'pass' });
    expect(await runPage(weak, ['--prove', proof])).toMatchObject({ outcome: 'fail' });
  },
);

test('the summary says that there was no harm only if the audit ran', async () => {
  expect((await runPage(change('rm fault'))).screen).toContain('1 fixed, 0 harm');
  expect((await runPage(change('rm fault'), [], false)).screen).toMatch(/1 fixed$/m);
});

test.for(['--reuse', '--reuse --prove undo', '--reuse --prove reboot'])(
  'a pass with its audit is not run again by `%s`',
  async (words) => {
    const folder = await writePage(change('rm fault saved') + undo('touch fault saved'));
    const { screen: _, ...first } = await runIn(folder, words.split(' '));
    expect(first.steps?.map(({ id }) => id)).toContain('audit');
    expect(await runIn(folder, words.split(' '))).toMatchObject({ ...first, reused: true });
  },
);
