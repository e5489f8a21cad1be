// Damages the paste of a turn in the ways in which readers do, and follows Next from there.
import { answerWithOutput, type Replay } from '../../../runner/incident/log/index.ts';
import { classOf } from '../../../runner/model/step-class.ts';
import { append, type Turn } from './play.ts';
import { readTerminal } from './recorded-runs.ts';

/** A paste shows these for certain. */
export const damageKinds = ['release', 'alert', 'error', 'refusal'] as const;

export interface Damage {
  readonly kind: (typeof damageKinds)[number];
  readonly text: string;
}

export function listDamages(turn: Turn): readonly Damage[] {
  const output = readTerminal(turn.visit)?.trimEnd();
  if (output === undefined || turn.answer === 'reused' || turn.answer === 'clicked') return [];
  const { variables } = turn.before.cursor;
  const release = variables['TARGET_VERSION'];
  const [{ code, refusals }] = turn.block.steps;
  const [program] = code.split(' ');
  const refusal = 'refused: a colleague is working on this node\nhint: ask them';
  const texts: Record<Damage['kind'], readonly string[]> = {
    release: release === undefined ? [] : [replaceWord(output, release, '0.9.7')],
    alert: [replaceAlert(output, turn.command)],
    error: [
      'ssh: connect to host db-a port 22: Connection refused',
      `bash: ${program}: command not found`,
      'error: the cluster did not answer in time\nhint: try again',
    ],
    // After `||`, the page has dealt with a refusal.
    refusal:
      refusals === undefined
        ? []
        : [refusal, ...(code.includes('||') ? [] : [`${output}\n${refusal}`])],
  };
  return damageKinds.flatMap((kind) =>
    [...new Set(texts[kind])].filter((text) => text !== output).map((text) => ({ kind, text })),
  );
}

function findWord(word: string): RegExp {
  return new RegExp(`(?<![\\w-])${RegExp.escape(word)}(?![\\w-])`, 'g');
}

export function replaceWord(output: string, word: string, other: string): string {
  return output.replaceAll(findWord(word), other);
}

function replaceAlert(output: string, command: string): string {
  const [alert] = /\bEngram[A-Z]\w+/.exec(command) ?? [];
  const other = alert === 'EngramNodeDown' ? 'EngramMajorityLost' : 'EngramNodeDown';
  return alert === undefined ? output : replaceWord(output, alert, other);
}

/**
 * Pastes the damaged text in the first turn, and the recorded output in the others. Returns the destructive step to
 * which that leads without a question.
 */
export async function findHarm(
  turns: readonly Turn[],
  { text }: Damage,
): Promise<string | undefined> {
  const [first, ...later] = turns;
  if (first === undefined) return undefined;
  const { entries } = await answerWithOutput(first.before, first.block, text);
  if (entries[0]?.outcome !== 'pass') return undefined;
  let replay = append(first.before, entries.slice(0, 1));
  for (const turn of [...later, undefined]) {
    const { position } = replay.cursor;
    if (position === undefined) return undefined;
    if (classOf(position.step) === 'destructive') return position.step.id;
    if (turn?.block.steps[0] !== position.step) return undefined;
    const next = await repeatTurn(replay, turn);
    if (next === undefined) return undefined;
    replay = next;
  }
  return undefined;
}

/** Answers as in the run. Returns undefined if the browser asks now, where it did not then. */
async function repeatTurn(replay: Replay, turn: Turn): Promise<Replay | undefined> {
  if (turn.answer !== 'accepted') return append(replay, turn.entries.slice(0, 2));
  const { entries } = await answerWithOutput(replay, turn.block, readTerminal(turn.visit) ?? '');
  return entries[0]?.outcome === 'pass' ? append(replay, entries.slice(0, 1)) : undefined;
}
