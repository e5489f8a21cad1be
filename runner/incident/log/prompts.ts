// Recognizes the prompts of shells and of psql at the start of a line.

/**
 * Matches the prompts of bash, zsh and their common themes, such as `ops@db-a:~$`, `[root@db-a log]#`, `ops@desk ~ %`,
 * `bash-5.2#` or `~/src ❯`. No output begins like these, so a command may follow them.
 */
const shellPrompt =
  /^(?:(?:\(\S+\) )?(?:[\w.-]+@[\w.-]+(?::[~/][^$#]*| [~/]\S*| \S+(?<!\d) (?=%))? ?[$#%]|\[[\w.-]+@[^\]]+\][$#])|(?:ba)?sh-[\d.]+[$#]|(?:[~/]\S* )?❯)(?= |$)/;

/** Matches more prompts, such as `laptop%`, `$` or `➜  src`, which only count alone. A line that ends in `97%` is output. */
const idlePrompt =
  /^(?:(?:\(\S+\) )?\[?[\w.-]+@[\w.-]+(?:[: ].*)?(?:[$#]|(?<!\d ?)%)|[a-z][\w.-]*[a-z]%|(?:~\S* ?)?[$%]|.*❯|➜ .*|[\w-]+=[*!]?[#>])$/;

/** Matches psql's `shop=#`, `ops@shop=*>` in a transaction, and `shop-#`, `shop(#` or `shop'#` within a statement. */
const psqlPrompt = /^(?:\[local\] )?\w[\w@.:/-]*[-=^@('"$*][*!?]?[#>](?= |$)/;

/** Matches what a shell shows within a command, such as bash's `>` or zsh's `cmdand pipe>`. */
const secondaryPrompt = /^[a-z ]*>(?= |$)/;

/** Matches the last character of a prompt that a person has designed. */
const promptEnd = /[$#%>❯»λ](?= )/gu;

/** Matches output that ends like a prompt, such as `97%` or `</row>`. */
const endsInValue = /\d ?%$|<.*>$/;

/** Comments and quotations begin like these prompts, so they only count before the step's own command. */
const ambiguousPrompts = ['#', '>'];

/** The prompts of one paste: the usual ones, and those that it shows before the step's command. */
export class Prompts {
  readonly #seen = new Set<string>();
  readonly #hasPsql: boolean;

  constructor(hasPsql: boolean) {
    this.#hasPsql = hasPsql;
  }

  learn(prompt: string): void {
    if (prompt !== '') this.#seen.add(prompt);
  }

  /** A last line that ends like a prompt is one if an earlier line has a command after the same text. */
  learnFromEnd(lines: readonly string[]): void {
    const last = lines.at(-1) ?? '';
    const isPossible = listPossiblePrompts(`${last} `).includes(last) && !endsInValue.test(last);
    if (isPossible && lines.some((line) => line.startsWith(`${last} `))) this.learn(last);
  }

  /** Returns the prompt with which the line begins, if it cannot be output. */
  findIn(line: string): string | undefined {
    const seen = [...this.#seen].find(
      (prompt) =>
        !ambiguousPrompts.includes(prompt) &&
        blurDigits(`${line} `.slice(0, prompt.length + 1)) === blurDigits(`${prompt} `),
    );
    if (seen !== undefined) return line.slice(0, seen.length);
    return shellPrompt.exec(line)?.[0] ?? this.findPsqlIn(line);
  }

  /** Returns whether the line begins with a prompt, which may also be one that output could begin with. */
  begins(line: string): boolean {
    const isSeen = [...this.#seen].some((prompt) => line.startsWith(`${prompt} `));
    return isSeen || this.findIn(line) !== undefined;
  }

  findPsqlIn(line: string): string | undefined {
    return this.#hasPsql ? psqlPrompt.exec(line)?.[0] : undefined;
  }

  /** Returns whether the last line of a paste is a prompt that waits for the next command. */
  isIdle(line: string): boolean {
    return this.#seen.has(line) || idlePrompt.test(line);
  }

  /** After output without a final line break, the prompt stands in the same line. Returns where it begins then. */
  findAfterOutput(line: string): number | undefined {
    return [...this.#seen]
      .filter((prompt) => prompt.length > 3)
      .map((prompt) => `${line} `.indexOf(`${prompt} `))
      .find((at) => at > 0 && line[at - 1] !== ' ');
  }
}

/** A prompt may show the time, or count the commands. */
export function blurDigits(text: string): string {
  return text.replaceAll(/\d/g, '0');
}

export function findSecondaryPrompt(line: string): string | undefined {
  return secondaryPrompt.exec(line)?.[0];
}

/** Returns each start of the line that might be a prompt of an unknown form. */
export function listPossiblePrompts(line: string): readonly string[] {
  return Array.from(line.slice(0, 200).matchAll(promptEnd), ({ index }) =>
    line.slice(0, index + 1),
  );
}
