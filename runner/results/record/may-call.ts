// Tells whether a step calls one of the commands of `inputs.commands`. Pure.

/** Looks at the text, so that a call also counts behind `ssh`, or in a unit that the step writes. */
export function mayCall(code: string, command: string, known: readonly string[]): boolean {
  const [program = '', first = ''] = command.split(' ');
  const others = known.filter((name) => name.split(' ')[0] === program);
  const lines = code.replaceAll('\\\n', ' ').split('\n');
  return lines.some((line) => {
    const words = line.split(/[\s"'`;|&()<>\\=]+/);
    return words.some((word, at) => {
      if (word !== program && !word.endsWith(`/${program}`)) return false;
      const rest = words.slice(at + 1);
      if (beginsWith(rest, command)) return true;
      if (others.some((name) => beginsWith(rest, name))) return false;
      // Options may stand before the command, and a variable or `xargs` may supply any command.
      return rest.includes(first) || rest[0]?.startsWith('$') === true || words.includes('xargs');
    });
  });
}

function beginsWith(args: readonly string[], command: string): boolean {
  const [, ...words] = command.split(' ');
  return words.every((word, at) => args[at] === word);
}
