// Pasted text that must not lead on by itself.
import { expect, test } from 'vitest';
import { answerWithOutput, shareIncident, writeLog } from '../../../runner/incident/log/index.ts';
import { createReader } from './reader.ts';

const page = `---
title: P
runbook:
  risk: low
  duration: 1m
  rollback: None.
  prerequisites: []
  parameters:
    NODE: { description: The node., example: db-a, label: node }
---

## Steps

\`\`\`bash name=look risk=read-only
doctor
\`\`\`

| If it reports | Then |
| --- | --- |
| \`stopped <NODE word>\` | Continue |
| anything else | Continue |

\`\`\`bash name=start risk=mutating
start "$NODE"
\`\`\`

\`\`\`text expect
<$NODE> started
\`\`\`
`;
const begin = () => createReader([page], { values: { NODE: 'db-b' } });

test.each([
  ['the expected node', 'stopped db-b', 'pass', 'export NODE=db-b; start "$NODE"'],
  ['another node', 'stopped db-c', 'unjudged', 'doctor'],
  ['nothing', '\n', undefined, 'doctor'],
  ['a prompt', 'ops@host:~$ ', undefined, 'doctor'],
  [
    'the command between two prompts',
    'ops@host:~$ doctor\nops@host:~$ ',
    'pass',
    'export NODE=db-b; start "$NODE"',
  ],
  ['an interrupted command', 'ops@host:~$ doctor\n^C\nops@host:~$ ', undefined, 'doctor'],
  [
    'interrupted output',
    'ops@host:~$ doctor\nstopped db-b\n^C\nops@host:~$ ',
    'unjudged',
    'doctor',
  ],
  ['a lost connection', 'stopped db-b\nConnection closed by remote host', 'unjudged', 'doctor'],
  [
    'a connection that ssh has lost',
    'stopped db-b\nConnection to db-b closed by remote host.\nConnection to db-b closed.',
    'unjudged',
    'doctor',
  ],
  [
    'a connection that has ended well',
    'stopped db-b\nConnection to db-b closed.',
    'pass',
    'export NODE=db-b; start "$NODE"',
  ],
  ['the command', 'doctor', undefined, 'doctor'],
  ['the command with its prompt', 'ops@host:~$ doctor\r\n', undefined, 'doctor'],
])('a paste of %s', async (_, text, outcome, next) => {
  const reader = begin();
  const [entry] = await reader.paste('look', text);
  expect([entry?.outcome, reader.next()]).toEqual([outcome, next]);
});

test('a complaint has the reader’s value in place of its variable', async () => {
  const replay = begin().replay();
  const step = replay.library.findStep('p.md', 'start');
  if (step === undefined) throw new Error('The page has no step `start`');
  const { problems } = await answerWithOutput(
    replay,
    { file: 'p.md', steps: [step] },
    'db-a started',
  );
  expect(problems).toEqual(['This output is for `db-a`, and you have chosen `db-b` as NODE']);
});

test('a paste that cannot be checked without a value says which one', async () => {
  const compared = page.replace('<$NODE> started', '<$OTHER> started');
  const replay = createReader([compared.replace('stopped <NODE word>', 'stopped <OTHER word>')], {
    values: { NODE: 'db-b' },
  }).replay();
  const steps = [replay.library.findStep('p.md', 'start')];
  const { problems } = await answerWithOutput(replay, { file: 'p.md', steps }, 'db-a started');
  expect(problems).toEqual(['The page needs a value for OTHER in order to check this output']);
});

const diagnosis = page
  .replace('rollback: None.', 'rollback: None.\n  alerts: [NodeDown, DiskFull]')
  .replace('\ndoctor\n', '\ndoctor --alert NodeDown --node "$NODE"\n')
  .replace('| anything else', '| `No problem found` | Continue |\n| anything else')
  .replace('risk=mutating', 'risk=destructive');
const whole = (output: string, node = 'db-b') =>
  `ops@host:~$ export NODE=${node}\nops@host:~$ doctor --alert NodeDown --node "$NODE"\n${output}\nops@host:~$ `;

test.each([
  ['its own finding', 'NodeDown is true\nstopped db-b critical', undefined],
  ['a finding alone', 'stopped db-b', undefined],
  ['a finding for another alert', 'DiskFull is true\nstopped db-b critical', 'other-value'],
  ['a cause elsewhere', 'stopped db-c critical', 'other-subject'],
  ['a cause elsewhere, below its command', whole('stopped db-c'), undefined],
  ['the command for another node', whole('No problem found on db-b, db-c', 'db-c'), 'other-value'],
  [
    'a value that was changed below the copied one',
    whole('No problem found on db-b').replace('db-b\n', 'db-b\nops@host:~$ NODE=db-c\n'),
    'other-value',
  ],
  ['unknown output below its command', whole('all is different'), undefined],
  ['an error below its command', whole('error: no settings'), 'error'],
])('the doubt about %s', async (_, text, kind) => {
  const reader = createReader([diagnosis], { values: { NODE: 'db-b' } });
  const [entry] = await reader.paste('look', text);
  expect([entry?.doubt?.kind, entry?.outcome]).toEqual([kind, kind ? 'unjudged' : 'pass']);
});

test('a question quotes the paste, so a link does not carry its text', async () => {
  const reader = begin();
  await reader.paste('look', 'error: customer Ada is unknown');
  expect(JSON.stringify(reader.replay().incident)).toContain('"found":"error: customer Ada');
  expect(JSON.stringify(shareIncident(reader.replay()))).not.toContain('Ada');
});

test('the log says that the reader has gone on against a failed check, but not after a good second try', async () => {
  const finish = async (last: (reader: ReturnType<typeof begin>) => unknown) => {
    const reader = begin();
    await reader.paste('look', 'stopped db-b');
    await reader.paste('start', 'db-b is stuck');
    await last(reader);
    return writeLog(reader.replay(), '');
  };
  const words = 'Went on although the output of `start` had failed';
  expect(await finish((reader) => reader.click('start'))).toContain(words);
  expect(await finish((reader) => reader.paste('start', 'db-b started'))).not.toContain(words);
});

async function judge(sample: string, text: string) {
  const source = page
    .replace('rollback: None.', "rollback: None.\n  refusals: ['refused:']")
    .replace('<$NODE> started', () => sample);
  const replay = createReader([source], { values: { NODE: 'db-b' } }).replay();
  const step = replay.library.findStep('p.md', 'start');
  if (step === undefined) throw new Error('The page has no step `start`');
  const { entries, problems } = await answerWithOutput(
    replay,
    { file: 'p.md', steps: [step] },
    text,
  );
  return { outcome: entries[0]?.doubt?.kind ?? entries[0]?.outcome, problem: problems.join() };
}

test.each([
  ['Welcome\nPlan: db-b\nReady', 'unjudged'],
  ['Plan: db-b\nReady\nrefused: db-a is down', 'fail'],
  ['Plan: db-b\nReady\nPlan: db-b\nNo room', 'fail'],
])('only a note may be passed over, so %j is %s', async (text, outcome) => {
  expect(await judge('Plan: <$NODE>\nReady', text)).toMatchObject({ outcome });
});

test('an error below the last line of the sample of a change raises a question', async () => {
  const sample = '...\n<$NODE> started\n...';
  expect(await judge(sample, 'db-b started\nerror: it has stopped again')).toMatchObject({
    outcome: 'error',
  });
  expect(await judge(sample, 'error: no answer yet\ndb-b started\nAll is well')).toMatchObject({
    outcome: 'pass',
  });
});

test.each([
  ['lag <integer at most 5>', 'lag 7', 'Unexpected `7`, expected a whole number of at most 5'],
  ['<word> on <$NODE> in <any>', 'no', 'The output has no line `… on db-b in …`'],
  ['...\nfreed <bytes>\n...', 'no', 'The output has no line `freed …`'],
])('the sample %j and the output %j get the words: %s', async (sample, text, problem) => {
  expect(await judge(sample, text)).toEqual({ outcome: 'fail', problem });
});
