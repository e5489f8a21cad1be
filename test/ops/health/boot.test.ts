// Whether the nodes would start at the next boot, by what their hosts print.
import { expect, test } from 'vitest';
import { judgeBoot } from '../../../ops/checks/health/boot.ts';

function judge(properties: readonly string[], more: Record<string, readonly string[]> = {}) {
  const unit = ['Id=engram.service', 'LoadState=loaded', 'ActiveState=active', ...properties];
  const sections = Object.entries({ unit, ...more }).map(
    ([name, lines]) =>
      [name, { lines, code: lines.join().includes('unknown key') ? 1 : 0 }] as const,
  );
  const { state, detail } = judgeBoot(new Map([['db-a', new Map(sections)]]));
  return `${state} ${detail}`;
}

const enabled = ['UnitFileState=enabled'];

test('an enabled node passes', () => {
  expect(judge(enabled, { check: ['/etc/engram/engram.toml: the configuration is valid'] })).toBe(
    'ok all enabled',
  );
});

test.each([
  ['is disabled', ['UnitFileState=disabled'], {}],
  ['is disabled', ['UnitFileState=enabled-runtime'], {}],
  ['is masked', ['LoadState=masked'], {}],
  ['wait for each other', enabled, { cycles: ['Found ordering cycle on engram.service/start'] }],
  ['configuration is invalid', enabled, { check: ['/etc/engram/engram.toml:3: unknown key'] }],
])('a node fails with "%s"', (text, properties, more) => {
  expect(judge(properties, more)).toMatch(RegExp(`^fail db-a: .*${text}`));
});

test('a host without a login is named as not checked', () => {
  expect(judgeBoot(new Map([['db-a', new Map()]]))).toMatchObject({
    state: 'warn',
    detail: expect.stringContaining('not checked on db-a'),
  });
});
