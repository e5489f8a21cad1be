// What is not known because a command has failed or has taken too long. The functions are pure.
import type { Section, Sections } from './sections.ts';

export type Gap = { readonly what: string; readonly why: string };

/** What a section is about. A section without a topic only adds detail, so its absence is no gap. */
export type Topic = {
  readonly what: string;
  /** Exit codes below this are the command's answer. Default: only 0 is. */
  readonly answersBelow?: number;
  /** Returns why the output is no answer, whatever its exit code. */
  readonly findFlaw?: (section: Section) => string | undefined;
};

/** By the name of a section, up to its colon. */
export type Topics = Readonly<Record<string, Topic>>;

export const noAnswerInTime = 'no answer in time';
/** From this exit code on, the shell could not run a command, or a signal has ended it. */
export const notRunCode = 126;

/** Returns a gap for each of the named sections that has no answer. */
export function listGaps(
  sections: Sections,
  names: readonly string[],
  topics: Topics,
): readonly Gap[] {
  return names.flatMap((name) => {
    const topic = topics[name.replace(/:.*/s, '')];
    if (topic === undefined) return [];
    const why = explainGap(sections.get(name), topic);
    return why === undefined ? [] : [{ what: topic.what, why }];
  });
}

function explainGap(section: Section | undefined, topic: Topic): string | undefined {
  if (section === undefined) return noAnswerInTime;
  const flaw = topic.findFlaw?.(section);
  if (flaw !== undefined) return flaw;
  if (section.code < (topic.answersBelow ?? 1)) return undefined;
  return section.lines[0] ?? `exit code ${section.code}`;
}
