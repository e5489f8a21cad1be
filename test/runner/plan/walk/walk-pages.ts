// Walks through pages without a shell. The state is saved as JSON and restored before every transition.
import { expect } from 'vitest';
import { matchDecision } from '../../../../runner/judge/matchers/decision.ts';
import { parseRunbook } from '../../../../runner/page/parse/parse-runbook.ts';
import { linkKey } from '../../../../runner/plan/library.ts';
import { type PlanOptions, planRun } from '../../../../runner/plan/plan-run.ts';
import { advanceWalk, type WalkEvent } from '../../../../runner/plan/walk/machine.ts';
import { findPosition, type Position } from '../../../../runner/plan/walk/position.ts';
import { Program } from '../../../../runner/plan/walk/program.ts';
import { createWalkState, type WalkState } from '../../../../runner/plan/walk/state.ts';

const fence = (info: string, code: string) => `\`\`\`${info}\n${code}\n\`\`\`\n\n`;
/** The first word of the code is the name of the step. */
export const look = (code: string, more = '') =>
  fence(`bash name=${code.split(' ')[0]} risk=read-only ${more}`, code);
export const change = (code: string, more = '') =>
  look(code, more).replace('read-only', 'mutating');
export const undo = (code: string, more = '') => fence(`bash undo ${more}`, code);
export const table = (...rows: string[]) =>
  `| If it reports | Then |\n| --- | --- |\n${rows.map((row) => `| ${row} |\n`).join('')}\n`;
export const loop = (each = 'NODE') => `### Each ${each}\n\n<!-- each="${each}" -->\n\n`;
export const tab = (name: string) => `### ${name}\n\n<!-- tab: ON=${name} -->\n\n`;

/** `parameters`: by name, their keys in YAML. */
export function page(body: string, parameters: Record<string, string> = {}): string {
  const declared = Object.entries(parameters).map(
    ([name, keys]) => `${name}: { description: A value., example: a, ${keys} }`,
  );
  return `---\ntitle: Page\nrunbook: { risk: low, duration: 1m, prerequisites: [], rollback: None., parameters: { ${declared.join(', ')} } }\n---\n\n## Steps\n\n${body}`;
}

/** The pages are `p.md`, `q.md` and `r.md`. */
export function planPages(texts: readonly string[], options: PlanOptions = {}) {
  const parsed = texts.map((text, index) =>
    parseRunbook({ path: `${'pqr'[index]}.md`, text: text.startsWith('---') ? text : page(text) }),
  );
  expect(parsed.flatMap(({ diagnostics }) => diagnostics)).toEqual([]);
  const pages = new Map(parsed.map(({ runbook }) => [runbook.file, runbook]));
  const links = new Map(
    [...pages.keys()].flatMap((from) =>
      [...pages.keys()].map((to) => [linkKey(from, to), to] as const),
    ),
  );
  return planRun(pages.get('p.md') as never, undefined, {
    isLive: true,
    library: { pages, links },
    ...options,
  });
}

interface Script extends PlanOptions {
  /** By step, its output in each visit, or the event in its place. The last one repeats. */
  readonly prints?: Record<string, readonly (string | WalkEvent)[]>;
  readonly shell?: Record<string, string>;
  readonly offersUndo?: boolean;
}

export const fails: WalkEvent = { kind: 'result', outcome: 'fail', request: 'stop' };
export const skipped: WalkEvent = { kind: 'result', outcome: 'skip' };

export function walkPages(texts: readonly string[], script: Script = {}) {
  const plan = planPages(texts, script);
  const steps = plan.phases[0]?.steps ?? [];
  const program = new Program({
    file: 'p.md',
    steps,
    route: plan.route,
    parameters: Object.keys(plan.parameters),
  });
  return walkProgram(program, createWalkState(steps[0]?.id, plan.alert), {
    ...script,
    shell: { ...script.shell, ...plan.parameters },
  });
}

export function walkProgram(
  program: Program,
  first: WalkState,
  { prints = {}, shell: given, offersUndo }: Script = {},
) {
  const shell: Record<string, string | null> = { ...given };
  const seen = {
    ran: [] as string[],
    passed: [] as string[],
    leftOut: [] as string[],
    halts: [] as string[],
    visits: [] as (Position & { state: WalkState })[],
  };
  let [state, event] = [first, { kind: 'start' } as WalkEvent];
  while (seen.visits.length < 200) {
    const next = advanceSaved(program, state, event, shell);
    ({ state } = next);
    Object.assign(shell, next.bindings);
    seen.leftOut.push(
      ...next.omissions.map(
        ({ file, steps, elements, reason }) =>
          `${file} ${steps}${elements ? ` for ${elements}` : ''}: ${reason}`,
      ),
    );
    if (next.halt)
      seen.halts.push(`${next.halt.kind} at ${next.halt.step.id}: ${next.halt.reason}`);
    const position = findPosition(program, state);
    if (position === undefined) return { ...seen, ran: seen.ran.join(', '), state, shell, program };
    const { id, code } = position.step;
    const count = seen.visits.filter(({ step }) => step.id === id).length;
    const output = state.isStopped ? skipped : (prints[id]?.[count] ?? prints[id]?.at(-1) ?? '');
    const text = code.replaceAll(/\$(\w+)/g, (_, name) => shell[name] ?? '∅');
    seen.visits.push({ ...position, state });
    if (output === skipped) seen.passed.push(id);
    else if (typeof output === 'string' || output.kind === 'result') seen.ran.push(text);
    event = typeof output === 'string' ? execute(position, text, output, shell) : output;
    if (event.kind === 'result') event = { ...event, offersUndo };
  }
  throw new Error(`The walk does not end: ${seen.ran}`);
}

function pick(names: readonly string[], shell: Record<string, string | null>) {
  return Object.fromEntries(names.map((name) => [name, shell[name] ?? null]));
}

function advanceSaved(
  program: Program,
  state: WalkState,
  event: WalkEvent,
  shell: Record<string, string | null>,
) {
  const restored = JSON.parse(JSON.stringify(state), (_, value) => Object.freeze(value));
  const names: string[] = [];
  for (let round = 0; round < 20; round++) {
    const next = advanceWalk(program, restored, event, pick(names, shell));
    if (!('needs' in next)) return next;
    names.push(...next.needs);
  }
  throw new Error(`The walk keeps asking for ${names}`);
}

function execute(
  { step, undoNames }: Position,
  text: string,
  output: string,
  shell: Record<string, string | null>,
): WalkEvent {
  const streams = { stdout: Buffer.from(output), stderr: Buffer.from('') };
  const matched = step.decision && matchDecision(step.decision, streams, {});
  const captured = Object.fromEntries([
    ...step.captures.map((name) => [name, output] as const),
    ...(matched?.captured ?? []),
  ]);
  Object.assign(
    shell,
    Object.fromEntries([...text.matchAll(/(\w+)=(\S*)/g)].map((found) => found.slice(1))),
    captured,
  );
  return {
    kind: 'result',
    outcome: 'pass',
    row: matched?.row,
    captured,
    undoValues: pick(undoNames, shell),
  };
}
