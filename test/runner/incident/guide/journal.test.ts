import { describe, expect, test } from 'vitest';
import { journalMarkdown } from '../../../../runner/incident/live/journal/markdown.ts';
import { describeOutcome } from '../../../../runner/incident/live/journal/outcome.ts';
import { readProgress } from '../../../../runner/incident/live/journal/progress.ts';
import { describeEdits } from '../../../../runner/incident/live/journal/step-digests.ts';
import { upgradeJournal } from '../../../../runner/incident/live/journal/upgrade.ts';
import {
  passesIn,
  usualDuration,
} from '../../../../runner/incident/live/journal/usual-duration.ts';
import type { Entry, Start } from '../../../../runner/incident/log/entries.ts';
import {
  type Journal,
  parseJournal,
  splitJournal,
} from '../../../../runner/incident/log/journal.ts';
import { shortenOutput } from '../../../../runner/incident/screens/shorten.ts';

const at = '2026-01-05T03:12:05.000Z';
const file = 'disk.md';
const witness = {
  who: 'alice',
  host: 'ops-1',
  pid: 7,
  processStartedAt: '1',
  sha256: '0'.repeat(64),
};
const start: Start = {
  at,
  kind: 'start',
  format: 1,
  witness,
  file,
  title: 'Disk | full',
  target: 'prod',
  steps: { a: '1', b: '2', c: '3' },
};
const begun = (step: string, more = {}): Entry => ({
  at,
  kind: 'copy',
  source: 'runner',
  file,
  step,
  ...more,
});
const result = (
  step: string,
  outcome: 'pass' | 'fail' | 'skip',
  more = {},
  durationMs = 5,
): Entry => ({
  at,
  kind: 'result',
  source: 'runner',
  file,
  step,
  outcome,
  command: 'ls',
  details: { title: 'Look', line: 3, class: 'read-only', durationMs, stderr: '' },
  ...more,
});
const close = (how: 'completed' | 'quit' | 'failed', step?: string): Entry => ({
  at,
  kind: 'close',
  how,
  step,
});
const journal = (...entries: readonly Entry[]): Journal => ({ start, entries });
const change = (number: number) => ({ change: { at: number, values: {} } });

describe('progress', () => {
  test('has the steps that are done, and the one whose result is unknown', () => {
    const { done, inFlight } = readProgress(
      journal(result('a', 'pass'), result('b', 'fail'), result('b', 'skip'), begun('c')),
    );
    expect([[...done], inFlight]).toEqual([['a', 'b'], 'c']);
  });

  test('goes by the last process, and ends with `completed` only', () => {
    const resume: Entry = { at, kind: 'resume', mode: 'steps', witness: { ...witness, pid: 8 } };
    const progress = readProgress(journal(resume, close('quit')));
    expect([progress.witness.pid, progress.isComplete]).toEqual([8, false]);
    expect(readProgress(journal(close('completed'))).isComplete).toBe(true);
  });

  test('names what changed on the page, and what of it was done already', () => {
    expect(describeEdits(start.steps, { a: '1', b: '9', d: '4' }, new Set(['a', 'b']))).toEqual([
      'step `b` has changed, after it was done',
      'step `c` was removed',
      'step `d` is new',
    ]);
  });
});

const undoing: Entry = { at, kind: 'resume', mode: 'undo', witness };
const twoChanges = [result('a', 'pass', change(0)), begun('b', change(1)), close('quit', 'b')];
test.each<[string, readonly Entry[]]>([
  ['completed', [result('a', 'fail'), result('a', 'pass'), close('completed')]],
  [
    'killed; all changes were undone',
    [begun('a', change(0)), undoing, result('undo-a', 'pass', { undoes: 0 })],
  ],
  ['failed at `a`', [result('a', 'fail'), close('failed', 'a')]],
  ['not finished: the run was killed, or is still going on', [begun('a')]],
  [
    'reached the end, but 1 step did not pass and it skipped 1 step',
    [result('a', 'fail'), result('a', 'skip'), result('b', 'skip'), close('completed')],
  ],
  [
    'quit before the end, at `b`; 1 change undone, 1 in effect',
    [...twoChanges, undoing, result('undo-b', 'pass', { undoes: 1 }), close('completed')],
  ],
])('the outcome is “%s”', (outcome, entries) => {
  expect(describeOutcome(journal(...entries))).toBe(outcome);
});

describe('reading a journal', () => {
  const lines = [start, begun('a')].map((entry) => `${JSON.stringify(entry)}\n`).join('');
  const read = (text: string) => parseJournal(upgradeJournal(splitJournal(text)));

  test.each([
    ['without a line that has no end', `${lines}{"at":"2026`],
    ['as an editor on Windows saves it', `\uFEFF${lines.replaceAll('\n', '\r\n')}`],
  ])('gives back what was written, %s', (_, text) => {
    expect(read(text)).toEqual(journal(begun('a')));
  });

  test.each([
    ['', 1, 'it is no JSON object'],
    [`${lines}{"kind":"x"}\n`, 3, 'its `kind` is not valid'],
    [`${lines}{\n`, 3, 'it is no JSON object'],
    [`${lines}{"at":"yesterday","kind":"close"}\n`, 3, 'its `at` is not valid'],
  ])('names the line that is none', (text, line, message) => {
    expect(() => read(text)).toThrow(expect.objectContaining({ line, message }));
  });

  test('of the first release counts the variables that its steps assigned as lost', () => {
    const old = [
      {
        at,
        kind: 'started',
        schema: 1,
        ...witness,
        page: file,
        title: '',
        target: '',
        practice: false,
        steps: {},
      },
      {
        at,
        kind: 'finished',
        step: 'a',
        line: 3,
        title: '',
        risk: 'read-only',
        code: 'export CONTEXT=staging',
        outcome: 'pass',
        durationMs: 1,
        stdout: '',
        stderr: '',
      },
    ];
    expect(parseJournal(upgradeJournal(old)).entries).toMatchObject([
      { shell: { variables: { CONTEXT: null } } },
    ]);
  });
});

test('the usual duration is the median of the passes', () => {
  const passes = passesIn([
    journal(result('a', 'pass', {}, 10), result('a', 'fail', {}, 1)),
    journal(result('a', 'pass', {}, 900), result('b', 'pass', {}, 3)),
    journal(result('a', 'pass', {}, 20)),
  ]);
  expect(usualDuration(passes.get('a') ?? [])).toBe(20);
  expect(usualDuration(passes.get('c') ?? [])).toBeUndefined();
});

test('long output keeps its beginning and its end', () => {
  const text = `${'a'.repeat(3000)}${'b'.repeat(3000)}`;
  expect(shortenOutput(text)).toBe(
    `${'a'.repeat(2000)}\n… 2000 characters left out …\n${'b'.repeat(2000)}`,
  );
  expect(shortenOutput('short')).toBe('short');
});

test('the post-mortem survives backticks, bars, line ends and control characters', () => {
  const entry = result('a', 'fail', {
    command: 'echo ```',
    output: 'a\u001b[2Jb\n',
    reason: 'x\n| y',
  });
  const text = journalMarkdown(
    journal(entry, { at, kind: 'value', file, name: 'A', value: 'b`c', source: 'operator' }),
  );
  expect(text.slice(text.indexOf('## Timeline'))).toBe(
    [
      '## Timeline',
      '',
      '- 2026-01-05 03:12:05 UTC Started: `alice` on `ops-1`',
      '- 2026-01-05 03:12:05 UTC `a` (Look, line 3, read-only): not as expected, run automatically in 5 ms. `x | y`',
      '  ````bash',
      '  echo ```',
      '  ````',
      '  ```text',
      '  a\\x1b[2Jb',
      '  ```',
      '- 2026-01-05 03:12:05 UTC Set `` A=b`c ``',
      '',
    ].join('\n'),
  );
});
