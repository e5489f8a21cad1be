// Whether a recent backup of the cluster can be restored, and whether a restore went to the wanted moment. Pure.

import * as shlex from 'shlex';
import type { CheckResult } from '../../cli/check-list.ts';
import { describeReach, listFindings } from './choice.ts';
import { type BackupAnswer, formatMoment, type NodeData } from './state.ts';

export type BackupVerdict = { readonly passed: boolean; readonly lines: readonly string[] };

export function judgeBackup(
  answer: BackupAnswer,
  {
    source,
    nowMs,
    limitMs,
  }: { readonly source: string; readonly nowMs: number; readonly limitMs: number },
): BackupVerdict {
  const { chosen } = answer;
  // Only the backup that counts is named, so that no reader or script takes the id of another one.
  const unusable = `${answer.passedOver.length} newer snapshots cannot be restored; \`engram backup check\` on a node says why`;
  const findings = [
    ...(answer.passedOver.length > 0 && chosen !== undefined ? [unusable] : []),
    ...listFindings(chosen === undefined ? answer : { ...answer, passedOver: [] }),
  ];
  const fail = (...lines: readonly string[]): BackupVerdict => ({
    passed: false,
    lines: [...findings, ...lines, 'A backup is overdue'],
  });
  if (chosen === undefined) return fail(`${source} has no whole backup of this cluster`);
  const reach = describeReach(chosen);
  if (!chosen.isPresent)
    return fail(
      reach,
      'The cluster has no backup since its last restore, so no later write can be restored',
    );
  const ageMs = nowMs - chosen.cutMs;
  const newest = `The newest whole backup is ${chosen.snapshot}, ${Math.floor(ageMs / 3_600_000)} h old`;
  if (chosen.areLogsBroken)
    return fail(
      newest,
      reach,
      `Its later logs are missing or damaged. Run \`engram-ops backup archive --destination ${shlex.quote(source)}\`, or take a new backup`,
    );
  if (ageMs >= limitMs) return fail(newest, reach);
  return { passed: true, lines: [...findings, newest, reach, 'The backup is recent enough'] };
}

/** The time of a snapshot has milliseconds, which an operator may leave out. Any other difference is another restore. */
export function judgeMoment(targetMs: number, nodes: readonly NodeData[]): CheckResult {
  const name = 'The restore was to the target time';
  const moments = new Set(nodes.flatMap(({ restores }) => restores[0]?.momentMs ?? []));
  if (moments.size === 0)
    return { name, state: 'warn', detail: 'not compared: no record of a restore could be read' };
  const others = [...moments].filter((ms) => ms !== targetMs && ms - (ms % 1_000) !== targetMs);
  if (others.length === 0) return { name, state: 'ok', detail: formatMoment(targetMs) };
  return { name, state: 'fail', detail: `it was to ${others.map(formatMoment).join(' and to ')}` };
}
