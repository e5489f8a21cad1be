import { expect, test } from 'vitest';
import { findSyntaxProblem } from '../../runner/shell/shell-syntax.ts';
import type { ShellBench } from '../support/shell.ts';

export function testShellSyntax({ openShell, runSteps }: ShellBench): void {
  test('an unbalanced quote fails its step and leaves the next one alone', async () => {
    expect(await runSteps('echo "abc', 'echo next')).toEqual([
      {
        end: '2',
        out: '',
        err: 'bash: eval: line 10: unexpected EOF while looking for matching `"\'\n',
      },
      { end: '0', out: 'next\n', err: '' },
    ]);
  });

  test('an unfinished `if` fails its step and leaves the next one alone', async () => {
    expect(await runSteps('if true; then', 'echo next')).toEqual([
      { end: '2', out: '', err: 'bash: eval: line 11: syntax error: unexpected end of file\n' },
      { end: '0', out: 'next\n', err: '' },
    ]);
  });

  test('a trailing backslash and a lone comment are no errors', async () => {
    expect(await runSteps('echo hi \\', '# just a comment', 'echo next')).toEqual([
      // The last line has no line to join: bash keeps the backslash.
      { end: '0', out: 'hi \\\n', err: '' },
      { end: '0', out: '', err: '' },
      { end: '0', out: 'next\n', err: '' },
    ]);
  });

  test('errors name the line of the page, also in functions of earlier steps', async () => {
    const { run } = openShell();
    expect(await run('echo l=$LINENO\nnonexistent-a', { line: 42 })).toEqual({
      end: '127',
      out: 'l=42\n',
      err: 'bash: line 43: nonexistent-a: command not found\n',
    });
    expect((await run('true\nnonexistent-b "x"', { line: 60 })).err).toBe(
      'bash: line 61: nonexistent-b: command not found\n',
    );
  });

  test('a here-document without its end is found before anything runs', async () => {
    const find = (code: string) => findSyntaxProblem(code, false);
    expect(await find('cat <<EOF\nhello')).toEqual({
      line: 1,
      reason: 'The here-document has no end: its last line `EOF` is missing',
    });
    expect(await find('echo\nx=$(cat <<-"E F"\nhello)')).toMatchObject({
      line: 2,
      reason: expect.stringContaining('`E F`'),
    });
    for (const code of ['cat <<EOF\nhello\nEOF', 'echo $((1<<3)); cat <<<x', "echo '<<EOF'"])
      expect(await find(code)).toBeUndefined();
  });

  test('a syntax error is no failure of a program', async () => {
    expect(await findSyntaxProblem('echo one\nif', true)).toEqual({
      line: expect.any(Number),
      reason: expect.stringContaining('syntax error'),
    });
    expect(await findSyntaxProblem('rm -- !(kept)', true)).toBeUndefined();
  });
}
