// Shell blocks that were written for people, not for a tool: they have placeholders, often leave out the output, and
// may hold something other than commands.
import { certainlyOnlyReads } from '../../check/changes/certain-reads.ts';
import { readCommands } from '../../check/shell/commands.ts';
import {
  type ImportNote,
  literalLine,
  longerFence,
  readOnlyRisk,
  transcript,
  unknownRisk,
} from './page.ts';
import { Placeholders } from './placeholders.ts';

interface Shown {
  readonly code: readonly string[];
  readonly output: readonly string[];
  readonly line: number;
}

/** Beyond this many lines, a command is taken to be unfinished. */
const longestCommand = 300;

const changesShell =
  /^(?:sudo )?(?:exit\s*$|chroot \S+\s*$|su(?: -)?(?: \w+)?\s*$|(?:oc|kubectl) (?:.* )?debug (?!.*(?: -- |\\$))|oc (?:.* )?rsh (?:-\w \S+ )*(?:\S+|\$\(.*\))\s*$)/;

/** Undefined if the block does not hold commands. `line`: that of its opening fence. */
export function fromProse(
  {
    content,
    line,
    risk: stated,
  }: {
    readonly content: readonly string[];
    readonly line: number;
    readonly risk: string | undefined;
  },
  placeholders: Placeholders,
  notes: ImportNote[],
): readonly (readonly string[])[] | undefined {
  const hasPrompts = isPrompt(content.find((text) => !isRemark(text)) ?? '');
  const shown = hasPrompts
    ? splitAtPrompts(content, line + 1)
    : [{ code: content, output: [], line }];
  if (!shown.every(({ code }) => isComplete(code) && (hasPrompts || namesPrograms(code))))
    return undefined;
  return shown.map((each) => {
    const { lines: code, left } = placeholders.replace(each.code);
    const note = (message: string) => notes.push({ line: each.line, message });
    for (const text of left)
      note(`\`${text}\` is in a quoted here-document, so it did not become a parameter`);
    if (code.some((text) => changesShell.test(text)))
      note('this command enters or leaves another shell, but all steps run in the same one');
    const exitCode = Number(/^\[(\d+)\]$/.exec(each.output.at(-1) ?? '')?.[1] ?? 0);
    const output = exitCode === 0 ? each.output : each.output.slice(0, -1);
    const fence = longerFence(code);
    const risk = stated ?? (certainlyOnlyReads(code.join('\n')) ? readOnlyRisk : unknownRisk);
    if (output.length === 0)
      return [`${fence}bash ${risk}${exitCode === 0 ? '' : ` exit=${exitCode}`}`, ...code, fence];
    note('the output must match this sample exactly: use placeholders for what varies');
    return transcript(
      {
        code,
        exitCode,
        output: output.map((text) => (text.trim() === '...' ? '...' : literalLine(text))),
      },
      risk,
    );
  });
}

function splitAtPrompts(content: readonly string[], firstLine: number): readonly Shown[] {
  const starts = content.flatMap((text, index) => (isPrompt(text) ? [index] : []));
  let remarks = content.slice(0, starts[0]);
  return starts.map((start, index) => {
    const [first = '', ...below] = content.slice(start, starts[index + 1]);
    const code = [first.replace(/^\s*\$ +/, '')];
    // Below a line that ends in a backslash, `> file` may be a redirection.
    const hasSecondPrompt =
      /^>(?: |$)/.test(below[0] ?? '') &&
      !(/\\\s*$/.test(first) && /^> *[^\s-]\S*$/.test(below[0] ?? ''));
    for (const text of below.slice(0, longestCommand)) {
      if (hasSecondPrompt && /^>(?: |$)/.test(text)) code.push(text.slice(2));
      else if (isComplete(code)) break;
      else code.push(text);
    }
    const rest = below.slice(code.length - 1);
    // Comments directly above the next prompt belong to it.
    const isLast = index === starts.length - 1;
    const end = rest.findLastIndex((text) => (isLast ? text.trim() !== '' : !isRemark(text))) + 1;
    const above = remarks.filter((text) => text.trim() !== '');
    remarks = rest.slice(end);
    const output = rest.slice(0, end);
    const line = firstLine + start;
    return output.every(isRemark)
      ? { code: [...above, ...code, ...output], output: [], line }
      : { code: [...above, ...code], output, line };
  });
}

function isComplete(code: readonly string[]): boolean {
  const { lines, isOpen } = new Placeholders('').replace(code);
  return (
    !isOpen &&
    !/(?:\\|\||&&)\s*$/.test(code.at(-1) ?? '') &&
    readCommands(lines.join('\n')).length > 0
  );
}

/** Tables, logs, YAML, queries and the prompts of other shells are often valid shell syntax, but name no program. */
function namesPrograms(code: readonly string[]): boolean {
  const program = /^(?:[a-z_][\w.+-]*|[\w.~-]*\/[\w./+-]+|\$[\w{(].*|[.:[]|\[\[)$/s;
  const commands = readCommands(new Placeholders('').replace(code).lines.join('\n'));
  return commands.every(
    ({ words: [first, second] }) =>
      first === undefined || (program.test(first.text) && second?.text !== '='),
  );
}

function isPrompt(text: string): boolean {
  return /^\s*\$ /.test(text);
}

function isRemark(text: string): boolean {
  return /^\s*(?:#|$)/.test(text);
}
