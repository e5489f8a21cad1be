// Finds the output of a command in what a reader has copied from a terminal.

/**
 * Matches the prompts of bash, zsh and their common themes, such as `ops@db-a:~$`, `bash-5.2#`, `laptop%` or `~/src ❯`,
 * and those of psql, such as `shop=#`. A line that ends in `97%` is output.
 */
const nextPrompt =
  /^(?:(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+(?:[: ].*)?(?:[$#]|(?<!\d ?)%)|(?:ba)?sh-[\d.]+[$#]|[a-z][\w.-]*[a-z]%|(?:~\S* ?)?[$%]|.*❯|➜ .*|[\w-]+=[*!]?[#>])$/;

// biome-ignore lint/suspicious/noControlCharactersInRegex: a color code begins with the escape character
const colorCode = /\x1b\[[\d;]*m/g;

/** Some prompts take a line or two of their own. Further down, the output may quote the command. */
const promptLinesMax = 2;

export interface Paste {
  /** This is all that was pasted, without colors. */
  readonly text: string;
  /** This is the part that the command has printed. */
  readonly output: string;
  /** The last line of the output is complete, because a line break follows it. */
  readonly hasLineEnd: boolean;
  /** It begins with all lines of the command, and ends with the next prompt. */
  readonly isWhole: boolean;
}

/**
 * Finds the output in a selection from a terminal, which often begins with the command and ends with the next prompt. The
 * command must go: `… && echo restarted` would fit the row for `restarted`.
 */
export function readPaste(pasted: string, command: readonly string[]): Paste {
  const text = pasted.replaceAll(colorCode, '').replaceAll(/\r\n?/g, '\n');
  const written = command.filter((line) => line.trim() !== '');
  const echoed: string[] = [];
  let rest = text;
  let prompt: string | undefined;
  for (const line of written) {
    const echo = findEcho(line, rest);
    if (echo === undefined) continue;
    echoed.push(line);
    prompt ||= echo.prompt;
    rest = rest.slice(echo.length);
  }
  const lines = rest.trimEnd().split('\n');
  const last = lines.at(-1) ?? '';
  const hasPrompt = (last !== '' && last === prompt) || nextPrompt.test(last);
  if (hasPrompt) lines.pop();

  // After a prompt of an unknown form, the command is still there. Only a long line can be told from output then.
  const long = written.filter((line) => !echoed.includes(line) && line.trim().length > 20);
  const lastEcho = lines
    .slice(0, command.length + promptLinesMax)
    .findLastIndex((line) => long.some((each) => line.trimEnd().endsWith(each.trim())));
  return {
    text,
    output: lines.slice(lastEcho + 1).join('\n'),
    hasLineEnd: hasPrompt || /\n\s*$/.test(rest),
    isWhole: hasPrompt && echoed.length === written.length,
  };
}

/** Finds a line of the command at the start of the text, where the terminal has shown it after a prompt. */
function findEcho(line: string, text: string): { prompt?: string; length: number } | undefined {
  // A terminal may wrap a line anywhere, so the pattern allows white space between any two characters.
  const characters = Array.from(line.replaceAll(/\s/g, ''), escapeCharacter);
  const prompt = '(?:[^\\n]*[$#%>❯] )?';
  // An empty line of the command has left only a prompt.
  const pattern = `^(?:[^\\n]*[$#%>❯] \\n)?\\s*(${prompt})\\s*${characters.join('\\s*')}[ \\t]*(?:\\n|$)`;
  const [echo, before = ''] = new RegExp(pattern, 'u').exec(text) ?? [];
  return echo === undefined ? undefined : { prompt: before.trim(), length: echo.length };
}

function escapeCharacter(character: string): string {
  return `\\u{${character.codePointAt(0)?.toString(16)}}`;
}

/**
 * Returns whether the text is only the command, which is what the clipboard holds after Copy. A command that has
 * printed nothing would be followed by a prompt.
 */
export function isOnlyCommand(pasted: string, command: readonly string[]): boolean {
  const squeeze = (text: string) => text.replaceAll(/\s/g, '');
  const last = squeeze(command.at(-1) ?? '');
  if (last === '' || !squeeze(pasted).endsWith(last)) return false;
  return readPaste(pasted, command).output.trim() === '';
}

/** Matches `bash: jq: command not found`, `sh: 1: jq: not found` and `zsh: command not found: jq`. */
const notFound =
  /^(?:zsh: command not found: (\S+)|(?:\S+: (?:\d+: )?)?(\S+): (?:command )?not found)$/m;

/** Returns the program of a command that the reader's own shell has not found. */
export function findMissingProgram(output: string, command: string): string | undefined {
  const [, ofZsh, program = ofZsh] = notFound.exec(output) ?? [];
  const programs = command.split(/&&|\$\(|[|;\n]/).map((part) => part.trim().split(/\s/)[0]);
  return programs.includes(program) ? program : undefined;
}
