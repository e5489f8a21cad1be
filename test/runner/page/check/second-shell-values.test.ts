// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash
import { describe, expect, test } from 'vitest';
import { codesOf, pageOf, rows } from './pages.ts';

describe('a value that a second shell reads', () => {
  const namesOf = (code: string, more = ''): readonly string[] =>
    codesOf(
      pageOf([['bash', code]], `  parameters:\n    A: { description: One., example: "1"${more} }`),
      /second-shell/,
    );

  test.each(
    rows(`
ssh db1 ls -d "$A"
ssh db1 "ls '$A'"
ssh db1 <<END⏎ls $A⏎END
sudo sh -c "ls $A"
su -c "ls $A" root
eval ls "$A"
echo "ls $A" | bash
kubectl exec a -- sh -c "ls $A"
B="/srv/$A"; ssh db1 ls "$B"
on() { ssh db1 "$@"; }; on ls "$A"
`),
  )('is named in: %s', (code) => {
    expect(namesOf(code)).toHaveLength(1);
  });

  test.each(
    rows(`
ls "$A"
ssh "$A" uptime
sh -c 'ls "$1"' sh "$A"
sh -c 'ls "$A"'
ssh db1 ls "$(printf %q "$A")"
ssh db1 ls "\${A@Q}"
kubectl exec a -- ls "$A"
`),
  )('is not named in: %s', (code) => {
    expect(namesOf(code)).toEqual([]);
  });

  test.each([
    [", pattern: '[0-9a-z]+'", 0],
    [', choices: ["1", "2"]', 0],
    [', type: integer', 0],
    [', type: word', 1],
    [", pattern: '.+'", 1],
  ])('with `%s` is named %i times', (more, times) => {
    expect(namesOf('ssh db1 ls "$A"', more)).toHaveLength(times);
  });

  test('is named if it was captured as any text', () => {
    const page = (type: string): string =>
      pageOf([
        ['bash', 'ls'],
        ['text expect', `<FOUND ${type}>`],
        ['bash', 'ssh db1 ls "$FOUND"'],
      ]);
    expect(codesOf(page('word'), /second-shell/)).toHaveLength(1);
    expect(codesOf(page('integer'), /second-shell/)).toEqual([]);
  });
});
