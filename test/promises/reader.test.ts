// The reader gets what was tested: the browser's code follows every recorded run, and asks about a damaged paste.
import { beforeAll, expect, test } from 'vitest';
import {
  assessOffer,
  type Entry,
  isOver,
  listUnfinished,
  offerStep,
} from '../../runner/incident/log/index.ts';
import { classOf } from '../../runner/model/step-class.ts';
import { readLibrary } from '../site/support/library.ts';
import { sampleIfQuick } from '../support/sample.ts';
import { isQuick } from '../support/scope.ts';
import { damageKinds, findHarm, listDamages } from './reader/damage.ts';
import { append, type Play, playRun, type Turn } from './reader/play.ts';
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
  expect(listQuestioned('whole', ['error'])).toEqual([]);
});

test('output alone is questioned only if it has an error, or names another value', () => {
  expect(listQuestioned('bare', ['error', 'other-value', 'other-subject'])).toEqual([]);
});

function listQuestioned(selection: Selection, certain: readonly string[]): readonly string[] {
  const questioned = listTurns(selection).filter(({ answer, entries: [entry] }) => {
    const doubt = entry?.kind === 'result' ? entry.doubt : undefined;
    return answer === 'questioned' && !certain.includes(doubt?.kind ?? '');
  });
  return questioned.map(nameStep);
}

test('a destructive step takes one click, and no other step takes one', () => {
  const wrong = listTurns('no').filter(({ before, block: { file, steps } }) => {
    const obstacles = assessOffer(before, file, steps, offerStep(before, file, steps));
    const takesClick = obstacles.some(({ kind }) => kind === 'consent');
    return takesClick !== (classOf(steps[0]) === 'destructive');
  });
  expect(wrong.map(nameStep)).toEqual([]);
});

test('a careful reader has nothing skipped, outdated or open at the end of a run', () => {
  const left = [...plays.whole].flatMap(([name, { turns }]) => {
    const last = turns.at(-1) ?? expect.unreachable();
    const end = append(last.before, last.entries);
    return (isOver(end) ? listUnfinished(end) : [])
      .filter(({ state }) => ['skipped', 'outdated', 'open'].includes(state))
      .map(({ step, state }) => `${name}: ${step.id} is ${state}`);
  });
  expect(left).toEqual([]);
});

test('the guide takes over at the step that the browser has next, and hands that one back', () => {
  const at = '2026-01-05T03:12:00Z';
  const handOvers: readonly Entry[] = [
    { kind: 'import', at },
    { kind: 'resume', mode: 'steps', at },
    { kind: 'close', how: 'quit', at },
    { kind: 'import', at },
  ];
  const different = listTurns('no').filter(({ before, block }) =>
    [2, 4].some((count) => {
      const { position } = append(before, handOvers.slice(0, count)).cursor;
      return position?.file !== block.file || position.step.id !== block.steps[0].id;
    }),
  );
  expect(different.map(nameStep)).toEqual([]);
});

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
  // Only all runs together have every kind of damage.
  if (!isQuick) expect([...tried].sort()).toEqual(damageKinds.toSorted());
  return [...harm].map(([key, story]) => `${key} ${story}`);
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
