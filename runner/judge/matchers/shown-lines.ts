// The lines that a terminal shows for some output: without colours and titles, and without what was overwritten.

const sequences = [
  String.raw`(?:\x1b\[|\x9b)(?<numbers>[0-?]{0,200})[ -/]{0,4}(?<command>[@-~])`,
  String.raw`\x1b[\]PX^_][^\x07\x1b\n]*(?:\x07|\x1b\\)`,
  String.raw`\x1b[ -/]{0,4}[0-~]`,
  String.raw`[\n\r\x07\x08\x0e\x0f\x7f\xad\u200b\u200e\u200f\u2060\ufeff]`,
];
const control = new RegExp(sequences.join('|'), 'g');

/** The cursor does not jump further beyond the text, so that a few bytes cannot fill the memory. */
const widestGap = 200;
const mostPadding = 1_000_000;

/** Without trailing white space, and without empty lines at the end. */
export function renderLines(output: string): readonly string[] {
  const screen = new Screen();
  let done = 0;
  for (const { index, 0: sequence, groups } of output.matchAll(control)) {
    screen.write(output.slice(done, index));
    screen.obey(
      groups?.['command'] ?? sequence,
      Number.parseInt(groups?.['numbers'] ?? '', 10) || 0,
    );
    done = index + sequence.length;
  }
  screen.write(output.slice(done));
  const lines = screen.read();
  while (lines.at(-1) === '') lines.pop();
  return lines;
}

/** Everything that was printed, also what a terminal would have overwritten. */
export function listPrintedLines(output: string): readonly string[] {
  return output.split(/[\r\n]/).map((line) => line.replaceAll(control, ''));
}

/** A table cell cannot show how far apart the columns of the output are. */
export function collapseBlanks(line: string): string {
  return line.replaceAll(/[ \t]+/g, ' ');
}

class Screen {
  /** Only lines that are edited are split into characters. */
  readonly #lines: (string | string[])[] = [''];
  /** By row, where the text that was written last ends, if the line was begun again. */
  readonly #seams = new Map<number, number>();
  #padding = 0;
  #row = 0;
  #column = 0;

  write(text: string): void {
    if (text === '') return;
    const line = this.#lines[this.#row] ?? '';
    if (typeof line === 'string' && line.length === this.#column)
      this.#lines[this.#row] = line + text;
    else {
      const cells = this.#edit();
      for (; cells.length < this.#column; this.#padding++) cells.push(' ');
      for (let at = 0; at < text.length; at++) cells[this.#column + at] = text.charAt(at);
    }
    this.#column += text.length;
    if (this.#seams.has(this.#row)) this.#seams.set(this.#row, this.#column);
  }

  obey(command: string, number: number): void {
    const count = Math.max(number, 1);
    if (command === '\r' && !this.#seams.has(this.#row)) this.#seams.set(this.#row, 0);
    if (command === '\n') this.#lines[++this.#row] ??= '';
    if ('\n\rEF'.includes(command)) this.#column = 0;
    if ('AF'.includes(command)) this.#row = Math.max(this.#row - count, 0);
    else if ('BE'.includes(command)) this.#row = Math.min(this.#row + count, this.#lines.length);
    else if ('\bD'.includes(command)) this.#moveTo(this.#column - count);
    else if (command === 'C') this.#moveTo(this.#column + count);
    else if (command === 'G') this.#moveTo(count - 1);
    else if ('KJ'.includes(command)) this.#erase(command, number);
    else if ('Hfd'.includes(command)) {
      // The size of the screen is unknown, so text at an absolute position gets a line of its own.
      this.#row = this.#lines.push('') - 1;
      this.#column = 0;
    }
    this.#lines[this.#row] ??= '';
    this.#moveTo(this.#column);
  }

  /** The remains of a longer progress line are not part of the word that was written over its start. */
  read(): string[] {
    return this.#lines.map((line, row) => {
      const text = typeof line === 'string' ? line : line.join('');
      const seam = this.#seams.get(row) ?? 0;
      const isJoined = seam > 0 && /^\S[\p{L}\d_.-]/u.test(text.slice(seam - 1, seam + 1));
      return (isJoined ? `${text.slice(0, seam)} ${text.slice(seam)}` : text).trimEnd();
    });
  }

  #moveTo(column: number): void {
    const gap = this.#padding < mostPadding ? widestGap : 1;
    this.#column = Math.max(0, Math.min(column, (this.#lines[this.#row]?.length ?? 0) + gap));
  }

  #erase(command: string, mode: number): void {
    if (command === 'J' && mode === 2) this.#row = 0;
    if (command === 'J' && mode % 2 === 0) this.#lines.length = this.#row + 1;
    if (mode === 0) this.#edit().splice(this.#column);
    else if (mode === 1 && this.#column < this.#edit().length)
      this.#edit().fill(' ', 0, this.#column + 1);
    else if (mode <= 2) this.#lines[this.#row] = '';
  }

  #edit(): string[] {
    const line = this.#lines[this.#row] ?? '';
    const cells = typeof line === 'string' ? line.split('') : line;
    this.#lines[this.#row] = cells;
    return cells;
  }
}
