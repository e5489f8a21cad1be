import { tokenFormats } from '../../../mask/secrets.ts';
import { type CheckedPage, codeSpan, type Script, type Violation } from '../rule.ts';
import type { ShellWord } from '../shell/word.ts';

/** Names that are followed by a secret; the last group is the value. */
const namedValues = [
  /^(?:\w*_)?(?:PASSWORD|PASSWD|SECRET|TOKEN|API_?KEY)=(.+)$/i,
  /^--(?:password|passwd|token|api-key|secret)=(.+)$/,
  /^Authorization:\s*(?:Bearer|Basic|token)\s+(.+)$/i,
  /^[a-z][a-z+.-]*:\/\/[^/:@\s]+:([^/@\s]+)@/i,
];

/** Options whose next argument is a secret. */
const namingOptions = new Set(['--password', '--passwd', '--token', '--api-key', '--secret']);

/** Pages are committed, published and printed, so a secret in them is exposed. */
export function* typedSecret({ scripts, lines }: CheckedPage): Iterable<Violation> {
  for (const script of scripts) {
    for (const word of secrets(script)) {
      yield {
        code: 'check/typed-secret',
        span: codeSpan(lines, script.step, word),
        message: 'Unexpected secret in a command, expected a variable',
        hint: 'declare a parameter of the type `secret`, or name the environment variable in `secrets` of the config',
      };
    }
  }
}

function* secrets({ commands }: Script): Iterable<ShellWord> {
  for (const { words, assignments } of commands) {
    const all = [...assignments, ...words];
    for (const [index, word] of all.entries()) {
      const { text } = word;
      const value = namedValues
        .map((form) => form.exec(text)?.[1])
        .find((found) => found !== undefined);
      const isNamed = namingOptions.has(all[index - 1]?.text ?? '') && isSecret(text, word);
      const isKnown = tokenFormats.some((form) => form.test(text));
      if (isKnown || isNamed || (value !== undefined && isSecret(value, word))) yield word;
    }
  }
}

/** Typical example values, and values that are filled in at run time. */
const placeholder =
  /^(?:x+|\*+|\.+|\u2026|.*example.*|change-?me.*|your.*|my-?.*|password|passwd|secret|token|dummy|test|none|null|true|false|<.*>|\{.*\})$/i;

function isSecret(value: string, { variables, scripts }: ShellWord): boolean {
  if (variables.length > 0 || scripts.length > 0) return false;
  // Paths, options and numbers are not secrets.
  return (
    value.length >= 6 && !/^[-/@.~]/.test(value) && !/^\d+$/.test(value) && !placeholder.test(value)
  );
}
