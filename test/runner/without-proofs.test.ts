// What the record keeps of a run that has also proved its undos and a reboot.
import { expect, test } from 'vitest';
import type { RunbookReport, StepReport } from '../../runner/index.ts';
import { removeProofs } from '../../runner/results/record/without-proofs.ts';

function createStep(id: string, phase: StepReport['phase'], file: string, line = 1): StepReport {
  const judged = { assertions: 1, mismatches: [], attempts: [] };
  return { id, title: id, phase, file, line, outcome: 'pass', durationMs: 10, ...judged };
}

/** Each step has its position as its line. */
function createRun(ids: string, more: Partial<RunbookReport> = {}): RunbookReport {
  const steps = ids.split(' ').map((id, at) => createStep(id, 'steps', 'page.md', at));
  const scenario = { file: 'scenario.md' };
  const proofs = ['undo', 'reboot'];
  return { outcome: 'pass', durationMs: 1000, scenario, proofs, steps, ...more } as RunbookReport;
}

function listIds(run: RunbookReport): string {
  return removeProofs(run)
    .steps.map(({ id }) => id)
    .join(' ');
}

test('a change stays once, as it first ran, and the time of its proof is taken off', () => {
  const run = removeProofs(createRun('look fix undo-fix audit-undo-fix fix check'));
  expect(run.steps.map(({ line }) => line)).toEqual([0, 1, 5]);
  expect(run.durationMs).toBe(970);
});

test.for([
  ['without an audit', 'fix undo-fix fix check', 'fix check'],
  ['in a loop', 'fix undo-fix fix fix fix', 'fix fix fix'],
  ['before a rollback', 'fix undo-fix fix undo-fix', 'fix undo-fix'],
  ['before a second try', 'fix undo-fix fix undo-fix fix', 'fix undo-fix fix'],
] as const)("only the proof goes, and the page's own steps stay: %s", ([, ran, kept]) => {
  expect(listIds(createRun(ran))).toBe(kept);
});

test('the reboot goes, and the Outcome stays', () => {
  const steps = [
    createStep('outcome', 'outcome', 'scenario.md'),
    createStep('reboot', 'outcome', 'fixture.md'),
  ];
  expect(listIds(createRun('', { steps }))).toBe('outcome');
});

test('a run that failed loses the proofs that passed, and keeps one that failed', () => {
  const run = createRun('fix undo-fix fix', { outcome: 'fail' });
  expect(listIds(run)).toBe('fix');
  const steps = run.steps.map((step): StepReport => {
    return step.line === 2 ? { ...step, outcome: 'fail' } : step;
  });
  expect(listIds({ ...run, steps })).toBe('fix undo-fix fix');
});

test('a run that proved nothing keeps every step', () => {
  expect(listIds(createRun('fix undo-fix fix', { proofs: [] }))).toBe('fix undo-fix fix');
});
