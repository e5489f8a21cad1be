// Decides whether a value is still data at the place where a program reads it.

export interface OutsideValue {
  readonly name: string;
  readonly value: string;
  /**
   * `label`: must stay one word. `output`: may be several words. `declared`: the page has said which values it takes,
   * so it may also be a pattern, an option or a program.
   */
  readonly origin: 'label' | 'output' | 'declared';
  /** Whether a second shell has read it. */
  readonly isNested?: boolean;
  /** Whether it may be any part of the value, so that quotes in the value protect nothing. */
  readonly isCut?: boolean;
}

/** The first three are the quotes around a value in text that a shell reads. */
export type Sink =
  'bare' | 'double' | 'single' | 'document' | 'arithmetic' | 'option' | 'program' | 'script';

/** What happens to a value on its way: a shell reads it within these quotes, it is split into words, or loses a text. */
export type Edit = Sink | 'split' | { readonly removed: string };

/** A place at which a program reads a variable of a step, with all that decides whether a value is still data there. */
export interface Exposure extends Pick<OutsideValue, 'isNested' | 'isCut'> {
  readonly reader: string;
  readonly sink: Sink | { readonly before: string; readonly interpolates: boolean };
  readonly edits?: readonly Edit[] | undefined;
}

/** Says what makes a value code at one of these places, and for which program. */
export function findExposedHazard(
  exposures: readonly Exposure[],
  outside: OutsideValue,
): { readonly hazard: string; readonly reader: string } | undefined {
  for (const { reader, sink, edits = [], ...state } of exposures) {
    const value = edits.reduce(applyEdit, outside.value);
    const hazard =
      typeof sink === 'string'
        ? findHazard({ ...outside, ...state, value }, sink)
        : findHazardInSource(value, sink.before, sink.interpolates);
    if (hazard !== undefined) return { hazard, reader };
  }
  return undefined;
}

export function applyEdit(value: string, edit: Edit): string {
  if (edit === 'split') return value.replaceAll(/\s+/g, ',');
  return typeof edit === 'string' ? removeQuotes(value, edit) : value.replaceAll(edit.removed, '');
}

/** Escapes and quotes that the value brings along, and that end within it. */
const quoted = /\\[^\n]|'[^'\n]*'|"[^"\\$`\n]*"/g;
/** Those that have nothing to protect. */
const idle = /\\\w|"[\w.:/-]*"/g;
const commands = /[;&|<>()`'"\\\n]|\$(?!$)|(?<!\S)#/;
const patterns = /\*|\?(?!\w+=)|\{(?=.{0,200}(?:,|\.\.))|(?<!\S)~/;

/** What makes the value code there, for a message. Undefined: nothing. */
function findHazard(
  { value, origin, isNested, isCut }: OutsideValue,
  sink: Sink,
): string | undefined {
  switch (sink) {
    case 'single':
      return nameCharacter(/'/, value);
    case 'document':
      return nameCharacter(/\n/, value);
    case 'double':
      return nameCharacter(
        /[`\\"]|\$(?!$)/,
        value.replaceAll(isCut ? idle : /\\[^\n]|"[\w.:/-]*"/g, '_'),
      );
    case 'arithmetic':
      return nameCharacter(/[$`]|(?<=^\s*[A-Z_]+\s*)=/, value);
    case 'bare':
      return findInBare(value.replaceAll(isCut ? idle : quoted, '_'), origin);
    case 'option':
      return origin !== 'declared' && value.startsWith('-') ? 'option' : undefined;
    case 'program':
      return origin === 'label' || (origin === 'output' && isNested && /\s/.test(value))
        ? 'command'
        : undefined;
    case 'script':
      return origin === 'declared' || value === '' ? undefined : 'command';
  }
}

function findInBare(text: string, origin: OutsideValue['origin']): string | undefined {
  const found = nameCharacter(commands, text);
  if (found !== undefined || origin === 'declared') return found;
  return (
    nameCharacter(patterns, text) ??
    (origin === 'label' && /[ \t]/.test(text) ? 'blank' : undefined)
  );
}

/** In the source of another language, such as that of `python3 -c`. `before`: its line up to the value. */
function findHazardInSource(
  value: string,
  before: string,
  interpolates: boolean,
): string | undefined {
  const [quote] = /['"`]/.exec(before.replaceAll(/'[^']*'|"(?:[^"\\]|\\.)*"|`[^`]*`/g, '')) ?? [];
  if (quote === undefined) return nameCharacter(/[;(`|\\]/, value);
  const expands = quote === '`' || (quote === '"' && interpolates);
  return nameCharacter(new RegExp(`${quote}|\\\\$${expands ? '|[$@#]\\{' : ''}`), value);
}

/** What a shell that has read the value hands on. */
function removeQuotes(value: string, sink: Sink): string {
  if (sink === 'double') return value.replaceAll(/\\([$`"\\])|"/g, '$1');
  if (sink !== 'bare') return value;
  return value.replaceAll(quoted, (text) => text.slice(1, text.startsWith('\\') ? undefined : -1));
}

function nameCharacter(pattern: RegExp, text: string): string | undefined {
  const [character] = pattern.exec(text) ?? [];
  return character === undefined ? undefined : `character ${JSON.stringify(character)}`;
}
