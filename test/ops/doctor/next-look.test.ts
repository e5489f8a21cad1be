// The rule for looking again, on the facts of `doctor --bundle` from four machines, without logs, metrics and effective
// configurations. The trouble is always on node-2.
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnose } from '../../../ops/commands/doctor/diagnose.ts';
import type { Facts } from '../../../ops/commands/doctor/facts.ts';
import {
  type DiagnosedLook,
  decideNextLook,
  firstLook,
  type Question,
} from '../../../ops/commands/doctor/next-look.ts';

type Name = 'check-hangs' | 'slow-start' | 'stopped' | 'just-back';

const recorded: readonly { name: Name; facts: Facts }[] = readFileSync(
  new URL('recorded-looks.jsonl', import.meta.url),
  'utf8',
)
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

/** The decision after each look. Each takes ten seconds. */
function replay(question: Question, ...names: readonly Name[]): readonly string[] {
  const looks: DiagnosedLook[] = [];
  let order = firstLook;
  return names.map((name, index) => {
    const facts = recorded.find((one) => one.name === name)?.facts;
    if (facts === undefined) throw new Error(`No recording \`${name}\``);
    const look = { order, facts, findings: diagnose(facts), endedMs: index * 10_000 };
    const next = decideNextLook(looks, look, question);
    looks.push(look);
    if ('report' in next) return next.report.findings[0]?.code ?? 'no problem';
    order = next.again;
    return [order.reason, ...order.suspects].join(' ');
  });
}

const plain: Question = { first: false, only: undefined };
const first: Question = { first: true, only: undefined };

test.each([plain, first])(
  'a cause, or a whole look without one, is reported at once: %o',
  (question) => {
    expect(replay(question, 'stopped')).toEqual(['service-stopped']);
    expect(replay(question, 'just-back')).toEqual(['no problem']);
  },
);

test.each([plain, first])(
  'a check that hangs gets one more look, and suspects no node: %o',
  (question) => {
    expect(replay(question, 'check-hangs', 'check-hangs')).toEqual(['cut-off', 'no problem']);
  },
);

test('only --first waits for a slow start, and suspects only that node', () => {
  expect(replay(first, 'slow-start', 'just-back')).toEqual(['wait node-2', 'no problem']);
  expect(replay(plain, 'slow-start')).toEqual(['node-not-answering']);
});

test('a cause that appears during the wait ends it', () => {
  expect(replay(first, 'slow-start', 'stopped')).toEqual(['wait node-2', 'service-stopped']);
});

test('the wait ends 30 s after the first whole look', () => {
  expect(replay(first, 'check-hangs', ...Array<Name>(4).fill('slow-start'))).toEqual([
    'cut-off',
    ...Array(3).fill('wait node-2'),
    'node-not-answering',
  ]);
});

test('with --node, a cause on another node does not end the wait for missing copies', () => {
  expect(replay({ first: true, only: 'node-1' }, 'stopped')).toEqual(['wait node-2']);
});
