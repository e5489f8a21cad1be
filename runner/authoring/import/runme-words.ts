// The words that runme puts behind a language, as JSON or as `name=value`, and what they are called here.

export interface RunmeWords {
  /** Attributes of the step. */
  readonly words: readonly string[];
  /** What has no counterpart. */
  readonly lost: readonly string[];
}

/** They change what runme's notebook looks like, and nothing about a run. */
const looks: ReadonlySet<string> = new Set([
  'id',
  'category',
  'tag',
  'mimeType',
  'terminalRows',
  'promptEnv',
  'closeTerminalOnSuccess',
]);

const reasonsToSkip: ReadonlyMap<string, string> = new Map([
  ['ignore', 'ignored by runme'],
  ['excludeFromRunAll', 'excluded from a run of all blocks'],
  ['interactive', 'needs input at a terminal'],
  ['background', 'runs in the background'],
]);

export function readRunmeWords(info: string): RunmeWords {
  const words = new Map<string, string>();
  const lost: string[] = [];
  for (const [key, value] of readPairs(info)) {
    const reason = reasonsToSkip.get(key);
    if (key === 'name') words.set('name', slug(value));
    else if (key === 'skip' && value !== 'false')
      words.set('skip', `"${value.replaceAll('"', "'")}"`);
    else if (reason !== undefined && value === 'true') words.set('skip', `"${reason}"`);
    else if (!looks.has(key) && value !== 'false' && key !== 'risk')
      lost.push(`\`${key}=${value}\` has no counterpart`);
    if (key === 'background' && value === 'true')
      lost.push(
        'a background block: replace `skip` with `background`, and add a sample of what it prints when it is ready',
      );
  }
  return { words: [...words].map((pair) => pair.join('=')), lost };
}

/** True if the words behind a language are runme's, and not those of a site generator. */
export function areRunmeWords(info: string): boolean {
  return readPairs(info).some(
    ([key]) => ['name', 'cwd', 'skip'].includes(key) || looks.has(key) || reasonsToSkip.has(key),
  );
}

function readPairs(info: string): readonly (readonly [string, string])[] {
  const inside = (/\{(.*)\}/s.exec(info)?.[1] ?? info).replace(/,\s*$/, '');
  try {
    const read: unknown = JSON.parse(`{${inside}}`);
    return Object.entries(read as Record<string, unknown>).map(([key, value]) => [
      key,
      String(value),
    ]);
  } catch {
    return [...inside.matchAll(/([\w.-]+)=(?:"([^"]*)"|'([^']*)'|([^\s,]*))/g)].map(
      ([, key = '', double, single, plain]) => [key, double ?? single ?? plain ?? ''],
    );
  }
}

function slug(text: string): string {
  return (
    text
      .toLowerCase()
      .replaceAll(/[^a-z0-9]+/g, '-')
      .replaceAll(/^-+|-+$/g, '') || 'step'
  );
}
