// Draws a page, and what an operator feels like doing on it, from a seed.
import * as fc from 'fast-check';

export type Name = 'PORT' | 'TENANT';

export interface StoryStep {
  readonly id: string;
  /** `find` captures PORT, and `question` may replace TENANT. */
  readonly kind: 'check' | 'find' | 'question' | 'unclassed' | 'mutating' | 'destructive';
  readonly uses: readonly Name[];
  readonly hasUndo: boolean;
  readonly needsSecondPerson: boolean;
}

/** A way that cannot fulfil a wish runs the step instead. */
export interface Wish {
  readonly action: 'run' | 'skip' | 'change-answer' | 'quit' | 'kill';
  readonly fails: boolean;
  /** The operator says `anyway`, if that is asked. */
  readonly insists: boolean;
  /** What happens at the wait for a second person. Any other text is a slip of the operator. */
  readonly second: 'colleague' | 'alone' | 'y' | 'why not';
  /** The answer to the question. */
  readonly tenant: 'all' | 'acme';
  /** What the operator types for the capture of a skipped step. */
  readonly port: '' | '81' | 'not a number';
}

export interface Story {
  readonly steps: readonly StoryStep[];
  readonly hasTeardown: boolean;
  readonly policy: 'open' | 'no-destruction' | 'never-alone';
  readonly sittings: readonly {
    readonly mode: 'start' | 'resume' | 'undo';
    readonly wishes: readonly Wish[];
  }[];
}

/** Draws a value as often as its weight says. */
const weighted = <T extends string>(weights: Record<T, number>) =>
  fc.constantFrom(
    ...Object.entries<number>(weights).flatMap(([one, n]) => Array<T>(n).fill(one as T)),
  );
const oneIn = (n: number) => fc.nat(n - 1).map((drawn) => drawn === 0);

const step = fc.record({
  kind: weighted({ check: 3, find: 2, question: 2, unclassed: 1, mutating: 4, destructive: 3 }),
  uses: fc.subarray<Name>(['PORT', 'TENANT']),
  hasUndo: oneIn(4).map((lacks) => !lacks),
  needsSecondPerson: oneIn(5),
});

const wish = fc.record({
  action: weighted({ run: 10, skip: 4, 'change-answer': 3, quit: 1, kill: 1 }),
  fails: oneIn(4),
  insists: oneIn(3),
  second: weighted({ colleague: 2, alone: 1, y: 1, 'why not': 1 }),
  tenant: weighted({ all: 1, acme: 1 }),
  port: weighted({ '': 1, '81': 1, 'not a number': 1 }),
});

const story = fc.record({
  steps: fc.array(step, { minLength: 3, maxLength: 5 }),
  hasTeardown: oneIn(2),
  policy: weighted({ open: 6, 'no-destruction': 1, 'never-alone': 1 }),
  sittings: fc.array(
    fc.record({
      mode: weighted({ start: 2, resume: 2, undo: 1 }),
      wishes: fc.array(wish, { minLength: 9, maxLength: 9 }),
    }),
    { minLength: 3, maxLength: 3 },
  ),
});

export async function drawStory(seed: number): Promise<Story> {
  const [drawn] = await fc.sample(story, { seed, numRuns: 1, unbiased: true });
  const steps: StoryStep[] = [];
  const has = (kind: string) => steps.some((each) => each.kind === kind);
  for (const [index, each] of drawn.steps.entries()) {
    const isSource = each.kind === 'find' || each.kind === 'question';
    const kind = isSource && has(each.kind) ? 'check' : each.kind;
    const isChange = kind === 'mutating' || kind === 'destructive';
    steps.push({
      id: `s${index}`,
      kind,
      uses: isSource ? [] : each.uses.filter((name) => has(name === 'PORT' ? 'find' : 'question')),
      hasUndo: isChange && each.hasUndo,
      needsSecondPerson: isChange && each.needsSecondPerson,
    });
  }
  return { ...drawn, steps };
}

const fence = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;

/** Each command appends its name and its values to `effects`, and fails if `fails` has its name. */
function writeStep({ id, kind, uses, hasUndo, needsSecondPerson }: StoryStep): string {
  const act = (name: string) => ['act', name, ...uses.map((each) => `"$${each}"`)].join(' ');
  if (kind === 'question')
    return `${fence(`text name=${id} by=hand`, 'Which tenants are affected?')}| If the answer is | Then |\n| --- | --- |\n| \`only <TENANT word>\` | Continue |\n| \`all\` | Continue |\n\n`;
  const risk = { check: 'risk=read-only', find: 'risk=read-only', unclassed: '' }[kind as string];
  const attributes = [
    risk ?? `risk=${kind}`,
    risk === undefined && !hasUndo ? 'undo="unneeded: it can be repeated"' : '',
    needsSecondPerson ? 'second-person' : '',
  ];
  return (
    fence(`bash name=${id} ${attributes.join(' ')}`, act(id)) +
    fence('text expect', kind === 'find' ? 'done on port <PORT integer>' : 'done on port 80') +
    (hasUndo ? fence('bash undo', act(`undo-${id}`)) : '')
  );
}

export function writePage({ steps, hasTeardown }: Story): string {
  const parameters = '  parameters:\n    TENANT: { description: One tenant or all., default: all }';
  const tidy = fence('bash name=tidy risk=mutating undo="unneeded: it cleans up"', 'act tidy');
  const body = steps.map(writeStep).join('') + (hasTeardown ? `## Teardown\n\n${tidy}` : '');
  return `---\ntitle: A drawn page\nrunbook:\n${parameters}\n---\n\n## Steps\n\n${body}`;
}

export const act = `#!/bin/sh
cd "$(dirname "$0")/.." && echo "$*" >>effects
if grep -qx "$1" fails; then echo 'it went wrong'; else echo 'done on port 80'; fi
`;

export function writeConfig({ policy }: Story): string {
  const rest = { unclassed: 'run', mutating: 'run', destructive: 'run' };
  const rules = {
    open: 'open',
    'no-destruction': { ...rest, destructive: 'refuse' },
    'never-alone': { ...rest, breakGlass: false },
  }[policy];
  const config = { template: [], path: ['bin'], targets: { live: { policy: rules } } };
  return `export const config = ${JSON.stringify(config)};\n`;
}
