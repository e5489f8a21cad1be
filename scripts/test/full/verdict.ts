// What a series of attempts at one test file or scenario amounts to.
import type { Attempt } from './results.ts';

export interface Verdict {
  readonly kind: 'not run' | 'left out' | 'passed' | 'flaky' | 'failed' | 'lost write';
  /** The failed attempts that count: those since the checkout last changed. */
  readonly evidence: readonly Attempt[];
}

/** Tests whose subject is that data survives. They say that it did not in too many ways to list. */
const ofDurability = /^test\/(?:ops\/proof|cluster\/(?:node|replication|wal|cli\/restore))\//;
/** As `history verify` says it in text and JSON, as its callers do, and in the name of a test. */
const lostWrite =
  /Not found:|\blost"?: ?[1-9]|\b[1-9]\d* lost\b|acknowledged write is lost|cost no write/;

/** As a test of a scenario begins its failure, if the audit or a step below Always did not pass. */
export const failedGuard = 'A check for harm did not pass';

export function judgeAttempts(attempts: readonly Attempt[]): Verdict {
  const last = attempts.at(-1);
  if (last === undefined) return { kind: 'not run', evidence: [] };
  const evidence = attempts.filter(({ tree, failed }) => tree === last.tree && failed > 0);
  const texts = evidence.flatMap(({ failures }) => failures);
  if (texts.some((text) => ofDurability.test(text) || lostWrite.test(text)))
    return { kind: 'lost write', evidence };
  if (texts.some((text) => text.includes(failedGuard))) return { kind: 'failed', evidence };
  if (last.failed > 0 || (last.passed === 0 && evidence.length > 0))
    return { kind: 'failed', evidence };
  if (evidence.length > 0) return { kind: 'flaky', evidence };
  return { kind: last.leftOut.length > 0 ? 'left out' : 'passed', evidence };
}
