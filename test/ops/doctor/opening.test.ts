// What doctor prints before its examination has ended.
import { expect, test } from 'vitest';
import {
  describeClients,
  describeFirstSample,
  listOpeningLines,
} from '../../../ops/commands/doctor/evidence/opening.ts';
import { isConclusive } from '../../../ops/commands/doctor/first-sample.ts';
import { ProgressLine } from '../../../ops/commands/doctor/progress.ts';
import { formatExamination } from '../../../ops/commands/doctor/screen.ts';
import { examine, sampleAt, stopNode } from './examination.ts';
import { healthy } from './facts.ts';

const ids = ['db-a', 'db-b', 'db-c'];
const alert = 'EngramNodeDown';
const stopped = healthy(ids);
stopNode(stopped, 'db-b');

test.for([alert, undefined])(
  'the early lines and the rest are the whole screen (alert: %s)',
  async (name) => {
    const early = describeFirstSample(sampleAt(stopped), name);
    const examination = await examine(stopped, undefined, { first: true, alert: name });
    const printed = [...listOpeningLines(early), formatExamination(examination, true, early)];
    expect(printed.join('\n')).toBe(examination.screen);
  },
);

test('one look never says that an alert is over', () => {
  expect(describeFirstSample(sampleAt(healthy(ids)), alert).headline).toBe('');
});

test('a node that has come back meanwhile is announced before the all-clear', async () => {
  const early = describeFirstSample(sampleAt(stopped), alert);
  const examination = await examine(healthy(ids), undefined, { first: true, alert });
  expect(formatExamination(examination, true, early)).toMatch(
    /^Update: EngramNodeDown is not true.*\nUpdate: All spaces have a majority on db-a, db-b and db-c/,
  );
});

test('nothing is printed early while a node that has not answered may be alive', () => {
  const all = sampleAt(healthy(ids));
  expect(isConclusive({ ...all, readings: all.readings.slice(1) }, ['timeout'])).toBe(false);
  expect(isConclusive(sampleAt(stopped), ['timeout'])).toBe(true);
  // The others miss db-b, but it was not asked.
  expect(isConclusive(sampleAt(stopped), [])).toBe(false);
});

test('a lost majority is printed early only if the other nodes cannot have one', () => {
  const facts = healthy(ids);
  for (const id of ['db-b', 'db-c']) stopNode(facts, id);
  expect(isConclusive(sampleAt(facts), ['refused', 'refused'])).toBe(true);
  expect(isConclusive(sampleAt(facts), ['timeout', 'timeout'])).toBe(false);
});

test.for([
  [true, '\r\u001b[KLooking again\r\u001b[K'],
  [false, 'Looking again\n'],
] as const)(
  'the line of a wait is erased only on a terminal (terminal: %s)',
  ([isTTY, expected]) => {
    const written: unknown[] = [];
    const write = (text: string | Uint8Array): boolean => written.push(text) > 0;
    const progress = new ProgressLine({ isTTY, columns: 80, write });
    progress.say('Looking again');
    progress.end();
    expect(written.join('')).toBe(expected);
  },
);

test.for([
  [5, true],
  [6, false],
] as const)(
  'with %i failures in 10 requests, the majority is mentioned: %s',
  ([failed, isSaid]) => {
    const sample = sampleAt(healthy(['db-a']));
    const recent = { failed, late: 0, clients: [{ requests: 10 }] } as never;
    const readings = sample.readings.map((reading) => ({ ...reading, recent }));
    expect(describeClients({ ...sample, readings }).includes('All spaces')).toBe(isSaid);
  },
);
