// The last step of both doctors: gathers the evidence of the hosts, and tests the findings against it. The functions are pure.
import type { Subject } from '../compare/context.ts';
import type { Finding } from '../findings/finding.ts';
import type { Host } from '../model/host.ts';
import { type Evidence, gatherEvidence } from './evidence.ts';
import type { Sign } from './lead.ts';
import { checkPreconditions, type FixPrecondition } from './preconditions.ts';
import { reportRelapse } from './relapse.ts';

export type EvidenceRules<Code extends string> = Subject & {
  /** What speaks against a service that runs. A doctor that measures its service has none. */
  readonly signs?: readonly Sign[];
  /** Adds what only this kind of service knows. */
  readonly extend?: (evidence: Evidence) => Evidence;
  readonly findPrecondition: (finding: Finding<Code>) => FixPrecondition | undefined;
};

export type Weighed<Code extends string> = {
  readonly findings: readonly Finding<Code | 'cause-unknown'>[];
  readonly evidence: Evidence;
  /** A finding for each host on which the service runs now, and is due to be ended again. */
  readonly relapses: readonly Finding[];
};

export function weighFindings<Code extends string>(
  findings: readonly Finding<Code>[],
  hosts: readonly Host[],
  { signs, extend, findPrecondition, ...subject }: EvidenceRules<Code>,
): Weighed<Code> {
  const gathered = gatherEvidence(subject, hosts, signs);
  const evidence = extend?.(gathered) ?? gathered;
  return {
    ...checkPreconditions(findings, evidence, findPrecondition),
    relapses: evidence.relapses.map((relapse) => reportRelapse(relapse, subject.unit)),
  };
}
