// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Reads, sets and removes variables of a shell between two steps. An array stays one, and `PWD` is the directory.

import { decodeArray, encodeArray, type ShellArray } from '../model/shell-array.ts';
import { randomWord } from '../system/random-word.ts';
import { exportText } from './prelude.ts';
import { quoteForBash } from './quote.ts';
import { decodeBytes } from './raw-bytes.ts';
import type { Session } from './session.ts';
import { runQuietly } from './shell-state.ts';

type Bindings = Readonly<Record<string, string | null>>;

/** Null for a variable without a value. Undefined if the shell does not answer. */
export async function readBindings(
  names: readonly string[],
  session: Session,
): Promise<Bindings | undefined> {
  if (names.length === 0) return {};
  const mark = `@${randomWord()}@`;
  const commands = names.map((name) => printText(name, mark)).join('; ');
  const output = await runQuietly(
    `${commands}; builtin printf '%s\\0' ${mark}; [[ $- == *e* ]] || ( builtin exit $__rb_r )`,
    session,
  );
  // Background jobs may have printed before and after it.
  const parts = output?.split(`${mark}\0`).slice(1, -1);
  if (parts?.length !== names.length) return undefined;
  return Object.fromEntries(names.map((name, index) => [name, parseValue(parts[index] ?? '')]));
}

/** Prints the mark, the flags of `declare`, the keys and the items. Flags cost a process, so a string comes without. */
function printText(name: string, mark: string): string {
  const [keys, items] = [`"\${!${name}[@]}"`, `"\${${name}[@]}"`];
  const ifSet = (words: string): string => `\${${name}[@]+${words}}`;
  const declare = `__rb_v=$(builtin declare -p ${name} 2>/dev/null || builtin true)`;
  return [
    '__rb_v=',
    `[[ ${ifSet(`"\${!${name}[*]}"`)} == 0 ]] || ${declare}`,
    '__rb_v=${__rb_v:8:16}',
    `builtin printf '%s\\0' ${mark} "\${__rb_v%% *}" ${ifSet(keys)} ${ifSet(items)}`,
  ].join('; ');
}

function parseValue(part: string): string | null {
  const [flags = '', ...fields] = part.split('\0').slice(0, -1).map(decodeBytes);
  if (fields.length === 0 && !/a/i.test(flags)) return null;
  const keys = fields.slice(0, fields.length / 2);
  // The flags of a name reference say nothing about the array behind it.
  const isAssociative = flags.includes('A') || keys.some((key) => !/^\d+$/.test(key));
  return encodeArray({ isAssociative, keys, items: fields.slice(keys.length) });
}

/** Precedes a step on the same line. Without its directory, the step must not run. */
export function bindText(bindings: Bindings): string {
  return Object.entries(bindings)
    .map(([name, value]) => {
      if (name === 'PWD')
        return value === null
          ? ''
          : `\\builtin cd -- ${quoteForBash(value)} 2>&22 || \\builtin exit; `;
      const unset = `\\builtin unset -v ${name}; `;
      if (value === null) return unset;
      const array = decodeArray(value);
      return unset + (array ? assignArray(name, array) : exportText({ [name]: value }));
    })
    .join('');
}

/** A key goes through a variable, because some versions of bash expand one twice that stands in the subscript. */
function assignArray(name: string, { isAssociative, keys, items }: ShellArray): string {
  const assignments = keys.map(
    (key, index) =>
      `__rb_k=${quoteForBash(key)}; ${name}[$__rb_k]=${quoteForBash(items[index] ?? '')}; `,
  );
  return `\\builtin declare -${isAssociative ? 'A' : 'a'} ${name}; ${name}=(); ${assignments.join('')}`;
}
