// The order in which both doctors look for findings: on each host, between the hosts, and then in a host's silence.
// Each step leaves out what the ones before have explained. The functions are pure.
import type { HostMeaning } from './codes.ts';
import { type Finding, listCriticalHosts } from './finding.ts';
import { foldCrashes } from './last-error.ts';
import type { HostView } from './view.ts';

export type FindingRules<View, Code extends string> = {
  readonly meanings: Readonly<Record<Code, HostMeaning>>;
  /** `deaf` are the hosts whose own findings explain why packets to them are lost. */
  readonly checkTraffic: (deaf: ReadonlySet<string>) => readonly Finding<Code>[];
  /** It is asked about each host that has no critical finding among the `causes`. */
  readonly reportSilence: (
    host: View,
    causes: readonly Finding<Code>[],
  ) => readonly Finding<Code>[];
};

/** `local` are the findings that do not depend on traffic. Of several that explain a crash, the first gets its error. */
export function diagnoseHosts<View extends HostView, Code extends string>(
  hosts: readonly View[],
  local: readonly Finding<Code>[],
  { meanings, checkTraffic, reportSilence }: FindingRules<View, Code>,
): readonly Finding<Code>[] {
  const deaf = listCriticalHosts(local.filter(({ code }) => meanings[code].explainsLostPackets));
  const causes = foldCrashes([...local, ...checkTraffic(deaf)], hosts, meanings);
  const explained = listCriticalHosts(causes);
  const open = hosts.filter(({ id }) => !explained.has(id));
  return [...causes, ...open.flatMap((host) => reportSilence(host, causes))];
}
