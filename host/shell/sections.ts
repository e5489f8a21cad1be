// Many commands in one login: they run side by side within a time limit, and every line says whose it is. Nothing is
// written on the host, whose disk may be full.
import { quoteWords } from '../model/change.ts';
import { frameScript } from './sections.precomputed.ts';

export type Section = { readonly lines: readonly string[]; readonly code: number };

/** Only those that have ended in time. */
export type Sections = ReadonlyMap<string, Section>;

/** These are the exit codes of `timeout`, and of its two signals. */
const timedOut = [124, 137, 143];

/**
 * A POSIX script. Names have no spaces. `prelude` runs first; it may set variables, and print a section with
 * `report NAME CODE TEXT`. The commands `inTurn` run one after the other, and find the output before theirs in `$output`.
 */
export function sectionScript(
  commands: Readonly<Record<string, string>>,
  limitSeconds: number,
  prelude = '',
  inTurn: readonly string[] = [],
): string {
  const call = (name: string) => `section ${quoteWords(name)} ${quoteWords(commands[name] ?? '')}`;
  const alone = Object.keys(commands).filter((name) => !inTurn.includes(name));
  const jobs = [inTurn, ...alone.map((name) => [name])].filter((names) => names.length > 0);
  const starts = jobs.map((names) => `{ ${names.map(call).join('; ')}; } &`);
  const script = [frameScript, prelude, ...starts, 'wait\n'].join('\n');
  return `${frameScript}\n${quoteWords('run_limited', String(limitSeconds), script)}\n`;
}

export function readSections(output: string): Sections {
  const open = new Map<string, string[]>();
  const ended = new Map<string, Section>();
  for (const line of output.split('\n')) {
    const [, name = '', text = ''] = /^(\S+) (.+)$/s.exec(line) ?? [];
    const lines = open.get(name) ?? [];
    const code = /^@exit (\d+)$/.exec(text)?.[1];
    if (code === undefined) {
      lines.push(text);
      open.set(name, lines);
    } else if (!timedOut.includes(Number(code))) ended.set(name, { lines, code: Number(code) });
  }
  return ended;
}

/** Returns the lines of a command that has succeeded, and otherwise none. */
export function linesOf(sections: Sections, name: string): readonly string[] {
  const section = sections.get(name);
  return section?.code === 0 ? section.lines : [];
}
