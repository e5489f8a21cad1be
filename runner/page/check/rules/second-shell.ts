import { placeholdersOf } from '../../../model/placeholders.ts';
import type { Runbook } from '../../../model/runbook.ts';
import { isOfType } from '../../../model/value-type.ts';
import { type CheckedPage, codeSpan, type Violation } from '../rule.ts';
import { allowsCommands } from '../taint/origin.ts';

/** Quotes protect a value from the page's shell only. `ssh HOST ls "$DIR"` gives the next shell the bare text. */
export function* secondShell({ runbook, traces, lines }: CheckedPage): Iterable<Violation> {
  const open = openValues(runbook);
  for (const { step, events } of traces) {
    const named = new Set<string>();
    for (const event of events) {
      if (event.kind !== 'script') continue;
      const { text, expansions } = event.script;
      for (const { name, start, end } of expansions) {
        const kind = open.get(name);
        // `${A@Q}` is quoted, and `${#A}` is a number.
        if (kind === undefined || named.has(name) || /^\$\{#|@Q\}$/.test(text.slice(start, end)))
          continue;
        named.add(name);
        const quote = `pass it as \`"$(printf %q "$${name}")"\``;
        yield {
          code: 'check/second-shell',
          span: codeSpan(lines, step, event.at),
          message: `Unexpected \`$${name}\` in text that \`${event.reader}\` runs as commands, expected a value that cannot contain any`,
          hint:
            kind === 'parameter'
              ? `give the parameter a \`pattern\` such as \`[\\w./-]+\`, or ${quote}`
              : `capture it with a type such as \`integer\`, or ${quote}`,
        };
      }
    }
  }
}

/** Variables whose values may contain the shell's own punctuation. */
function openValues({ runbook, sections }: Runbook): ReadonlyMap<string, 'parameter' | 'capture'> {
  const open = new Map<string, 'parameter' | 'capture'>();
  const parameters = runbook?.parameters ?? [];
  for (const parameter of parameters)
    if (allowsCommands(parameter)) open.set(parameter.name, 'parameter');
  const placeholders = sections
    .flatMap(({ steps }) => steps)
    .flatMap(({ expectations }) => expectations.flatMap(placeholdersOf));
  for (const { capture, type } of placeholders) {
    if (capture === undefined) continue;
    if (isOfType(type, 'a;b')) open.set(capture, 'capture');
  }
  return open;
}
