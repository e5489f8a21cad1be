// Our samples say what matters: no page takes recorded output as expected once it says `failed`, or names another node,
// release or moment than the command does.
import { beforeAll, expect, test } from 'vitest';
import { answerWithOutput, offerStep } from '../../runner/incident/log/index.ts';
import { usedNames } from '../../runner/model/used-names.ts';
import { readLibrary } from '../site/support/library.ts';
import { sampleIfQuick } from '../support/sample.ts';
import { isQuick } from '../support/scope.ts';
import { replaceWord } from './reader/damage.ts';
import { playRun, type Turn } from './reader/play.ts';
import { listRecordedRuns, readTerminal } from './reader/recorded-runs.ts';

/** These variables say what a command acts on. */
const subjects = /^(?:NODE(?:_1)?|HOST|MEMBER|NEW|LOSERS|REMAINING|TARGET|\w+_VERSION|SNAPSHOT)$/;

/** Matches the word with which `validate` begins the line of a check that has not failed. */
const verdicts = /^(?:passed|inconclusive) {2}/gm;

/** This step only puts the reader's own values into a list, which it captures. */
const exceptions = ['fresh-three-node-cluster#list-hosts'];

/** For each step that a sample of text alone judges, this has one turn in which it was as expected. */
const turns = new Map<string, Turn>();

beforeAll(async () => {
  const library = readLibrary();
  const played = new Set<string>();
  for (const run of sampleIfQuick(listRecordedRuns())) {
    const steps = run.trace.visits.map(({ file, id }) => `${file}#${id}`);
    if (steps.every((step) => played.has(step))) continue;
    for (const step of steps) played.add(step);
    for (const turn of (await playRun(library, run, 'bare')).turns) {
      const [{ id, decision, expectations }] = turn.block.steps;
      if (
        turn.answer === 'accepted' &&
        !decision &&
        expectations.some(({ kind }) => kind === 'text')
      )
        turns.set(`${turn.block.file.replace(/^.*\/|\.md$/g, '')}#${id}`, turn);
    }
  }
  expect(turns.size).toBeGreaterThan(isQuick ? 10 : 200);
}, 300_000);

/** Returns the steps that accept their output after one of the edits that `damage` makes. */
async function listGullible(damage: (output: string, turn: Turn) => readonly string[]) {
  const gullible = new Set<string>();
  for (const [name, turn] of turns) {
    const output = readTerminal(turn.visit) ?? '';
    for (const text of damage(output, turn).filter((each) => each !== output)) {
      const { entries } = await answerWithOutput(turn.before, turn.block, text);
      if (entries[0]?.outcome === 'pass') gullible.add(name);
    }
  }
  return [...gullible].sort();
}

test('no sample accepts output about another node, release or moment', async () => {
  const gullible = await listGullible((output, { before, block }) => {
    const { values } = offerStep(before, block.file, block.steps);
    return usedNames(block.steps[0]).flatMap((name) => {
      const value = values[name];
      return value && subjects.test(name) ? replaceWord(output, value, 'stranger') : [];
    });
  });
  expect(gullible).toEqual(isQuick ? exceptions.filter((name) => turns.has(name)) : exceptions);
});

test('no sample accepts a check that has failed', async () => {
  expect(await listGullible((output) => [output.replaceAll(verdicts, 'failed  ')])).toEqual([]);
});
