// A suffix automaton of several byte strings. For each position of a text, it tells the longest piece of any of them that
// ends there, in time that does not depend on their number or length.

interface Entry {
  readonly bytes: Uint8Array;
}

/** The first `length` bytes of an entry. */
export interface Prefix<Of> {
  readonly entry: Of;
  readonly length: number;
}

/** Stands for the pieces that end at the same places. */
interface State<Of> {
  readonly next: Map<number, State<Of>>;
  /** Length of its longest piece. */
  readonly length: number;
  /** The state of its shorter endings. Absent for the empty piece. */
  link: State<Of> | undefined;
  /** One place where its pieces end. */
  readonly place: Prefix<Of> | undefined;
  /** The longest beginning of an entry among its pieces and their endings. */
  start: Prefix<Of> | undefined;
  /** The longest whole entry among them. */
  whole: Prefix<Of> | undefined;
}

type Piece<Of> = Readonly<Pick<State<Of>, 'place' | 'start' | 'whole'>>;

export class SubstringIndex<Of extends Entry> {
  readonly #states: State<Of>[] = [];
  readonly #root = this.#create(0, undefined);

  constructor(entries: readonly Of[]) {
    for (const entry of entries) {
      let state = this.#root;
      for (const [index, byte] of entry.bytes.entries()) {
        const prefix = { entry, length: index + 1 };
        state = this.#append(state, byte, prefix);
        state.start ??= prefix;
      }
      state.whole ??= { entry, length: entry.bytes.length };
    }
    for (const state of this.#states.toSorted((a, b) => a.length - b.length)) {
      state.start ??= state.link?.start;
      state.whole ??= state.link?.whole;
    }
  }

  /** Calls `visit` wherever a piece of at least `shortest` bytes ends before `end`. */
  scan(
    bytes: Uint8Array,
    shortest: number,
    visit: (end: number, length: number, piece: Piece<Of>) => void,
  ): void {
    let state = this.#root;
    let length = 0;
    for (let at = 0; at < bytes.length; at += 1) {
      const byte = bytes[at] ?? 0;
      let next = state.next.get(byte);
      while (next === undefined && state.link !== undefined) {
        state = state.link;
        length = state.length;
        next = state.next.get(byte);
      }
      if (next === undefined) continue;
      state = next;
      length += 1;
      if (length < shortest) continue;
      // A beginning of an entry is always the longest piece of its state.
      const { start, whole } = length < state.length ? (state.link ?? state) : state;
      visit(at + 1, length, { place: state.place, start, whole });
    }
  }

  #append(last: State<Of>, byte: number, place: Prefix<Of>): State<Of> {
    if (last.next.has(byte)) return this.#split(last, byte);
    const added = this.#create(last.length + 1, place);
    let state: State<Of> | undefined = last;
    for (; state !== undefined && !state.next.has(byte); state = state.link)
      state.next.set(byte, added);
    added.link = state === undefined ? this.#root : this.#split(state, byte);
    return added;
  }

  /** The state whose longest piece is that of `before` with one more byte. */
  #split(before: State<Of>, byte: number): State<Of> {
    const old = before.next.get(byte) ?? this.#root;
    if (old.length === before.length + 1) return old;
    const part = this.#create(before.length + 1, old.place, new Map(old.next));
    part.link = old.link;
    old.link = part;
    let state: State<Of> | undefined = before;
    for (; state?.next.get(byte) === old; state = state.link) state.next.set(byte, part);
    return part;
  }

  #create(
    length: number,
    place: Prefix<Of> | undefined,
    next = new Map<number, State<Of>>(),
  ): State<Of> {
    const state = { next, length, link: undefined, place, start: undefined, whole: undefined };
    this.#states.push(state);
    return state;
  }
}
