import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { programOf, readOptions } from '../shell/program.ts';
import type { ShellVariable, ShellWord } from '../shell/word.ts';

/** With an empty `DIR`, `rm -rf "$DIR/"*` removes everything below the root. */
export function* unsafeRemoval(page: CheckedPage): Iterable<Violation> {
  const known = knownVariables(page);
  for (const { step, commands } of page.scripts) {
    for (const command of commands) {
      const program = programOf(command);
      if (program?.name !== 'rm') continue;
      const { names, operands } = readOptions(program.args, '');
      if (!['-r', '-R', '--recursive'].some((option) => names.has(option))) continue;
      for (const operand of operands) {
        const variable = operand.variables.find((each) => isDangerous(each, operand, known));
        if (variable === undefined) continue;
        const wanted = `"\${${variable.name}:?}"`;
        yield {
          code: 'check/unsafe-removal',
          span: codeSpan(page.lines, step, operand),
          message: `Unexpected \`$${variable.name}\` in \`rm -r\`, expected \`${wanted}\``,
          hint: variable.isQuoted
            ? 'without a value, the command would remove something else; `:?` stops it'
            : 'without quotes, a value with a space becomes two names, and an empty value becomes none',
        };
      }
    }
  }
}

function isDangerous(
  variable: ShellVariable,
  { text }: ShellWord,
  known: ReadonlySet<string> | undefined,
): boolean {
  if (variable.isGuarded) return false;
  if (!variable.isQuoted) return true;
  // A quoted variable on its own removes nothing if it is empty.
  const isAlone = variable.endsAt === text.length && /^\$\{?\w+\}?$/.test(text);
  return !isAlone && known !== undefined && !known.has(variable.name);
}

/** Undefined if a fixture may set any variable. */
function knownVariables({ runbook, scripts }: CheckedPage): ReadonlySet<string> | undefined {
  if ((runbook.runbook ?? runbook.scenario)?.fixture !== undefined) return undefined;
  const steps = runbook.sections.flatMap((section) => section.steps);
  const assigned = scripts.flatMap(({ commands }) =>
    commands.flatMap(({ words, assignments }) => [
      ...assignments.map(({ text }) => text.split(/\+?=|\[/)[0] ?? ''),
      // For `export A=b`, `local A` and `read A` all words count as variables, to avoid false positives.
      ...words.map(({ text }) => text.split('=')[0] ?? ''),
    ]),
  );
  return new Set([
    ...assigned,
    ...steps.flatMap(({ captures }) => captures),
    ...(runbook.runbook?.parameters ?? []).map(({ name }) => name),
    // Set by every run.
    'HOME',
    'PWD',
    'TMPDIR',
  ]);
}
