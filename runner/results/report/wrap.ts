// Wraps sentences between words. Output of steps is never wrapped, because it may be needed as evidence.

/** Lines of at most `width` characters; longer words are not split. Lines after the first are indented by `hang`. */
export function wrapText(text: string, width: number, hang = 0): readonly string[] {
  const lines: string[] = [];
  let line = '';
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (line.trim() === '' || longer.length <= width) line = longer;
    else {
      lines.push(line);
      line = `${' '.repeat(hang)}${word}`;
    }
  }
  return [...lines, line];
}
