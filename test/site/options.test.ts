import { expect, test } from 'vitest';
import { parseOptions } from '../../starlight/options.ts';

test('a site needs no options', () => {
  expect(parseOptions({})).toMatchObject({ contentPolicy: false, groups: {} });
});

test.each([
  [{ alert: [] }, /Unrecognized key: "alert"/],
  [{ search: { weights: { '/guides/': 0 } } }, /search\.weights/],
  [{ oneFile: {} }, /needs `search`/],
  [{ standalonePages: { 'a.html': '<p>' } }, /Expected a function/],
])('%j is refused with the name of the mistake', (options, message) => {
  expect(() => parseOptions(options)).toThrow(message);
});
