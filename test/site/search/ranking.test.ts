import { expect, test } from 'vitest';
import { siteOptions } from '../../../src/site-options.ts';
import { addPhrases } from '../../../starlight/search/phrases.ts';
import { buildIndex, rankPages, readIndex } from '../../../starlight/search/ranking.ts';

const page = {
  description: '',
  keywords: '',
  alerts: '',
  headings: '',
  text: '',
  filters: {},
};
const pages = [
  {
    ...page,
    id: 'failure',
    url: '/operations/node-failure/',
    title: 'Handle a node failure',
    keywords: 'node down, server crashed',
    alerts: 'EngramNodeDown EngramUnderReplicated',
    text: 'See engram_under_replicated_spaces.',
  },
  {
    ...page,
    id: 'add',
    url: '/operations/add-a-node/',
    title: 'Add a node',
    text: 'node node node',
  },
  { ...page, id: 'disk', url: '/operations/disk-full/', title: 'A disk is full' },
  { ...page, id: 'api', url: '/reference/api/', title: 'Disk API', text: 'The disk of a node' },
];
const index = readIndex(JSON.stringify(buildIndex(pages)));
const idsFor = (query: string) => rankPages(index, query, siteOptions.search).map(({ id }) => id);

test.each([
  'EngramNodeDown',
  'engramnodedown',
  'ENGRAM_NODE_DOWN',
  'engram-node-down',
  'engram node down',
  'node down',
  'NodeDown',
])('an alert is found by its name, written as %s', (query) => {
  expect(idsFor(query)[0]).toBe('failure');
});

test('a phrase finds a page that lacks its words, and must name a page that exists', () => {
  const expanded = addPhrases(pages, { '/operations/disk-full/': ['no room left', 'add a node'] });
  const loaded = readIndex(JSON.stringify(buildIndex(expanded)));
  const findFirst = (query: string) => rankPages(loaded, query, siteOptions.search)[0]?.id;
  expect(idsFor('out of room')).toEqual([]);
  expect(findFirst('out of room')).toBe('disk');
  expect(findFirst('Add a node')).toBe('add');
  expect(() => addPhrases(pages, { '/gone/': ['room'] })).toThrow('`/gone/`, which is not a page');
});

test('a page answers although it lacks some of the words', () => {
  expect(idsFor('why has the server crashed again')[0]).toBe('failure');
});

test('another form of a word and a misspelt one find it', () => {
  expect(idsFor('disks')[0]).toBe('disk');
  expect(idsFor('falure')[0]).toBe('failure');
});

test('a runbook stands before a page of the reference that says the same', () => {
  expect(idsFor('disk')).toEqual(['disk', 'api']);
});

test('the full name of a metric finds only the pages that hold it', () => {
  expect(idsFor('engram_under_replicated_spaces')).toEqual(['failure']);
});

test('an exact title is first, even in the reference', () => {
  expect(idsFor('disk api')[0]).toBe('api');
});

test('a synonym finds a page', () => {
  expect(idsFor('volume')[0]).toBe('disk');
});

test('a query of filler words alone is looked for as it is', () => {
  expect(idsFor('is a')).toContain('disk');
});

test('words that no page holds find nothing', () => {
  expect(idsFor('ЩЮЩЮ')).toEqual([]);
});

test.each(['replicaton', 'availabilty'])(
  '%s, which lacks a letter of its ending, is found',
  (query) => {
    const title = 'Replication and availability';
    const one = readIndex(JSON.stringify(buildIndex([{ ...page, id: 'a', url: '/a/', title }])));
    expect(rankPages(one, query, siteOptions.search).map(({ id }) => id)).toEqual(['a']);
  },
);
