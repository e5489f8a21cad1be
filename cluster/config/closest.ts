import leven from 'leven';

/** The candidate that a mistyped word most likely meant, or null if none is near enough. */
export function closest(word: string, candidates: readonly string[]): string | null {
  const near = candidates
    .map((candidate) => ({ candidate, distance: leven(word, candidate) }))
    .filter(({ candidate, distance }) => distance <= Math.max(word.length, candidate.length) / 2)
    .sort((one, other) => one.distance - other.distance);
  return near[0]?.candidate ?? null;
}
