// The boxes of other site generators, in the words of Starlight.

const kinds: readonly (readonly [RegExp, string])[] = [
  [/^(?:tip|hint|success|check)$/i, 'tip'],
  [/^(?:warn|warning|caution|attention|important)$/i, 'caution'],
  [/^(?:danger|error|failure|bug)$/i, 'danger'],
];

/** Returns a line such as `:::caution[Read this first]`. */
export function openAside(kind: string, title: string | undefined, fence = ':::'): string {
  const own = kinds.find(([names]) => names.test(kind))?.[1] ?? 'note';
  return title ? `${fence}${own}[${title}]` : `${fence}${own}`;
}
