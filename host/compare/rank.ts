// Joins the findings of all hosts, likeliest first, and decides what is worth trying.
import { groupBy } from '../model/change.ts';
import { isHealthy, type Survey } from '../model/snapshot.ts';
import type { Subject } from './context.ts';
import { type Finding, traceHost } from './trace.ts';

/** Why a change must stay for reasons that its host does not show, such as somebody's maintenance. */
export type Veto = (finding: Finding) => string | undefined;

export type Entry = {
  /** One for each host, sick hosts first. */
  readonly findings: readonly [Finding, ...Finding[]];
  readonly score: number;
  readonly evidence: readonly string[];
};

/** Below this, nothing but its place or time speaks for a change. */
const leastScore = 40;
/** A change that is this far behind the likeliest is not offered. */
const widestGap = 15;

export const canRevert = ({ remedy, isPutBack }: Finding): boolean =>
  'steps' in remedy && !isPutBack;

function weighHosts(
  findings: Entry['findings'],
  surveys: readonly Survey[],
): readonly [number, ...string[]] {
  const sick = surveys.filter(({ now }) => !isHealthy(now)).length;
  const hit = findings.filter(({ isSick }) => isSick).length;
  if (sick === 0) return [0];
  if (hit === findings.length)
    return hit === sick ? [10, 'on exactly the sick hosts'] : [5, 'only on sick hosts'];
  // A host can cut others off and stay healthy itself.
  if (/^(?:routes|neighbours|interfaces|shaping|firewall|\/etc\/hosts)$/.test(findings[0].object))
    return [0];
  return hit === 0 ? [-15, 'only on healthy hosts'] : [-3, 'on healthy hosts too'];
}

export function rankChanges(
  subject: Subject,
  surveys: readonly Survey[],
  veto?: Veto,
): readonly Entry[] {
  const all = surveys
    .flatMap((survey) => [...groupBy(traceHost(subject, survey, surveys), ({ id }) => id).values()])
    .map(([finding]) => {
      const reason = veto?.(finding);
      return reason === undefined ? finding : { ...finding, remedy: { reason } };
    })
    .sort((left, right) => Number(right.isSick) - Number(left.isSick) || right.score - left.score);
  return [...groupBy(all, ({ id }) => id).values()]
    .map((findings): Entry => {
      const [points, ...evidence] = weighHosts(findings, surveys);
      return {
        findings,
        score: findings[0].score + points,
        evidence: [...findings[0].evidence, ...evidence],
      };
    })
    .sort(
      (left, right) =>
        right.score - left.score || (right.findings[0].at ?? 0) - (left.findings[0].at ?? 0),
    );
}

export function chooseNext(entries: readonly Entry[]): {
  readonly worthTrying: readonly Entry[];
  readonly askAbout: Entry | undefined;
} {
  const tied = entries.filter(
    ({ score, findings }) => Math.min(score, findings[0].score) >= leastScore,
  );
  const worthTrying = tied
    .filter(
      ({ score, findings }) => score >= (tied[0]?.score ?? 0) - widestGap && canRevert(findings[0]),
    )
    .slice(0, 3);
  return { worthTrying, askAbout: worthTrying.length === 0 ? tied[0] : undefined };
}
