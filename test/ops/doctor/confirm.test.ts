import { expect, test } from 'vitest';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import type { Facts } from '../../../ops/commands/doctor/facts.ts';
import { lookUntilSure } from '../../../ops/commands/doctor/look.ts';
import { healthy, now } from './facts.ts';

const confirmed = (look: () => Promise<Facts>) =>
  lookUntilSure(
    look,
    () => ({ first: false, only: undefined }),
    () => undefined,
  );

/** In each look, TCP to one node is blocked, or to none. */
async function examine(isRestarted: boolean, ...blocked: readonly (string | null)[]) {
  let looks = 0;
  const { facts, findings } = await confirmed(async () => {
    const facts = healthy(['a', 'b', 'c']);
    const [a] = facts.nodes;
    for (const link of a?.host?.network?.links ?? [])
      if (link.to === blocked[looks]) link.tcp = 'blocked';
    for (const member of a?.api.members ?? []) if (isRestarted) member.startedAt = now - 2_000;
    looks += 1;
    return facts;
  });
  const found = findings.map(({ code, node }) => `${code} ${node}`);
  return { looks, found, unsure: facts.unchecked.map(({ node }) => node) };
}

test('a quiet cluster gets one look, and so does a healthy one whose nodes restart', async () => {
  expect(await examine(false, 'b')).toEqual({ looks: 1, found: ['tcp-blocked b'], unsure: [] });
  expect(await examine(true, null)).toEqual({ looks: 1, found: [], unsure: [] });
});

test('while nodes restart, a finding counts if two looks have it', async () => {
  expect(await examine(true, 'b', 'b')).toEqual({ looks: 2, found: ['tcp-blocked b'], unsure: [] });
  expect(await examine(true, 'b', null)).toEqual({ looks: 2, found: [], unsure: [] });
});

test('what only the second look has is listed as not checked', async () => {
  expect(await examine(true, 'b', 'c')).toEqual({ looks: 2, found: [], unsure: ['c'] });
});

test('copies on a node that answered a moment ago are missing only if they stay away', async () => {
  const codes = async (looksWithout: number) => {
    let looks = 0;
    const { findings } = await confirmed(async () => {
      const facts = healthy(['a', 'b', 'c']);
      if (looks++ < looksWithout)
        facts.cluster.missingCopies = [{ space: 'notes', node: 'b', reason: 'unreachable' }];
      return facts;
    });
    return findings.map(({ code }) => code);
  };
  expect([await codes(1), await codes(2)]).toEqual([[], ['copies-missing']]);
});

test('a move that failed because its target was restarted is no finding, also minutes later', () => {
  const codes = (startedAt: number) => {
    const facts = healthy(['a', 'b', 'c']);
    const moves = [{ space: 'notes', from: 'a', to: 'b' }];
    facts.cluster.rebalance = { state: 'failed', moves, finishedAt: now - 120_000 };
    for (const member of facts.nodes[1]?.api.members ?? []) member.startedAt = startedAt;
    return diagnose(facts).map(({ code }) => code);
  };
  expect([codes(now - 115_000), codes(now - 3_600_000)]).toEqual([[], ['rebalance-stuck']]);
});

test('a majority that is lost between the two looks is reported', async () => {
  let looks = 0;
  const { findings } = await confirmed(async () => {
    const facts = healthy(['a', 'b', 'c']);
    facts.cluster.missingCopies = [{ space: 'notes', node: 'b', reason: 'unreachable' }];
    for (const { api } of facts.nodes) if (api.partition) api.partition.majority = looks === 0;
    looks += 1;
    return facts;
  });
  expect(findings.map(({ code }) => code)).toContain('majority-lost');
});

test('lag that comes with missing copies gets a second look too: a drain may just have begun', async () => {
  const codes = async (looksWith: number) => {
    let looks = 0;
    const { findings } = await confirmed(async () => {
      const facts = healthy(['a', 'b', 'c']);
      if (looks++ < looksWith) {
        facts.cluster.missingCopies = [{ space: 'notes', node: 'b', reason: 'unreachable' }];
        facts.cluster.lag = [{ space: 'notes', node: 'b', seconds: 360 }];
      }
      return facts;
    });
    return findings.map(({ code }) => code);
  };
  expect([await codes(1), await codes(2)]).toEqual([[], ['replication-lag', 'copies-missing']]);
});
