// What all importers build: a page in this format, and notes about what is not the same any more.

export interface ImportNote {
  /** Line of the original file. */
  readonly line: number;
  readonly message: string;
  /** The page is right for its readers as it is, and the note only says how to test more of it. */
  readonly isSuggestion?: true;
  /** What the note keeps from running: one step, or the whole page, which was only copied. */
  readonly unrun?: 'step' | 'page';
}

export interface ImportedPage {
  readonly text: string;
  /** For each line of the text, that of the original file. Absent: unknown. */
  readonly origins?: readonly number[];
  readonly steps: number;
  readonly notes: readonly ImportNote[];
}

/** A code block of the original page. */
export interface Block {
  readonly fence: string;
  /** In lower case. */
  readonly language: string;
  readonly info: string;
  readonly content: readonly string[];
  /** Line of the opening fence. */
  readonly line: number;
}

/** What takes the place of a block. */
export interface Converted {
  readonly lines: readonly string[];
  readonly steps: number;
  /** The lines include the block of output below. */
  readonly hasTakenSample?: boolean;
  /** Its last step runs, and its output is not compared with anything. */
  readonly lacksSample?: boolean;
}

/** A command with its output, as a terminal shows them. */
export interface Exchange {
  /** Without prompts. */
  readonly code: readonly string[];
  /** In the words of this format. */
  readonly output: readonly string[];
  readonly exitCode: number;
  readonly name?: string;
}

/** No other tool says what a command may change. Policies treat such a step as destructive. */
export const unknownRisk = 'risk=unknown';

export const readOnlyRisk = 'risk=read-only';

/** Returns the attribute `risk` from the words behind a block's language. */
export function statedRisk(info: string): string | undefined {
  return /(?:^|\s)(risk=(?:read-only|mutating|destructive))(?:\s|$)/.exec(info)?.[1];
}

/** Standard output and standard error come together, as in a transcript. */
export function transcript(
  { code, output, exitCode, name }: Exchange,
  risk = unknownRisk,
): readonly string[] {
  const fence = longerFence([...code, ...output]);
  const words = ['console', ...(name === undefined ? [] : [`name=${name}`]), risk];
  if (exitCode !== 0) words.push(`exit=${exitCode}`);
  return [
    `${fence}${words.join(' ')}`,
    ...code.map((line, index) => `${index === 0 ? '$' : '>'} ${line}`.trimEnd()),
    ...output,
    fence,
  ];
}

/** Only standard output is compared. */
export function step(
  { code, output, exitCode }: Exchange,
  risk = unknownRisk,
  language = 'text',
): readonly string[] {
  const fence = longerFence([...code, ...output]);
  return [
    `${fence}bash ${risk}${exitCode === 0 ? '' : ` exit=${exitCode}`}`,
    ...code,
    fence,
    '',
    `${fence}${language} expect`,
    // The prompt needs no backslash here.
    ...output.map((line) => line.replace(/^\\(?=\\*[$>](?: |$))/, '')),
    fence,
  ];
}

export function longerFence(lines: readonly string[]): string {
  const runs = lines.map((line) => /^\s*(`+)/.exec(line)?.[1]?.length ?? 0);
  const longest = runs.reduce((most, run) => Math.max(most, run), 2);
  return '`'.repeat(longest + 1);
}

/** Text that the output has literally. */
export function literalLine(text: string): string {
  if (text === '...' || /^\\+\.\.\.$/.test(text)) return `\\${text}`;
  const line = escapeBrackets(text);
  return /^\\*[$>](?: |$)/.test(line) ? `\\${line}` : line;
}

/** `<` begins a placeholder, and backslashes in front of it count. */
export function escapeBrackets(text: string): string {
  return text.replaceAll(/(\\*)</g, (_all, slashes: string) => `${slashes}${slashes}\\<`);
}

export function quoteYaml(text: string): string {
  const isPlain = /^[A-Za-z][\w ./()-]*$/.test(text) && !/^(?:true|false|null)$/i.test(text);
  return isPlain ? text : `'${text.replaceAll("'", "''")}'`;
}
