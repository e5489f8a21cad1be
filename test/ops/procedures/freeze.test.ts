// The guards of `partition freeze` and `partition unfreeze`, and what counts as a split brain.
import { expect, test } from 'vitest';
import { freezeRules, unfreezeRules } from '../../../ops/procedures/partition/freeze.ts';
import { groupSides, haveTwoWriters } from '../../../ops/procedures/partition/sides.ts';
import { incidents, listSilent } from './partition.ts';
import { fresh, kindsOf, refusalOf } from './states.ts';

function stateOf(nodes, named, changes = {}) {
  const folders = named.map((node) => ({ node, path: '/data' }));
  const silent = listSilent(nodes);
  return { nodes, silent, pinnedId: 'ours', folders, home: '/home', now: 7, ...changes };
}

const planOf = (incident, named, changes = {}) =>
  freezeRules(named).plan(stateOf(incidents[incident], named, changes), fresh);

const freeze = (nodes, ids) => nodes.map((node) => ({ ...node, isFrozen: ids.includes(node.id) }));

test('only two clusters and a copy of a node are a split brain', () => {
  const split = Object.keys(incidents).filter((name) =>
    haveTwoWriters(groupSides(incidents[name])),
  );
  expect(split).toEqual(['copied', 'twoClusters']);
});

test('the whole side is frozen first, and its records are saved before its files', () => {
  expect(kindsOf(planOf('copied', ['d', 'e']))).toEqual([
    ...['freeze', 'save-records d', 'save-records e'],
    ...['copy-files d', 'copy-files e'],
  ]);
});

test.each([
  ['twoClusters', ['c'], /c is cluster new, and yours is ours\nWinning side: a with b$/],
  ['copied', ['d', 'e'], /2 of 5 nodes, and claims a majority.*\nWinning side: a with b and c$/],
  ['outnumbered', ['b', 'c'], /is cluster new.*\nNo node will accept writes$/],
  [
    'twoRemain',
    ['a', 'b'],
    /which is no majority.*\nNo node will accept writes\nc does not answer/,
  ],
])('the plan for %s says why %j is frozen, and who goes on', (incident, named, notes) => {
  expect(planOf(incident, named).notes.join('\n')).toMatch(notes);
});

test('without a pinned cluster, the plan says that the choice is the person’s, whichever side is larger', () => {
  for (const named of [['c'], ['a', 'b']])
    expect(planOf('twoClusters', named, { pinnedId: null }).notes[0]).toContain('you have chosen');
});

test.each([
  [
    'twoClusters',
    [],
    /name the side to freeze \| a,b: accepts writes, in your cluster ours \| c: /,
  ],
  ['twoClusters', ['a', 'b'], /is your own cluster/],
  ['twoClusters', ['a'], /is your own cluster/],
  ['twoClusters', ['a', 'b', 'c'], /is your own cluster/],
  ['copied', ['a', 'b', 'c'], /has more than half of the nodes/],
  ['whole', ['c'], /has more than half of the nodes/],
  ['copied', ['d'], /left out e.*name the whole side: d,e/],
  ['twoRemain', ['c', 'd'], /c does not answer.*a,b: read-only/],
  ['twoClusters', ['x'], /x is not a node/],
])('in %s, freezing %j is refused', (incident, named, refusal) => {
  expect(refusalOf(() => planOf(incident, named))).toMatch(refusal);
});

test('a full disk does not hold up the freeze, and the run does not call the data saved', () => {
  const rules = freezeRules(['c']);
  const state = stateOf(incidents.twoClusters, ['c'], {
    folders: [{ node: 'c', obstacle: 'no room' }],
  });
  const plan = rules.plan(state, fresh);
  expect(kindsOf(plan)).toEqual(['freeze', 'save-records c']);
  const outcome = {
    ...state,
    nodes: freeze(state.nodes, ['c']),
    copies: ['/home/engram-frozen/c-7'],
  };
  expect(rules.verify(outcome, state, plan)).toEqual({
    answer: 'no',
    seen: ['The files of c cannot be copied: no room'],
  });
});

test('a side is unfrozen only if it would be the only one that accepts writes', () => {
  const unfreeze = (frozen) =>
    unfreezeRules(['c']).plan(stateOf(freeze(incidents.twoClusters, frozen), []), fresh);
  expect(refusalOf(() => unfreeze(['c']))).toContain('two sides would accept writes');
  expect(unfreeze(['a', 'b', 'c']).tasks).toHaveLength(1);
});
