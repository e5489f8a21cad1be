// Changes around the pods: network policies, hosts, and what warnings tell of. Pure functions.
import { closedPorts, selects } from '../network-policy.ts';
import { hideAssignments } from './diff.ts';
import { type Facts, isRecent, listFailing, listNames, type PodChange } from './facts.ts';
import { findLastWrite } from './objects.ts';

/** They only say that a pod fails, or repeat its status. */
const effects =
  /^(BackOff|Unhealthy|ProbeWarning|Failed|FailedScheduling|NodeNotReady|Recreating\w+)$/;

export function findPolicyChanges({ policies, members, now }: Facts): readonly PodChange[] {
  return policies.flatMap(({ metadata, spec }): readonly PodChange[] => {
    const selected = members.filter(({ uid, labels }) => uid && selects(spec.podSelector, labels));
    const closed = selected
      .flatMap(({ labels }) => closedPorts(policies, labels))
      .filter((port) => port.policies.includes(metadata.name))
      .map(({ text }) => text);
    const write = findLastWrite(metadata, [['spec']]);
    const at = write.at ?? metadata.creationTimestamp;
    if (selected.length === 0 || !(closed.length > 0 || isRecent(at, now))) return [];
    const what = [
      at === metadata.creationTimestamp ? 'created' : 'changed',
      ...new Set(closed),
    ].join('. ');
    const tie = closed.length > 0 && isRecent(at, now) ? 'fits' : 'coincides';
    return [
      {
        object: `networkpolicy:${metadata.name}`,
        pods: listNames(selected),
        what,
        at,
        who: write.who,
        diff: [],
        tie,
      },
    ];
  });
}

/** From the status of pods, because a role within a namespace cannot read hosts. */
export function findHostChanges({ members }: Facts): readonly PodChange[] {
  const unknown = { at: null, who: null, diff: [], tie: 'fits' } as const;
  const waiting = members.filter(
    ({ state, why }) => state === 'unscheduled' && /were unschedulable|io\/unschedulable/.test(why),
  );
  const what = 'the scheduler found a cordoned host; `kubectl get nodes` names it';
  return [
    ...members
      .filter(({ state }) => state === 'host-lost')
      .map(({ name, host, why }) => ({
        ...unknown,
        object: `node:${host}`,
        pods: [name],
        what: why,
      })),
    ...(waiting.length > 0
      ? [{ ...unknown, object: 'nodes', pods: listNames(waiting), what }]
      : []),
  ];
}

/** `explained`: pods whose warnings are effects of a change that is listed. */
export function findWarnings(
  { events, members, set }: Facts,
  explained: readonly string[],
): readonly PodChange[] {
  const failing = listFailing(members).filter(({ name }) => !explained.includes(name));
  const newest = new Map<string, PodChange>();
  const sorted = events.toSorted((a, b) =>
    (a.lastTimestamp ?? '').localeCompare(b.lastTimestamp ?? ''),
  );
  for (const {
    involvedObject: { name, uid },
    reason,
    message,
    lastTimestamp: at = null,
  } of sorted) {
    const concerned = {
      // An evicted pod is replaced at once, and so has another uid.
      pod:
        reason === 'Evicted'
          ? members.filter((one) => one.name === name)
          : failing.filter((one) => one.uid === uid),
      persistentvolumeclaim: failing.filter((one) => name === `data-${one.name}`),
      statefulset: failing.filter(({ state }) => state === 'absent' && name === set.metadata.name),
    };
    const [kind, pods] = Object.entries(concerned).find(([, some]) => some.length > 0) ?? [];
    if (pods === undefined || effects.test(reason) || message.includes('failed to sync')) continue;
    const what = `${reason}: ${hideAssignments(message)}`;
    newest.set(name + reason, {
      object: `${kind}:${name}`,
      pods: listNames(pods),
      what,
      at,
      who: null,
      diff: [],
      tie: 'coincides',
    });
  }
  return [...newest.values()];
}
