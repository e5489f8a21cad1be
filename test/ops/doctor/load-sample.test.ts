// When doctor spends a second on sampling the load.
import { expect, test } from 'vitest';
import { needsSample } from '../../../ops/commands/doctor/examine.ts';
import type { Exit } from '../../../ops/commands/doctor/facts.ts';
import { healthy } from './facts.ts';

/** Node b does not answer, and its service is in this state. */
function withService(service: object, exit?: Partial<Exit>) {
  const facts = healthy(['a', 'b', 'c']);
  const node = facts.nodes[1];
  if (!node?.host) throw new Error('No node');
  node.api = { ...node.api, health: null, failure: { kind: 'silent', text: 'refused' } };
  for (const link of node.host.network?.links ?? []) if (link.to === 'b') link.tcp = 'blocked';
  const exits = exit ? [{ at: 0, agoMs: 0, status: 'status=1/FAILURE', error: null, ...exit }] : [];
  Object.assign(node.host.service, service, { exits });
  return facts;
}

const failing = { state: 'failing', pid: null, upMs: null };

test.for([
  ['is stopped', withService({ ...failing, state: 'stopped' }), false],
  ['refuses to start', withService(failing, { error: 'Cannot listen' }), false],
  ['was killed', withService(failing, { crashed: true }), true],
  ['lacks memory', withService(failing, { error: 'out of memory', outOfMemory: true }), true],
  ['runs and is silent', withService({}), true],
  ['is healthy', healthy(['a', 'b', 'c']), true],
] as const)('for a node that %s, the need of a sample is as expected', ([, facts, isNeeded]) => {
  expect(needsSample(facts, { first: true })).toBe(isNeeded);
});

test('an all-clear for one node has its sample, although another node is stopped', () => {
  const facts = withService({ ...failing, state: 'stopped' });
  expect(needsSample(facts, { first: true, node: 'a' })).toBe(true);
});
