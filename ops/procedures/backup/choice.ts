// Judges what a node has found in the backup location, for a restore and for `backup check`. Pure.

import * as shlex from 'shlex';
import { joinNames } from '../../../host/index.ts';
import { Refusal } from '../../cli/failure.ts';
import {
  type BackupAnswer,
  type ChosenSnapshot,
  type FailedTrial,
  formatMoment,
  type RestoreRequest,
} from './state.ts';

/** A location with many damaged files must not fill the screen. */
const linesMax = 3;

export function requireSnapshot(source: string, answer: BackupAnswer | undefined): ChosenSnapshot {
  if (answer?.chosen !== undefined) return answer.chosen;
  throw new Refusal(`refused: ${source} has no suitable snapshot of this cluster`, {
    details: answer ? listFindings(answer) : [],
    hint: `a restore needs a snapshot from before the moment; \`sudo engram backup list --source ${shlex.quote(source)}\` on a node shows them all`,
  });
}

export function requireLogs({ source, targetMs }: RestoreRequest, answer: BackupAnswer): void {
  const { chosen } = answer;
  if (chosen?.problem === undefined) return;
  const archive = `\`engram-ops backup archive --destination ${shlex.quote(source)} --no-prune\``;
  let hint = `run ${archive}, and then this command again; if the nodes have lost their logs, choose a moment that can be restored`;
  if (chosen.areLogsBroken)
    hint = `${archive} copies again what the nodes still have; otherwise, choose a moment that can be restored`;
  if (!chosen.isPresent)
    hint = `${chosen.snapshot} was taken before the last restore, so its logs end there; choose a moment that can be restored`;
  throw new Refusal(`refused: the archived logs do not reach ${formatMoment(targetMs)}`, {
    details: [chosen.problem, ...listFindings(answer), describeReach(chosen)],
    hint,
  });
}

/** No node is stopped for a restore that would fail on any of them. */
export function requireTrials({ holders }: ChosenSnapshot, trials: readonly FailedTrial[]): void {
  const [first] = trials;
  if (first === undefined) return;
  const hasJoinedLater = !holders.includes(first.node);
  throw new Refusal(`refused: the restore would fail on ${first.node}`, {
    details: first.lines.slice(0, linesMax),
    hint: hasJoinedLater
      ? `${first.node} held no data at that moment; switch it off, name it in --without, and rebuild it afterward`
      : (first.hint ?? `fix that on ${first.node}, and run the same command again`),
  });
}

export function describeReach({ snapshot, cutMs, reachMs }: ChosenSnapshot): string {
  return reachMs > cutMs
    ? `${snapshot} can be restored to any moment from ${formatMoment(cutMs)} to ${formatMoment(reachMs)}`
    : `${snapshot} can be restored only to its own moment, ${formatMoment(cutMs)}`;
}

/** What was passed over, and what is damaged or missing. */
export function listFindings(answer: BackupAnswer): readonly string[] {
  const { chosen, passedOver, faults } = answer;
  const lines = [
    ...shorten(
      passedOver.map(({ snapshot, reason }) => `Not usable: ${snapshot}, because ${reason}`),
    ),
    ...shorten(faults.map((fault) => `Damaged: ${fault}`)),
  ];
  if (chosen !== undefined && chosen.missingNodes.length > 0)
    lines.push(`${chosen.snapshot} has no export from ${joinNames(chosen.missingNodes)}`);
  return lines;
}

/** The notes of a plan whose restore is possible. */
export function noteChoice(answer: BackupAnswer): readonly string[] {
  const { chosen, passedOver, faults } = answer;
  return [
    ...listFindings(answer),
    ...(passedOver.length > 0 ? [`The restore uses the older snapshot ${chosen?.snapshot}`] : []),
    ...(faults.length > 0 ? ['The files of the other nodes stand in for the damaged ones'] : []),
  ];
}

function shorten(lines: readonly string[]): readonly string[] {
  const hidden = lines.length - linesMax;
  return hidden > 0 ? [...lines.slice(0, linesMax), `… and ${hidden} more`] : lines;
}
