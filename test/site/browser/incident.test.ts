import { expect, test } from 'vitest';
import { incidentNotes, readIncident, writeIncident } from '../../../starlight/browser/incident.ts';
import { readLink } from '../../../starlight/browser/values.ts';

const now = new Date('2026-03-01T03:30:00Z');
const incident = { values: { FAILED: 'node-2' }, done: { find: '2026-03-01T03:12:40Z' } };
const link = (query: string) =>
  readLink(query, [{ name: 'FAILED', label: 'node', pattern: '[a-z0-9-]+' }]);
const kept = writeIncident(incident, now);

test('a reload goes on with the same incident', () => {
  expect(readIncident(kept, link(''), now)).toEqual(incident);
  expect(readIncident(kept, link('?node=node-2'), now)).toEqual(incident);
});

test('an alert about another node begins a new one', () => {
  expect(readIncident(kept, link('?node=node-3'), now)).toEqual({
    values: { FAILED: 'node-3' },
    done: {},
  });
});

test.each(['?node=db-7.prod', '?node=', '?node=node-2&node=node-3', '?cluster=other'])(
  'a link that ends with %s shows nothing of an earlier incident',
  (query) => {
    const { values, done } = readIncident(kept, link(query), now);
    expect({ values, done }).toEqual({ values: {}, done: {} });
  },
);

test('what was done under a refused label survives a reload, but not another refused label', () => {
  const begun = { ...readIncident(null, link('?node=db-7.prod'), now), ...incident };
  const text = writeIncident(begun, now);
  expect(readIncident(text, link('?node=db-7.prod'), now)).toEqual(begun);
  expect(readIncident(text, link('?node=db-8.prod'), now).done).toEqual({});
});

test('a value that was typed survives a reload without any tick', () => {
  const typed = { values: { FAILED: 'node-2' }, done: {} };
  expect(readIncident(writeIncident(typed, now), link(''), now)).toEqual(typed);
});

test('values and ticks of yesterday are gone', () => {
  const tomorrow = new Date('2026-03-02T03:30:00Z');
  expect(readIncident(kept, link(''), tomorrow)).toEqual({ values: {}, done: {} });
});

test.each([null, '', '{', '[]', 'null', '{"done":{}}'])('%j is no incident', (text) => {
  expect(readIncident(text, link(''), now)).toEqual({ values: {}, done: {} });
});

test('the notes have the page, the values, and the steps in the order in which they were done', () => {
  const steps = [
    { name: 'find', heading: '1. Find the node' },
    { name: 'ask', heading: '2. Ask the others' },
    { name: 'mend', heading: '3. Mend it' },
  ];
  const done = { mend: '2026-03-01T03:11:00Z', find: '2026-03-01T03:12:40Z' };
  const page = { title: 'A node failed', url: 'https://docs.example/a/', steps };
  expect(
    incidentNotes(page, { values: { FAILED: 'node-2' }, done }),
  ).toBe(`## [A node failed](https://docs.example/a/)

- FAILED: \`node-2\`
- 2026-03-01 03:11 UTC 3. Mend it (\`mend\`)
- 2026-03-01 03:12 UTC 1. Find the node (\`find\`)
`);
});

test('a link and stored values may use an alias, but not for a second value', () => {
  const parameters = [{ name: 'NODE', aliases: ['FAILED'] }];
  const followed = readLink('?FAILED=a', parameters);
  const time = new Date();
  const stored = writeIncident(
    { values: { FAILED: 'a', NODE: 'of-a-loop' }, done: { find: 'x' } },
    time,
  );
  expect(readIncident(stored, followed, time, { FAILED: 'NODE' })).toEqual({
    values: { NODE: 'a' },
    done: { find: 'x' },
  });
  expect(readLink('?FAILED=a&NODE=b', parameters).refusals['NODE']).toContain('several values');
});
