// Finds the calls of a team's own programs in a piece of shell, also behind `sudo`, `ssh` and their like.
import type { Snippet } from '../../../model/source.ts';
import type { Violation } from '../rule.ts';
import { readCommands } from '../shell/commands.ts';
import { innerOf } from '../shell/inner-commands.ts';
import type { ShellWord } from '../shell/word.ts';
import { judgeCall, type Mistake } from './judge-call.ts';
import type { CommandUsage } from './usage.ts';

type Programs = ReadonlyMap<string, CommandUsage>;

interface Found extends Mistake {
  readonly program: string;
}

/** Scripts that run scripts end at this depth. */
const deepest = 8;

/** `lines` are those of the page. */
export function findUsageMistakes(
  snippets: readonly Snippet[],
  lines: readonly string[],
  programs: Programs,
): readonly Violation[] {
  const names = [...programs.keys()];
  return snippets
    .filter(({ code }) => names.some((name) => code.includes(`${name} `)))
    .flatMap((snippet) =>
      new Finder(programs, snippet.isWhole)
        .inScript(snippet.isWhole ? snippet.code : withoutPlaceholders(snippet.code), 0)
        .map(
          ({ program, word = program, ...text }): Violation => ({
            code: 'check/usage',
            span: locate(snippet, lines, word),
            ...text,
          }),
        ),
    );
}

/** To a shell, `<node>` is a redirection. */
function withoutPlaceholders(code: string): string {
  return code.replaceAll(/<[a-z][\w .|-]*>/gi, 'VALUE');
}

class Finder {
  readonly #programs: Programs;
  readonly #isWhole: boolean;

  constructor(programs: Programs, isWhole: boolean) {
    this.#programs = programs;
    this.#isWhole = isWhole;
  }

  inScript(script: string, depth: number): readonly Found[] {
    return readCommands(script).flatMap(({ words, redirections }) => {
      const input = redirections.flatMap(({ body }) => body ?? []);
      return this.#inCall(words, { input, depth, isWhole: this.#isWhole });
    });
  }

  #inCall(
    [first, ...args]: readonly ShellWord[],
    { input, depth, isWhole }: { input: readonly ShellWord[]; depth: number; isWhole: boolean },
  ): readonly Found[] {
    if (first === undefined || depth > deepest) return [];
    const name = first.text.replace(/.*\//, '');
    // `xargs` adds operands that the page does not show.
    const below = { input, depth: depth + 1, isWhole: isWhole && name !== 'xargs' };
    const program = this.#programs.get(name);
    if (program !== undefined) {
      const { mistake, inner = [] } = judgeCall(program, args, isWhole);
      return mistake ? [{ ...mistake, program: name }] : this.#inCall(inner, below);
    }
    if (name === 'npx')
      return this.#inCall(args.slice(args.findIndex(({ text }) => !text.startsWith('-'))), below);
    return (innerOf({ name, args, input }) ?? []).flatMap((inner) =>
      'words' in inner
        ? this.#inCall(inner.words, below)
        : this.inScript(inner.script.text, depth + 1),
    );
  }
}

/** Returns the first place in the snippet where the word stands as a whole, or else the snippet's first line. */
function locate({ span }: Snippet, lines: readonly string[], word: string): Violation['span'] {
  const pattern = new RegExp(`(?<![\\w-])${RegExp.escape(word)}(?![\\w-])`);
  for (let line = span.line; line <= span.endLine; line++) {
    const from = line === span.line ? span.column - 1 : 0;
    const at = (lines[line - 1] ?? '').slice(from).search(pattern);
    const column = from + at + 1;
    if (at >= 0) return { line, column, endLine: line, endColumn: column + word.length };
  }
  return span;
}
