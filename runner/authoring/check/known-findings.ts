// Pairs today's findings with the entries of a baseline, although pages were edited and messages reworded. Pure.

export interface Finding {
  readonly file: string;
  readonly code: string;
  readonly message: string;
  /** Of the text that it points at. Earlier versions wrote none. */
  readonly fingerprint?: string | undefined;
  /** The entry's file does not exist any more, perhaps because it was renamed. */
  readonly isOfLostFile?: boolean;
  /** The entry's text is still in its file, so a finding about another text is a new one. */
  readonly isUnedited?: boolean;
}

type Likeness = (entry: Finding, found: Finding) => boolean;

/** The surest comes first, so that a new finding does not take the entry of an old one. Lines are never compared. */
const likenesses: readonly Likeness[] = [
  (entry, found) => hasSameText(entry, found) && hasSameSubject(entry, found),
  (entry, found) =>
    hasSameText(entry, found) && hasSameSubject(withoutStepName(entry), withoutStepName(found)),
  (entry, found) => mayBeEdited(entry, found) && entry.message === found.message,
  (entry, found) => mayBeEdited(entry, found) && hasSameSubject(entry, found),
  // A step without a name gets another number when one is added above it.
  (entry, found) =>
    entry.file === found.file &&
    entry.fingerprint === undefined &&
    hasSameSubject(withoutStepNumber(entry), withoutStepNumber(found)),
];

/** Each entry excuses one finding. `known` has the indexes of those findings. */
export function matchKnown(
  findings: readonly Finding[],
  entries: readonly Finding[],
): { readonly known: ReadonlySet<number>; readonly unused: readonly Finding[] } {
  const known = new Set<number>();
  const byCode = Map.groupBy(entries, ({ code }) => code);
  for (const isAlike of likenesses) {
    for (const [index, found] of findings.entries()) {
      if (known.has(index)) continue;
      const left = byCode.get(found.code) ?? [];
      const at = left.findIndex((entry) => isAlike(entry, found));
      if (at < 0) continue;
      left.splice(at, 1);
      known.add(index);
    }
  }
  return { known, unused: [...byCode.values()].flat() };
}

function hasSameText(entry: Finding, found: Finding): boolean {
  const isSameFile = entry.file === found.file || entry.isOfLostFile === true;
  return isSameFile && entry.fingerprint !== undefined && entry.fingerprint === found.fingerprint;
}

function mayBeEdited(entry: Finding, found: Finding): boolean {
  return entry.file === found.file && entry.isUnedited !== true;
}

/** Matches a name that a message quotes, such as a step or a link. */
const quoted = /`[^`]*`/g;

/** Messages in the same words are about the same thing if they quote the same names. Others must share their first. */
function hasSameSubject({ message: old }: Finding, { message: today }: Finding): boolean {
  if (old.replaceAll(quoted, '') === today.replaceAll(quoted, '')) return old === today;
  const [oldName] = old.match(quoted) ?? [];
  const [name] = today.match(quoted) ?? [];
  if (oldName === undefined || name === undefined) return true;
  return today.includes(oldName) || old.includes(name);
}

function withoutStepName(finding: Finding): Finding {
  return { ...finding, message: finding.message.replaceAll(/(?<=\bstep )`[^`]*`/gi, '`step`') };
}

function withoutStepNumber(finding: Finding): Finding {
  return { ...finding, message: finding.message.replaceAll(/`step-\d+`/g, '`step`') };
}
