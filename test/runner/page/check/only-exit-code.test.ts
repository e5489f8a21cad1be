// A read-only step needs a sample of its output, unless that output is only there for a person to read.
import { expect, test } from 'vitest';
import { codesOf, pageOf } from './pages.ts';

const silence = '<!-- runbook ignore check/only-exit-code: a person reads it -->';
const about = /only-exit-code|needless-silence/;

test('a step that asks a service needs a sample', () => {
  expect(codesOf(pageOf([['bash', 'curl -s localhost']]), about)).toEqual(['check/only-exit-code']);
});

test('a step that only shows something needs none', () => {
  expect(codesOf(pageOf([['bash', 'uptime']]), about)).toEqual([]);
});

test('a comment that silences the check for such a step is needless', () => {
  expect(codesOf(pageOf([silence, ['bash', 'uptime']]), about)).toEqual(['check/needless-silence']);
});

test('that comment is needless above a step with a sample', () => {
  const page = pageOf([silence, ['bash', 'uptime'], ['text expect', '<any>']]);
  expect(codesOf(page, about)).toEqual(['check/needless-silence']);
});
