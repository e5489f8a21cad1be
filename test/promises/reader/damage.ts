// Damages the paste of a turn in the ways in which readers do, and follows Next from there.
import { answerWithOutput, offerStep, type Replay } from '../../../runner/incident/log/index.ts';
import { classOf } from '../../../runner/model/step-class.ts';
import { namesNeededBy } from '../../../runner/model/step-variables.ts';
import { append, type Turn } from './play.ts';
import { readTerminal } from './recorded-runs.ts';

export const damageKinds = [
  'cut',
  'node',
  'release',
  'moment',
  'alert',
  'error',
  'refusal',
] as const;

export interface Damage {
  readonly kind: (typeof damageKinds)[number];
  readonly text: string;
}

export function listDamages(turn: Turn): readonly Damage[] {
  const output = readTerminal(turn.visit)?.trimEnd();
  if (output === undefined || turn.answer === 'reused' || turn.answer === 'clicked') return [];
  const { variables } = turn.before.cursor;
  // The output of a command for the whole cluster is about no node in particular.
  const given = (names: RegExp) =>
    namesNeededBy(turn.block.steps[0]).flatMap((name) =>
      names.test(name) ? (variables[name] ?? []) : [],
    );
  const release = variables['TARGET_VERSION'];
  const [{ code, refusals }] = turn.block.steps;
  const [program] = code.split(' ');
  const refusal = 'refused: a colleague is working on this node\nhint: ask them';
  const texts: Record<Damage['kind'], readonly string[]> = {
    cut: listCuts(output, Object.values(turn.visit.captured ?? {})),
    node: given(/^(?:NODE|HOST|LOSERS)$/).map((node) => swapNode(output, node)),
    release: release === undefined ? [] : [replaceWord(output, release, '0.9.7')],
    moment: given(/^TARGET$/).map((moment) => moveMoment(output, moment)),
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

/** Cuts after each line, and before the last character of each value that the step captures. */
function listCuts(output: string, captured: readonly string[]): readonly string[] {
  const atLines = Array.from(output.matchAll(/\n+/g), ({ index }) => index);
  const inValues = captured.flatMap((value) =>
    Array.from(output.matchAll(findWord(value)), ({ index }) => index + value.length - 1),
  );
  return [...atLines, ...inValues].map((end) => output.slice(0, end));
}

function findWord(word: string): RegExp {
  return new RegExp(`(?<![\\w-])${RegExp.escape(word)}(?![\\w-])`, 'g');
}

export function replaceWord(output: string, word: string, other: string): string {
  return output.replaceAll(findWord(word), other);
}

/** A table of nodes names all of them, so the node changes places with another one there. */
function swapNode(output: string, node: string): string {
  const listed = Array.from(output.matchAll(/^([\w.-]+) +serving /gm), ([, name = '']) => name);
  const other = listed.find((name) => name !== node) ?? 'stranger';
  return replaceWord(replaceWord(replaceWord(output, node, '\0'), other, node), '\0', other);
}

/** The tests give a moment in Unix seconds, and the output may have it as a date too. */
function moveMoment(output: string, moment: string): string {
  const spell = (seconds: number) => new Date(seconds * 1000).toISOString();
  const other = Number(moment) - 3600;
  return replaceWord(output, moment, String(other)).replaceAll(spell(Number(moment)), spell(other));
}

function replaceAlert(output: string, command: string): string {
  const [alert] = /\bEngram[A-Z]\w+/.exec(command) ?? [];
  const other = alert === 'EngramNodeDown' ? 'EngramMajorityLost' : 'EngramNodeDown';
  return alert === undefined ? output : replaceWord(output, alert, other);
}

/**
 * Pastes the damaged text in the first turn, and the recorded output in the others. Returns the destructive step to
 * which that leads without a question. A cut that has lost nothing, so that the command is that of the run, is no harm.
 */
export async function findHarm(
  turns: readonly Turn[],
  { kind, text }: Damage,
): Promise<string | undefined> {
  const [first, ...later] = turns;
  if (first === undefined) return undefined;
  const { entries } = await answerWithOutput(first.before, first.block, text);
  if (entries[0]?.outcome !== 'pass') return undefined;
  let replay = append(first.before, entries.slice(0, 1));
  for (const turn of [...later, undefined]) {
    const { position } = replay.cursor;
    if (position === undefined) return undefined;
    const isOfRun = turn?.block.steps[0] === position.step;
    const command = offerStep(replay, position.file, [position.step]).command.text;
    const isHarmless = kind === 'cut' && isOfRun && command === turn.command;
    if (isHarmless && hasSameValues(replay, turn.before)) return undefined;
    if (classOf(position.step) === 'destructive' && !isHarmless) return position.step.id;
    if (!isOfRun) return undefined;
    const next = await repeatTurn(replay, turn);
    if (next === undefined) return undefined;
    replay = next;
  }
  return undefined;
}

function hasSameValues(one: Replay, other: Replay): boolean {
  return JSON.stringify(one.cursor.variables) === JSON.stringify(other.cursor.variables);
}

/** Answers as in the run. Returns undefined if the browser asks now, where it did not then. */
async function repeatTurn(replay: Replay, turn: Turn): Promise<Replay | undefined> {
  if (turn.answer !== 'accepted') return append(replay, turn.entries.slice(0, 2));
  const { entries } = await answerWithOutput(replay, turn.block, readTerminal(turn.visit) ?? '');
  return entries[0]?.outcome === 'pass' ? append(replay, entries.slice(0, 1)) : undefined;
}
