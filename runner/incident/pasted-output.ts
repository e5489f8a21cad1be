// Finds the output of a command in what a reader has copied from a terminal.

/**
 * Matches the prompts of bash, zsh and their common themes, such as `ops@db-a:~$`, `bash-5.2#`, `laptop%` or `~/src ❯`.
 * A line that ends in `97%` is output.
 */
const nextPrompt =
  /^(?:(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+(?:[: ].*)?(?:[$#]|(?<!\d ?)%)|(?:ba)?sh-[\d.]+[$#]|[a-z][\w.-]*[a-z]%|(?:~\S* ?)?[$%]|.*❯|➜ .*)$/;

/**
 * Returns the output in a selection from a terminal, which often begins with the command and ends with the next prompt. The
 * command must go: `… && echo restarted` would fit the row for `restarted`.
 */
export function outputIn(pasted: string, command: readonly string[]): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: colour codes
  let rest = pasted.replaceAll(/\x1b\[[\d;]*m/g, '').replaceAll(/\r\n?/g, '\n');
  let prompt: string | undefined;
  for (const line of command) {
    // A terminal may wrap a line anywhere.
    const typed = Array.from(
      line.replaceAll(/\s/g, ''),
      (sign) => `\\u{${sign.codePointAt(0)?.toString(16)}}`,
    );
    const echo = new RegExp(
      `^\\s*((?:[^\\n]*[$#%>❯] )?)\\s*${typed.join('\\s*')}[ \\t]*(?:\\n|$)`,
      'u',
    ).exec(rest);
    if (echo === null || typed.length === 0) continue;
    prompt ||= echo[1]?.trim();
    rest = rest.slice(echo[0].length);
  }
  const lines = rest.trimEnd().split('\n');
  const last = lines.at(-1) ?? '';
  if (last === prompt || nextPrompt.test(last)) lines.pop();
  // With a prompt of another form, the command is still there.
  const long = command.map((line) => line.trim()).filter((line) => line.length > 20);
  return lines
    .slice(lines.findLastIndex((line) => long.some((each) => line.trimEnd().endsWith(each))) + 1)
    .join('\n');
}

/** Returns whether the text is only the command, which is what the clipboard holds after Copy. A command that prints nothing is followed by a prompt. */
export function isOnlyCommand(pasted: string, command: readonly string[]): boolean {
  const squeeze = (text: string) => text.replaceAll(/\s/g, '');
  const last = squeeze(command.at(-1) ?? '');
  return last !== '' && squeeze(pasted).endsWith(last) && outputIn(pasted, command).trim() === '';
}
