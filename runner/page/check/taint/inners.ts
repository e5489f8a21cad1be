// The commands and scripts that a program goes on to run.
import { type Inner, innerOf } from '../shell/inner-commands.ts';
import { joinWords } from '../shell/scope.ts';
import type { ShellWord } from '../shell/word.ts';
import { isMarked } from './marks.ts';
import type { Invocation } from './programs.ts';
import type { Shell } from './shell.ts';

/** Also scripts that the page has written to a file, and the arguments that `xargs` reads. */
export function listInners(
  program: string,
  { name, args, input }: Invocation,
  shell: Shell,
): readonly Inner[] | undefined {
  const path = /^(?:source|\.|(?:ba|da|z|k)?sh)$/.test(name)
    ? args.find((word) => !word.startsWith('-'))
    : /\//.test(program) && program;
  const file = path === '/dev/stdin' ? input : shell.files.get(path || '');
  if (file !== undefined) return [{ script: toWord(file) }];
  let all = args;
  if (name === 'xargs' && isMarked(input)) {
    const item = shell.marks.split(input);
    const place = /(?:^| )-I ?(\S+)/.exec(args.join(' '))?.[1];
    all = place ? args.map((word) => word.replaceAll(place, item)) : [...args, item];
  }
  const inners = innerOf({
    name,
    args: all.map(toWord),
    input: input === '' ? [] : [toWord(input)],
  });
  if (inners !== undefined || /^(?:echo|printf|grep)$/.test(name)) return inners;
  // An unknown program that is given `sh -c …` is taken for a wrapper.
  const at = args.findIndex(
    (word, index) => /(?:^|\/)(?:ba|da)?sh$/.test(word) && /^-\w*c$/.test(args[index + 1] ?? ''),
  );
  return at < 0 ? undefined : [{ words: args.slice(at).map(toWord) }];
}

export function toWord(text: string): ShellWord {
  return { ...joinWords([], ''), text };
}
