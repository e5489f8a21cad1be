// Reads the lines that release 0.3.0 has written into a journal as today's entries. A later release may have added to it.

import * as z from 'zod';
import { assignedNames } from '../../../model/step-variables.ts';
import { readShellFacts } from '../../../page/bash/facts.ts';

const text = z.string();
const placed = z.looseObject({
  step: text,
  page: text.optional(),
  row: z.object({ when: text, action: text }).optional(),
});
const oldLine = z.discriminatedUnion('kind', [
  z.looseObject({ kind: z.literal('started'), page: text, practice: z.boolean() }),
  z.looseObject({ kind: z.literal('resumed') }),
  z.looseObject({ kind: z.literal('variable'), name: text, value: text.optional() }),
  placed.extend({ kind: z.literal('decided'), choice: text }),
  placed.extend({ kind: z.literal('finished'), code: text }),
  z.looseObject({ kind: z.literal('ended') }),
]);
type OldLine<Kind> = Extract<z.infer<typeof oldLine>, { kind: Kind }>;

/** The first checkpoint has the whole state of the walk, and no other line has the alert's labels. */
const firstCheckpoint = z.object({
  checkpoint: z.tuple([
    z.object({
      value: z.object({
        state: z.object({
          labels: z.unknown(),
          stack: z.array(z.object({ bound: z.record(text, text) })),
        }),
      }),
    }),
  ]),
});

/** Returns one value for each line, so that errors name the right one. A line that another now includes becomes null. */
export function upgradeJournal(lines: readonly unknown[]): readonly unknown[] {
  if (oldLine.safeParse(lines[0]).data?.kind !== 'started') return lines;
  const upgrade = new Upgrade(lines);
  return lines.map((line) => {
    const old = oldLine.safeParse(line).data;
    return old === undefined ? line : upgrade.take(old);
  });
}

class Upgrade {
  readonly #lines: readonly unknown[];
  readonly #hasNumbers: boolean;
  readonly #names = new Set<string>();
  #file = '';
  #unnumbered = 0;
  #captured: Record<string, string> = {};
  #begun: string | undefined;
  #quitAt: string | undefined;

  constructor(lines: readonly unknown[]) {
    this.#lines = lines;
    this.#hasNumbers = lines.some((line) => placed.safeParse(line).data?.['change'] !== undefined);
  }

  take(old: z.infer<typeof oldLine>): object | null {
    switch (old.kind) {
      case 'started':
        return this.#takeStart(old);
      case 'resumed':
        this.#quitAt = undefined;
        return { ...old, kind: 'resume', mode: old['undo'] ? 'undo' : 'steps', witness: old };
      case 'variable':
        return this.#takeVariable(old);
      case 'decided':
        return this.#takeChoice(old);
      case 'finished':
        return this.#takeResult(old);
      case 'ended':
        return { ...old, kind: 'close', step: this.#quitAt };
    }
  }

  #takeStart(old: OldLine<'started'>): object {
    this.#file = old.page;
    const [saved] = this.#lines.flatMap((line) => firstCheckpoint.safeParse(line).data ?? []);
    const state = saved?.checkpoint[0].value.state;
    return {
      ...old,
      kind: 'start',
      format: old['schema'],
      file: old.page,
      witness: old,
      practice: old.practice || undefined,
      rollback: old['rollback'] || undefined,
      alert: state && { labels: state.labels, defaults: Object.keys(state.stack[0]?.bound ?? {}) },
    };
  }

  /** A capture now belongs to its result, and the replay works out what the end of a scope brings back. */
  #takeVariable(old: OldLine<'variable'>): object | null {
    const { name, value = `[secret ${name}]` } = old;
    this.#names.add(name);
    if (old['source'] !== 'capture') return { ...old, kind: 'value', file: this.#file, value };
    if (old['scope'] === undefined) this.#captured[name] = value;
    return null;
  }

  #takeChoice(old: OldLine<'decided'>): object | null {
    const entry = this.#place(old);
    if (old.choice === 'skip' || old.choice === 'leave')
      return { ...entry, kind: 'result', outcome: 'skip' };
    if (old.choice === 'quit') {
      this.#quitAt = old.step;
      return null;
    }
    this.#begun = old.step;
    return { ...entry, kind: 'copy' };
  }

  #takeResult(old: OldLine<'finished'>): object {
    const isLate = this.#begun !== old.step;
    const captured = this.#captured;
    this.#begun = undefined;
    this.#captured = {};
    return {
      ...this.#place(old),
      kind: 'result',
      outcome: old['outcome'] === 'error' ? 'unjudged' : old['outcome'],
      command: old.code,
      output: old['stdout'],
      captured,
      change: old['change'] ?? this.#numberChange(old, isLate),
      isNote: isLate || undefined,
      shell: old['shell'] ?? this.#guessShell(old),
      details: { ...old, class: old['class'] ?? old['risk'], action: old.row?.action },
    };
  }

  /** Changes were only noted on pages with an undo. These get negative numbers, which no visit of a step has. */
  #numberChange(old: OldLine<'finished'>, isLate: boolean): object | undefined {
    const isChange = !['read-only', 'unclassed'].includes(String(old['class'] ?? old['risk']));
    if (!isChange || isLate || this.#hasNumbers) return undefined;
    this.#unnumbered += 1;
    return { at: -1 - this.#unnumbered, values: {} };
  }

  /** The first journals say nothing about the shell, so all that a step assigns is lost. */
  #guessShell(old: OldLine<'finished'>): object | undefined {
    if (old['class'] !== undefined) return undefined;
    const assigned = assignedNames({ shell: readShellFacts(old.code) });
    const lost = assigned.filter((name) => !this.#names.has(name));
    return { variables: Object.fromEntries(lost.map((name) => [name, null])), functions: [] };
  }

  #place(old: OldLine<'decided' | 'finished'>): object {
    const file = old.page ?? this.#file;
    return { ...old, file, source: 'runner', row: old.row?.when, offersUndo: true };
  }
}
