import { type CheckedPage, codeSpan, type Script, type Violation } from '../rule.ts';
import { programOf } from '../shell/program.ts';

/** Outside quotes, any word counts, such as `<pod>`. */
const bare = /^<([A-Za-z][\w-]*)>$/;
/** In quotes: two words or more, or capitals, as in `<node-name>` and `<TOKEN>`. A single lower-case word could be a tag. */
const form = /<([A-Za-z][A-Za-z0-9]*(?:[-_][A-Za-z0-9]+)+|[A-Z]{2,})>/g;

/** Programs whose arguments may legitimately contain angle brackets. */
const readers = new Set([
  'grep',
  'egrep',
  'rg',
  'sed',
  'awk',
  'jq',
  'perl',
  'xmllint',
  'echo',
  'printf',
]);

/** In a command, `<node-name>` is not a placeholder: the shell reads from a file with that name. */
export function* foreignPlaceholder({ scripts, lines, runbook }: CheckedPage): Iterable<Violation> {
  const declared = new Set((runbook.runbook?.parameters ?? []).map(({ name }) => name));
  // A word that a command writes to is the name of a file, as in `ls >list; sort <list> sorted`.
  const isFileName = (word: string): boolean =>
    scripts.some(({ commands }) =>
      commands.some(({ redirections }) =>
        redirections.some(
          ({ operator, target }) => operator.includes('>') && target?.text === word,
        ),
      ),
    );
  for (const script of scripts) {
    for (const { start, name } of found(script, isFileName)) {
      const variable = name.replaceAll('-', '_').toUpperCase();
      yield {
        code: 'check/foreign-placeholder',
        span: codeSpan(lines, script.step, { start, end: start + name.length + 2 }),
        message: `Unexpected \`<${name}>\` in a command, expected a variable such as \`"$${variable}"\``,
        hint: declared.has(variable)
          ? `\`${variable}\` is declared under \`parameters:\` and set for every step`
          : `declare \`${variable}\` under \`parameters:\`, with an example for the reader`,
      };
    }
  }
}

function* found(
  { step, commands }: Script,
  isFileName: (word: string) => boolean,
): Iterable<{ readonly start: number; readonly name: string }> {
  for (const command of commands) {
    for (const { operator, start, target } of command.redirections) {
      // To the shell, `<` and `>` around a word are two redirections.
      if (operator !== '<' || target === undefined || step.code[target.end] !== '>') continue;
      const [, name] = bare.exec(step.code.slice(start, target.end + 1)) ?? [];
      if (name !== undefined && !isFileName(name)) yield { start, name };
    }
    if (readers.has(programOf(command)?.name ?? '')) continue;
    for (const { start, end, isQuoted } of [...command.words, ...command.assignments]) {
      if (!isQuoted) continue;
      for (const match of step.code.slice(start, end).matchAll(form)) {
        yield { start: start + match.index, name: match[1] ?? '' };
      }
    }
  }
}
