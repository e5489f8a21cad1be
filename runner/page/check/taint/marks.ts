// A mark stands for an outside value in the text of words, so that it can be followed through any number of shells.
import {
  applyEdit,
  type Edit,
  type Exposure,
  findExposedHazard,
  type OutsideValue,
  type Sink,
} from './hazard.ts';

interface Mark extends OutsideValue {
  /** For how many shells the page has quoted it, as with `printf %q`. */
  readonly quotings?: number;
  /** The program whose script contains it, until its quotes there are known. */
  readonly reader?: string | undefined;
  /** These have made its value from the one that was given. */
  readonly edits?: readonly Edit[];
}

export interface Injection {
  readonly name: string;
  /** Such as `character ";"`. */
  readonly hazard: string;
  readonly reader: string;
}

const written = /\ue000(\d+)\ue001/g;

export function isMarked(text: string): boolean {
  return text.includes('\ue000');
}

export function isOneMark(text: string): boolean {
  return /^\s*\ue000\d+\ue001\s*$/.test(text);
}

export function keepMarks(text: string): string {
  return [...new Set(text.match(written))].join('');
}

export class Marks {
  /** The first one since this was last reset. */
  injection: Injection | undefined;
  /** Each place at which a marked value was judged, whether or not it was code there. */
  readonly exposures: Exposure[] = [];
  readonly #all: Mark[] = [];

  add(mark: Mark): string {
    return `\ue000${this.#all.push(mark) - 1}\ue001`;
  }

  list(text: string): readonly (Mark & { readonly id: number; readonly at: number })[] {
    return [...text.matchAll(written)].flatMap(({ 1: id, index }) => {
      const mark = this.#all[Number(id)];
      return mark ? [{ ...mark, id: Number(id), at: index }] : [];
    });
  }

  /** The text with changed copies of its marks. */
  copy(text: string, change: (mark: Mark) => Partial<Mark>): string {
    return text.replaceAll(written, (_, id: string) => {
      const mark = this.#all[Number(id)];
      return mark ? this.add({ ...mark, ...change(mark) }) : '';
    });
  }

  quote(text: string): string {
    return this.copy(text, ({ quotings = 0 }) => ({ quotings: quotings + 1 }));
  }

  cut(text: string): string {
    return this.copy(text, () => ({ isCut: true }));
  }

  /** For any one word or line of the text. */
  split(text: string): string {
    return this.copy(keepMarks(text), (mark) => ({ isCut: true, ...editMark(mark, 'split') }));
  }

  /** Judges the marks in a piece of a script, whose quotes are now known. */
  settle(text: string, sink: Sink): string {
    for (const { id, reader, quotings = 0, ...mark } of this.list(text)) {
      if (reader === undefined) continue;
      if (quotings === 0) this.judge(mark, sink, reader);
      this.#all[id] = {
        ...mark,
        ...(quotings === 0 && editMark(mark, sink)),
        isNested: true,
        quotings: Math.max(quotings - Number(sink === 'bare'), 0),
      };
    }
    return text;
  }

  check(text: string, sink: Sink, reader: string): void {
    for (const mark of this.list(text)) this.judge(mark, sink, reader);
  }

  judge(mark: Mark, sink: Exposure['sink'], reader: string): void {
    const { name, isNested, isCut, edits } = mark;
    const exposure = { reader, sink, ...(isNested && { isNested }), ...(isCut && { isCut }) };
    this.exposures.push({ ...exposure, edits });
    const found = findExposedHazard([exposure], mark);
    if (found !== undefined) this.injection ??= { name, ...found };
  }
}

export function editMark({ value, edits = [] }: Mark, edit: Edit): Pick<Mark, 'value' | 'edits'> {
  return { value: applyEdit(value, edit), edits: [...edits, edit] };
}
