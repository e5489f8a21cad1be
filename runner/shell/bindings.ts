// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Reads, sets and removes variables of a shell between two steps. An array stays one, and `PWD` is the directory.

import { randomWord } from '../system/random-word.ts';
import { exportText } from './prelude.ts';
import { quoteForBash } from './quote.ts';
import type { Session } from './session.ts';
import { runQuietly } from './shell-state.ts';

type Bindings = Readonly<Record<string, string | null>>;

/** An array is JSON that begins like this, which tells it from a string that holds JSON. */
const arrayStart = '[\t ';

/** Null for a variable without a value. Undefined if the shell does not answer. */
export async function readBindings(
  names: readonly string[],
  session: Session,
): Promise<Bindings | undefined> {
  if (names.length === 0) return {};
  const mark = `@${randomWord()}@`;
  const fields = names.map((name) => `${mark} \${${name}[@]+"\${${name}[@]}"}`).join(' ');
  const output = await runQuietly(
    `builtin printf '%s\\0' ${fields} ${mark}; [[ $- == *e* ]] || ( builtin exit $__rb_r )`,
    session,
  );
  // Background jobs may have printed before and after it.
  const parts = output?.split(`${mark}\0`).slice(1, -1);
  if (parts?.length !== names.length) return undefined;
  const values = parts.map((part) => {
    const items = part.split('\0').slice(0, -1);
    return items.length > 1 ? `${arrayStart}${JSON.stringify(items).slice(1)}` : (items[0] ?? null);
  });
  return Object.fromEntries(names.map((name, index) => [name, values[index] ?? null]));
}

/** Precedes a step on the same line. Without its directory, the step must not run. */
export function bindText(bindings: Bindings): string {
  return Object.entries(bindings)
    .map(([name, value]) => {
      if (name === 'PWD')
        return value === null
          ? ''
          : `\\builtin cd -- ${quoteForBash(value)} 2>&22 || \\builtin exit; `;
      const items = value === null ? undefined : readArray(value);
      const unset = `\\builtin unset -v ${name}; `;
      if (items) return `${unset}${name}=(${items.map(quoteForBash).join(' ')}); `;
      return value === null ? unset : `${unset}${exportText({ [name]: value })}`;
    })
    .join('');
}

/** Undefined for a value that `readBindings` has not made from an array. */
export function readArray(value: string): readonly string[] | undefined {
  try {
    return value.startsWith(arrayStart) ? (JSON.parse(value) as unknown[]).map(String) : undefined;
  } catch {
    return undefined;
  }
}
