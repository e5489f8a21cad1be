// `! pgrep nginx` succeeds if pgrep is not installed. Bash calls no trap for a negated command, so its message is read.
import type { MissingProgram } from '../model/observation.ts';

export function findNegatedMissing(code: string, stderr: Uint8Array): MissingProgram | undefined {
  if (stderr.length === 0 || !code.includes('! ')) return undefined;
  // With `||` or `&&`, the page itself decides what the answer means.
  const negated = code
    .split('\n')
    .filter((line) => /^\s*! /.test(line) && !/\|\||&&/.test(line))
    .flatMap((line) => line.split(/[\s|;]+/));
  const messages = new TextDecoder()
    .decode(stderr)
    .matchAll(/line (\d+): (\S+): command not found$/gm);
  const found = [...messages].find(([, , program = '']) => negated.includes(program));
  return found === undefined ? undefined : { exitCode: 127, line: Number(found[1]) };
}
