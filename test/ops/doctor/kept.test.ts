import { expect, test } from 'vitest';
import type { Section } from '../../../host/model/sections.ts';
import { type HostAnswers, selectKept } from '../../../ops/commands/doctor/collect/kept.ts';
import type { LookOrder } from '../../../ops/commands/doctor/next-look.ts';

const installation = ['program', 'release', 'check', 'access'];
const names = [...installation, 'udp', 'tcp:0', 'secret', 'volume', 'unit', 'config'];
const cutOff: LookOrder = { reason: 'cut-off', timeoutMs: 30_000, suspects: [] };

/** Null: cut off. */
function createAnswers(changes: Record<string, Section | null> = {}): HostAnswers {
  const passed = { code: 0, lines: ['0 b answered in 1 ms'] };
  return {
    commands: Object.fromEntries(names.map((name) => [name, name])),
    sections: new Map(
      names.filter((name) => changes[name] !== null).map((name) => [name, changes[name] ?? passed]),
    ),
  };
}

function listKept(order: LookOrder, before = createAnswers(), now = createAnswers()): string[] {
  return [...selectKept({ ...before, node: 'a' }, now, order).keys()];
}

test('after a look that was cut short, the costly checks that passed are not repeated', () => {
  expect(listKept(cutOff, createAnswers({ check: null }))).toEqual([
    'program',
    'release',
    'access',
    'udp',
    'tcp:0',
  ]);
});

test('a link that failed is tried again', () => {
  const before = createAnswers({
    udp: { code: 0, lines: ['0 No answer from b'] },
    'tcp:0': { code: 28, lines: ['0'] },
  });
  expect(listKept(cutOff, before)).toEqual(installation);
});

test('all links are tried again while there is a finding', () => {
  expect(listKept({ ...cutOff, suspects: ['b'] })).toEqual(installation);
  expect(listKept({ ...cutOff, reason: 'wait' })).toEqual(installation);
});

test('nothing is kept of a suspected node', () => {
  expect(listKept({ ...cutOff, suspects: ['a'] })).toEqual([]);
});

test.each(['unit', 'config'])('nothing is kept of a host whose %s has changed', (name) => {
  const now = createAnswers({ [name]: { code: 0, lines: ['other'] } });
  expect(listKept(cutOff, createAnswers(), now)).toEqual([]);
});

test('the answer of one peer is not taken for that of another', () => {
  const { commands, sections } = createAnswers();
  const now = { sections, commands: { ...commands, 'tcp:0': 'another peer' } };
  expect(listKept(cutOff, createAnswers(), now)).toEqual([...installation, 'udp']);
});

test('the version and the checksum of a release come from one look', () => {
  expect(listKept(cutOff, createAnswers({ release: null }))).not.toContain('program');
});
