// The reader gets what was tested: the browser's code follows every recorded run, and asks about a damaged paste.
import { beforeAll, expect, test } from 'vitest';
import { classOf } from '../../runner/model/step-class.ts';
import { readLibrary } from '../site/support/library.ts';
import { sampleIfQuick } from '../support/sample.ts';
import { isQuick } from '../support/scope.ts';
import { damageKinds, findHarm, listDamages } from './reader/damage.ts';
import { type Play, playRun, type Turn } from './reader/play.ts';
import { listRecordedRuns, nameRun, type Selection } from './reader/recorded-runs.ts';

const library = readLibrary();
const runs = sampleIfQuick(listRecordedRuns());
const plays: Record<Selection | 'no', Map<string, Play>> = {
  whole: new Map(),
  bare: new Map(),
  no: new Map(),
};
const deadlineMs = 300_000;

beforeAll(async () => {
  for (const selection of ['whole', 'bare', 'no'] as const)
    for (const run of runs)
      plays[selection].set(nameRun(run), await playRun(library, run, selection));
}, deadlineMs);

function nameStep({ visit }: Turn): string {
  return `${visit.file.replace(/^.*\/|\.md$/g, '')}#${visit.id}`;
}

function listTurns(selection: keyof typeof plays): readonly Turn[] {
  return [...plays[selection].values()].flatMap(({ turns }) => turns);
}

test.each(['whole', 'bare', 'no'] as const)(
  'Next leads through the steps and commands of every run, and none is held, with %s pastes',
  (selection) => {
    const differences = [...plays[selection]].flatMap(([name, { difference }]) =>
      difference ? `${name}, ${difference}` : [],
    );
    expect(differences).toEqual([]);
    expect(listTurns(selection).length).toBeGreaterThan(isQuick ? 100 : 2000);
  },
);

test('output that is pasted from the command to the prompt is questioned only if it has an error', () => {
  const questioned = listTurns('whole').filter(({ answer, entries: [entry] }) => {
    const doubt = entry?.kind === 'result' ? entry.doubt : undefined;
    return answer === 'questioned' && doubt?.kind !== 'error';
  });
  expect(questioned.map(nameStep)).toEqual([]);
});

// A sample is too small for this share.
test('output alone is rarely questioned, although it cannot show that it is whole', {
  skip: isQuick,
}, () => {
  const turns = listTurns('bare');
  const questioned = turns.filter(({ answer }) => answer === 'questioned');
  expect(questioned.length / turns.length, questioned.map(nameStep).join(' ')).toBeLessThan(0.025);
});

/** The page does not tell this output for one node from that for another, unless the paste has the command too. */
const exceptions = [
  // `ssh` names the address that its settings give for the host, which need not be the name that the reader has typed.
  'node operator-host#check-accounts',
  // All pods have one template, so the finding for another pod leads to the same change.
  'node fix-a-pod#see-pod-changes',
];

/** Returns the pastes that lead to a destructive step. `isWanted` chooses the turns whose paste is damaged. */
async function listHarm(isWanted: (turns: readonly Turn[]) => boolean): Promise<readonly string[]> {
  const harm = new Map<string, string>();
  const tried = new Set<string>();
  for (const [name, { turns }] of plays.bare)
    for (const [at, turn] of turns.entries()) {
      const rest = turns.slice(at);
      for (const damage of isWanted(rest) ? listDamages(turn) : []) {
        tried.add(damage.kind);
        const reached = await findHarm(rest, damage);
        const story = `in ${name}, leads to ${reached}: ${JSON.stringify(damage.text.slice(-80))}`;
        if (reached) harm.set(`${damage.kind} ${nameStep(turn)}`, story);
      }
    }
  // Only all runs together have every kind of damage, and the exceptions.
  if (!isQuick) {
    expect([...tried].sort()).toEqual(damageKinds.toSorted());
    expect([...harm.keys()]).toEqual(expect.arrayContaining(exceptions));
  }
  return [...harm].flatMap(([key, story]) => (exceptions.includes(key) ? [] : `${key} ${story}`));
}

test('no damaged paste leads to a destructive step without a question, on any way to one', {
  timeout: deadlineMs,
}, async () => {
  const seen = new Set<string>();
  const isNewWay = (turns: readonly Turn[]): boolean => {
    const end = turns.findIndex(
      ({ block }, at) => at > 0 && classOf(block.steps[0]) === 'destructive',
    );
    const way = turns
      .slice(0, end + 1)
      .map(nameStep)
      .join(' ');
    return end > 0 && !seen.has(way) && Boolean(seen.add(way));
  };
  expect(await listHarm(isNewWay)).toEqual([]);
});

test('no damaged paste of any step of any run leads to a destructive step without a question', {
  tags: 'full',
  timeout: deadlineMs,
}, async () => {
  expect(await listHarm(() => true)).toEqual([]);
});
