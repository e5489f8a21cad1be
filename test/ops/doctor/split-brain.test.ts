// What doctor says if two sides accept writes, and if a rebuild would be refused.
import { expect, test } from 'vitest';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import { reportOf } from '../../../ops/commands/doctor/report.ts';
import { incidents } from '../procedures/partition.ts';
import { healthy } from './facts.ts';

function factsOf(nodes, expectedCluster) {
  const facts = { ...healthy(nodes.map(({ id }) => id)), expectedCluster };
  for (const [at, { clusterId, hasMajority, isFrozen, voters }] of nodes.entries()) {
    const { api, host } = facts.nodes[at];
    api.clusterId = host.data.cluster = clusterId;
    api.partition = { majority: hasMajority, forced: isFrozen, voters };
    api.members = voters.map(({ id, startedAt }) => ({ id, startedAt, url: '', draining: false }));
  }
  return facts;
}

const findingsOf = (facts, only?: string) => reportOf(facts, diagnose(facts), only).findings;

test.each([
  ['twoClusters', 'ours'],
  ['twoClusters', undefined],
  ['copied', 'ours'],
])(
  '%s (pinned: %s) leads to the page for a split brain and nowhere else, from any node',
  (name, pin) => {
    const facts = factsOf(incidents[name], pin);
    for (const link of facts.nodes[0].host.network.links) link.tcp = 'blocked';
    for (const only of [undefined, 'a', 'c'])
      expect(findingsOf(facts, only)).toMatchObject([
        { code: 'split-brain', remedy: expect.stringMatching(/split-brain\/$/) },
      ]);
  },
);

test('the finding stays while the losing side is frozen', () => {
  const nodes = incidents.twoClusters.map((node) => ({ ...node, isFrozen: node.id === 'c' }));
  const [{ code, evidence }] = findingsOf(factsOf(nodes, 'ours'));
  expect(code).toBe('split-brain');
  expect(evidence.join('\n')).toMatch(/c: frozen, in another cluster new\nc can be rebuilt/);
});

test.each(['cutOff', 'unnoticed', 'twoRemain'])('%s is no split brain', (name) => {
  const codes = findingsOf(factsOf(incidents[name], 'ours')).map(({ code }) => code);
  expect(codes).not.toContain('split-brain');
});

test.each([
  ['whole', {}, 'log-damaged', /could not start again/],
  ['cutOff', {}, 'rebuild-unsafe', /c is missing too/],
  ['twoRemain', {}, 'rebuild-unsafe', /no majority/],
  [
    'whole',
    { missingCopies: [{ space: 'notes', node: null, reason: 'unplaced' }] },
    'rebuild-unsafe',
    /notes lacks a copy/,
  ],
])('a damaged log in %s with %j is %s', (name, cluster, code, reason) => {
  const facts = factsOf(incidents[name], 'ours');
  Object.assign(facts.cluster, cluster);
  facts.nodes[0].disk = { kind: 'damaged', reason: 'Records are missing.' };
  const found = findingsOf(facts).find(({ node }) => node === 'a');
  expect([found.code, found.remedy !== undefined]).toEqual([code, code === 'log-damaged']);
  expect(found.evidence.join('\n')).toMatch(reason);
});
