import { describe, expect, test } from 'vitest';
import { diffText } from '../../../../runner/results/report/format-diff.ts';
import { codesOf, pageOf } from './pages.ts';

describe('steps that only seem to be in Teardown', () => {
  const below = (line: string | readonly string[]): readonly string[] =>
    codesOf(pageOf([['bash', 'true'], line, ['bash', 'true']]), /teardown/);

  test.each([
    '**Teardown**',
    '__Clean up:__',
    '*Teardown*',
    '**Teardown:** remove the key.',
    '3. **Tear down**',
    '> **Teardown**',
    'Teardown:',
    '##Teardown',
    '# Teardown',
    '### Teardown\n\n#### Remove the key',
    '## Teardown (always)',
    'Teardown\n========',
    '<h2>Teardown</h2>',
  ])('are named below %j', (line) => {
    expect(below(line)).toEqual(['check/misplaced-teardown']);
  });

  test.each([
    ['## Teardown'],
    ['## Teardown\n\n**Clean up**'],
    ['The **Teardown** removes the key.'],
    ['**Teardown**\n\n## Verification'],
    [['bash', '# Clean up', 'true']],
  ])('are not named below %j', (line) => {
    expect(below(line)).toEqual([]);
  });
});

test('with `run: marked`, a marked block that Markdown hides is an error, and an unmarked one is not', () => {
  const hidden = (info: string): readonly string[] =>
    codesOf(pageOf([`<div>\n\`\`\`${info}\ntrue\n\`\`\`\n</div>`], '  run: marked'), /hidden/);
  expect(hidden('bash run')).toEqual(['parse/hidden-block']);
  expect(hidden('bash')).toEqual([]);
});

test('a difference tells a tab from spaces', () => {
  expect(diffText({ kind: 'missing', text: 'a       <integer>' })).toBe('- a       <integer>');
  expect(diffText({ kind: 'unexpected', text: 'a\t1\u00a0' })).toBe('+ a\\t1\\u{a0}');
});
