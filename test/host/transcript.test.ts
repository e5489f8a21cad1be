// The parser of an examination, on answers that are cut off or damaged.
import { expect, test } from 'vitest';
import { readHost } from '../../host/collect/transcript.ts';
import { transcribe } from './transcripts.ts';

const printState = (name: string) => [`part\t${name}`, 'format\t1', 'run\tNow=1000'];
const present = printState('now');
const activity = ['part\tactivity', 'end\t1000'];
const end = 'part\tend';
const incomplete = { host: 'db-a', kind: 'could-not', reason: 'its answer is incomplete' };

const read = (survey: readonly string[], depth: 'survey' | 'whole' = 'whole') =>
  readHost(transcribe('db-a', { survey }), depth);

test.each(['survey', 'whole'] as const)('output without its end mark is not whole: %s', (depth) => {
  expect(read([...present, ...activity, end], depth)).toMatchObject({ now: { at: 1_000 } });
  expect(read([...present, ...activity], depth)).toEqual(incomplete);
});

test('activity that was cut off is not used, and the list of changes needs none', () => {
  const survey = [...present, 'part\tactivity', 'process\t1 0', end];
  expect(read(survey)).toEqual(incomplete);
  expect(read(survey, 'survey')).toMatchObject({ now: { at: 1_000 } });
});

test('a present state without its time is not used', () => {
  expect(read(['part\tnow', 'format\t1', ...activity, end])).toEqual(incomplete);
});

test('the records before a damaged one are not used', () => {
  const records = [...printState('1-start'), 'part\t2-planned', ...printState('3-start')];
  expect(read([...records, ...present, ...activity, end])).toMatchObject({
    records: [{ name: '3-start' }],
  });
});
