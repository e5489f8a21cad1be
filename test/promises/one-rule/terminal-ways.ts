// Makes the moves of a sitting through `run`, `guide` or `mcp`. The operator tries each step whether it is offered or not.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { waitUntil } from '../../../scripts/processes/wait-until.ts';
import type { Move, Sitting } from './model.ts';
import type { Program, Programs } from './programs.ts';

export interface Stage {
  readonly folder: string;
  readonly programs: Programs;
}

const target = ['--target', 'live'];
/** An undo and Teardown always work, and find their colleague. */
const willing = { fails: false, insists: false, second: 'colleague', tenant: 'all' } as const;

export function letFail(folder: string, moves: readonly Move[]): void {
  const ids = moves.filter(({ fails }) => fails).map(({ step }) => `${step.id}\n`);
  writeFileSync(join(folder, 'fails'), ids.join(''));
}

/** A person at a program's terminal. */
export class Person {
  readonly program: Program;
  #seen = 0;
  /** What the program has printed since the last key. */
  news = '';

  constructor(program: Program) {
    this.program = program;
  }

  get prompt(): string {
    return this.program.hasEnded() ? '' : (this.news.split('\n').at(-1) ?? '');
  }

  /** The request for which the program waits. */
  get request(): string | undefined {
    return /runbook approve (\S+)\n(?:(?!Approved)[\s\S])*$/.exec(this.news)?.[1];
  }

  async wait(pattern = /(?:› |(?:once|done|holds it): |Ctrl-C stops that\.\n)$/): Promise<void> {
    const isReady = () => {
      const hasEnded = this.program.hasEnded();
      this.news = this.program.screen().slice(this.#seen).replaceAll('\r', '');
      return hasEnded || pattern.test(this.news);
    };
    await waitUntil(isReady, 45_000, 'a prompt').catch((cause) => {
      throw new Error(`No prompt came:\n${this.program.screen()}`, { cause });
    });
  }

  async after(action: () => unknown, pattern?: RegExp): Promise<void> {
    this.#seen = this.program.screen().length;
    await action();
    await this.wait(pattern);
  }

  type(line: string): Promise<void> {
    return this.after(() => this.program.type(line));
  }
}

/** Resolves to whether the person has approved the request. */
async function approve(
  { folder, programs }: Stage,
  request: string,
  user: string,
  { insists, tenant }: Pick<Move, 'insists' | 'tenant'>,
): Promise<boolean> {
  const person = new Person(programs.start(folder, ['approve', request], user));
  await person.wait();
  if (insists && person.prompt.includes('`anyway`')) await person.type('anyway');
  if (person.prompt.startsWith('Your answer')) await person.type(tenant === 'all' ? '2' : '1');
  if (person.prompt !== '') await person.type(person.prompt.startsWith('TENANT') ? tenant : 'live');
  return /Approved|Answered/.test(person.news);
}

/** Resolves to all that the operator was told. */
export async function playRun(stage: Stage, { moves }: Sitting): Promise<string> {
  letFail(stage.folder, moves);
  const answers = moves
    .filter(({ action }) => action === 'answer')
    .map(({ step, tenant }) => `${step.id.toUpperCase()}=${tenant === 'all' ? 'all' : 'only acme'}`)
    .flatMap((answer) => ['--param', answer]);
  const args = ['run', 'a.md', ...target, ...answers];
  const person = new Person(stage.programs.start(stage.folder, args, 'alice'));
  const waiting = /runbook approve \S+\n\n/;
  await person.wait(waiting);
  while (!person.program.hasEnded()) {
    const { request = '', news, program } = person;
    const { second } = moves.find(({ step }) => news.includes(`\`${step.id}\` needs`)) ?? willing;
    if (second === 'colleague')
      await person.after(() => approve(stage, request, 'bob', willing), waiting);
    else if (!program.screen().includes('alone:')) await person.after(program.pressCtrlC, waiting);
    else if (second === 'alone') await person.after(() => program.type('alone: 3 am'), waiting);
    else {
      await person.after(() => program.type(second), /Still waiting|runbook approve/);
      await person.after(program.pressCtrlC, waiting);
    }
  }
  return person.program.screen();
}

export async function playGuide(stage: Stage, { mode, moves, end }: Sitting): Promise<string> {
  const args = ['guide', 'a.md', ...target, ...(mode === 'start' ? [] : [`--${mode}`])];
  const person = new Person(stage.programs.start(stage.folder, args, 'alice'));
  const findStep = () =>
    [...person.program.screen().matchAll(/Step \d+ of \d+.*? {2}(\S+)/g)].at(-1)?.[1] ?? '';
  const offers = (key: string) => new RegExp(`(?:^|· )${key}\\s`).test(person.prompt);

  const run = async (move: Pick<Move, 'insists' | 'second' | 'tenant'>) => {
    const id = findStep();
    if (move.insists && offers('anyway')) await person.type('anyway');
    await person.type(offers('Enter') ? '' : offers('y') ? 'y' : id);
    const { request } = person;
    if (request === undefined) return;
    if (move.second === 'colleague')
      return await person.after(() => approve(stage, request, 'bob', willing));
    await person.after(person.program.pressCtrlC);
    const typed = move.second === 'alone' ? 'alone: 3 am' : move.second;
    if (!offers('s')) await person.type(typed);
    if (!offers('s') && person.prompt !== '') await person.type('');
  };
  const runAll = async (pattern: RegExp) => {
    for (let left = 9; left > 0 && person.prompt !== '' && pattern.test(findStep()); left--)
      await run(willing);
  };
  const make = async (move: Move) => {
    if (move.action === 'change-answer') await person.type('b');
    if (move.action === 'skip') {
      for (const line of ['s', 'it looks fine']) await person.type(line);
      for (const line of [move.port, '']) if (/^PORT/.test(person.prompt)) await person.type(line);
    } else if (move.action === 'run') {
      letFail(stage.folder, [move]);
      if (offers('r')) {
        await person.type('r');
        // A step that needs no consent runs again at once.
        if (/[✓✗]/.test(person.news)) return;
      }
      await runAll(/^undo-/);
      await run(move);
    } else
      for (const line of move.tenant === 'all' ? ['2'] : ['1', 'acme']) await person.type(line);
  };

  await person.wait();
  await runAll(/^undo-/);
  for (const move of moves) if (person.prompt !== '') await make(move);
  await runAll(/^tidy/);
  if (end === 'kill' && person.prompt !== '') await person.program.kill();
  while (person.prompt !== '') await person.type('q');
  return person.program.screen();
}

export async function playMcp(stage: Stage, { moves, end }: Sitting): Promise<string> {
  const { client, kill } = await stage.programs.serve(stage.folder);
  let told = '';
  let next: unknown;
  let run: unknown;
  const call = async (name: string, given: object) => {
    const answer = await client.callTool({ name, arguments: { run, ...given } });
    const data = (answer.structuredContent ?? {}) as Record<string, unknown>;
    told += `${name} ${JSON.stringify(given)}\n${JSON.stringify(answer.content)}\n`;
    if ('next' in data) next = data['next'];
    return data;
  };
  const runStep = async (move: Pick<Move, 'insists' | 'second' | 'tenant'>) => {
    const step = next;
    let answer = await call('run_step', { step });
    for (const user of move.second === 'colleague' ? ['alice', 'bob'] : ['alice']) {
      const request = String(answer['command']).split(' ').at(-1) ?? '';
      if (answer['state'] !== 'needs-approval') return;
      // The first person may have approved an earlier try.
      const isDone =
        user === 'alice' && told.trimEnd().split('\n').at(-1)?.includes('second person');
      if (isDone) continue;
      if (!(await approve(stage, request, user, move))) return;
      answer = await call('run_step', { step });
    }
  };

  ({ run } = await call('start_runbook', { page: 'a.md' }));
  for (const move of moves) {
    if (move.undoesFirst) for (const _ of ['the step', 'its undo']) await runStep(willing);
    letFail(stage.folder, [move]);
    if (move.action === 'skip') await call('skip_step', { step: next, reason: 'it looks fine' });
    else await runStep(move);
  }
  if (next === 'tidy') await runStep(willing);
  await (end === 'kill' ? kill() : call('end_run', {}));
  await client.close();
  return told;
}
