// Removes the upper lines of prompts that have several, such as `~/src on main` above Starship's `❯`.
import { blurDigits, type Prompts } from './prompts.ts';

/** A prompt has at most this many lines above the one in which a command is typed. */
export const headingLinesMax = 2;

/** Matches a heading that begins with a frame or with the home folder. */
const plainHeading = /^(?:~(?:[/ ]|$)|[┌╭])/;
/** Matches a heading that names the user and the folder, or the folder and its branch. */
const namingHeading = /^(?:\S+@\S+[: ].*[~/]|\S+ on )/;

/** The prompt before the first command tells how many lines each one has. */
export function omitHeadings(lines: readonly string[], prompts: Prompts): readonly string[] {
  const isLast = (at: number) => at === lines.length - 1;
  const [first, ...later] = lines.flatMap((line, at) =>
    prompts.begins(line) || (isLast(at) && prompts.isIdle(line)) ? at : [],
  );
  if (first === undefined) return lines;
  const headings = new Set<number>();
  for (const at of later) {
    if (first === 0 && hasPlainHeading(lines, at)) headings.add(at - 1);
    for (let up = 1; up <= headingLinesMax; up++) {
      if (later.includes(at - up) || at - up <= first) break;
      if (!areHeadings(lines, first - up, at - up)) break;
      headings.add(first - up).add(at - up);
    }
  }
  return lines.filter((_, at) => !headings.has(at));
}

/** A selection may begin below its first heading. A later one then counts only in the form that Starship and Pure print. */
function hasPlainHeading(lines: readonly string[], at: number): boolean {
  const [heading = '', prompt = ''] = lines.slice(at - 1);
  return prompt.startsWith('❯') && plainHeading.test(heading) && isSetOff(lines, at - 1);
}

/**
 * Two headings begin alike, and may end in another time or duration. So may two lines of output, which is why both must
 * also have a known form, or the empty line above them that such prompts print.
 */
function areHeadings(lines: readonly string[], one: number, other: number): boolean {
  const [above, below] = [lines[one] ?? '', lines[other] ?? ''];
  if (above === '' || readFirstWord(above) !== readFirstWord(below)) return false;
  const isKnown = (line: string) => plainHeading.test(line) || namingHeading.test(line);
  if (isKnown(above) && isKnown(below)) return true;
  return /^❯/.test(lines[other + 1] ?? '') && isSetOff(lines, one) && isSetOff(lines, other);
}

function readFirstWord(line: string): string {
  return blurDigits(/^\s*\S*/.exec(line)?.[0] ?? '');
}

function isSetOff(lines: readonly string[], at: number): boolean {
  return (lines[at - 1] ?? '') === '';
}
