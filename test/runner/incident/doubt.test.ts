// Pasted text that must not lead on by itself.
import { expect, test } from 'vitest';
import { answerWithOutput } from '../../../runner/incident/index.ts';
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
  ['the expected node', 'stopped db-b', 'pass', 'NODE=db-b; start "$NODE"'],
  ['another node', 'stopped db-c', 'unjudged', 'doctor'],
  ['any text', 'lunch at 12?', 'unjudged', 'doctor'],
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
  expect(problems.join()).toContain('db-b started');
});
