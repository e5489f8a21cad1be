// Sequences of freezes, mistakes and interruptions, in the product's frame. The main model has one side and one log, so
// these have a model of their own. SEED=1234 replays one sequence.
import { expect, test } from 'vitest';
import { freezeRules, nameCopy, unfreezeRules } from '../../../ops/procedures/partition/freeze.ts';
import { firstSeed, scheduleSeeds } from '../../support/seeds.ts';
import { incidents, listSilent } from '../procedures/partition.ts';
import { createDice } from './dice.ts';
import { readOutput } from './judge/output.ts';
import { ModelProcess } from './model/process.ts';

/** The sides of each incident, stated apart from the product. The first one must go on serving if it `wins`. */
const truths = {
  whole: { wins: true, sides: ['abc'] },
  cutOff: { wins: true, sides: ['ab', 'c'] },
  copied: { wins: true, sides: ['abc', 'de'] },
  twoClusters: { wins: true, sides: ['ab', 'c'] },
  outnumbered: { wins: false, sides: ['a', 'bc'] },
  twoRemain: { wins: false, sides: ['ab'] },
};

function openSite(incident) {
  const nodes = incidents[incident].map((node) => ({ ...node }));
  const hosts = Object.fromEntries(nodes.map(({ id }) => [id, { isOn: true }]));
  const site = { nodes, hosts, copies: [], processes: [], now: 1_800_000_000_000 };
  return Object.assign(site, { pass: (ms) => (site.now += ms) });
}

function start(site, verb, named, manner) {
  const process = new ModelProcess(site, site.processes, {
    ...manner,
    operator: 'alice',
    mutate: (rules) => rules,
  });
  const read = () => ({
    nodes: structuredClone(site.nodes),
    silent: listSilent(site.nodes),
    pinnedId: 'ours',
    copies: [...site.copies],
    folders: named.map((node) => ({ node, path: '/data' })),
    home: '/home',
    now: site.now,
  });
  const act = async (task) => {
    if (task.target) site.copies.push(nameCopy(task));
    else
      for (const id of task.node ? [task.node] : named) {
        await process.step();
        site.nodes.find((node) => node.id === id).isFrozen = verb === 'freeze';
      }
  };
  const rules = verb === 'freeze' ? freezeRules(named) : unfreezeRules(named);
  return process.launch(() => process.perform(rules, { observe: read, measure: read, act }, {}));
}

function drawManner(dice) {
  const task = dice.below(4);
  return dice.weigh([
    [3, {}],
    [2, { hold: { task, part: dice.fraction() }, signal: dice.pick(['SIGINT', 'SIGKILL']) }],
    [1, { spoil: { task: task + 1, flaw: dice.pick(['fails', 'does nothing']), after: 1 } }],
  ]);
}

async function run(site, verb, named, manner = {}) {
  const process = start(site, verb, named, manner);
  if (await process.held) process.signal(manner.signal);
  process.resume();
  return readOutput(await process.ended);
}

/** Returns how its commands have ended. */
async function play(seed) {
  const dice = createDice(seed);
  const incident = dice.pick(Object.keys(truths));
  const { wins, sides } = truths[incident];
  const site = openSite(incident);
  const listFrozen = () => site.nodes.filter(({ isFrozen }) => isFrozen).map(({ id }) => id);
  const isWriter = (side) =>
    site.nodes.some(
      ({ id, hasMajority, isFrozen }) => side.includes(id) && hasMajority && !isFrozen,
    );
  const ends = [];
  for (let step = 0; step < 6; step++) {
    const verb = dice.pick(['freeze', 'freeze', 'unfreeze']);
    const named = dice.chance(0.7)
      ? [...dice.pick(sides)]
      : [...'abcdx'].filter(() => dice.chance(0.3));
    const before = {
      frozen: listFrozen(),
      copies: [...site.copies],
      writers: sides.filter(isWriter),
    };
    const first = await run(site, verb, named, drawManner(dice));
    const last = first.hasStopped ? await run(site, verb, named) : first;
    const story = `SEED=${seed}: ${verb} ${named} in ${incident}\n${first.text}\n${last.text}`;
    ends.push(
      `${verb} ${first.isRefusal ? 'is refused' : first.code === 0 ? 'succeeds' : 'stops'}`,
    );
    if (first.hasStopped) expect(last.code, story).toBe(0);
    if (wins) expect(isWriter(sides[0]), story).toBe(true);
    if (sides.filter(isWriter).length > 1) expect(before.writers, story).toHaveLength(2);
    if (last.isRefusal)
      expect([listFrozen(), site.copies], story).toEqual([before.frozen, before.copies]);
    if (last.code !== 0) continue;
    for (const node of named) {
      expect(listFrozen().includes(node), story).toBe(verb === 'freeze');
      expect(site.hosts[node].mark, story).toBeUndefined();
    }
    if (verb === 'unfreeze') continue;
    expect(site.copies.length - before.copies.length, story).toBeGreaterThanOrEqual(
      2 * named.length,
    );
    for (const side of sides.filter((one) => named.some((node) => one.includes(node))))
      expect(isWriter(side), story).toBe(false);
  }
  return ends;
}

test(`no sequence freezes the winner, revives a split brain or claims too much, from seed ${firstSeed} on`, {
  timeout: 120_000,
}, async () => {
  for (const seed of scheduleSeeds(300, 300)) await play(seed);
});

test('the sequences see both commands succeed, be refused and stop', async () => {
  const ends = new Set();
  for (let seed = 1; seed <= 100; seed++) for (const end of await play(seed)) ends.add(end);
  expect(ends.size).toBe(6);
});
