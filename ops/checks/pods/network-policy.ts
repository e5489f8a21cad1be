// Whether NetworkPolicies let the nodes talk to each other. Pure functions.
import type { LabelSelector, NetworkPolicy } from '../../client/kubernetes/objects.ts';
import { ports } from '../../client/ports.ts';

type Labels = Readonly<Record<string, string>>;
type Rule = NetworkPolicy['spec']['ingress'][number];

const needed = [
  { protocol: 'TCP', name: 'http', number: ports.http },
  { protocol: 'UDP', name: 'swim', number: ports.swim },
] as const;

export type ClosedPort = {
  readonly direction: 'ingress' | 'egress';
  /** The names of the policies that apply, none of which opens it. */
  readonly policies: readonly string[];
  readonly text: string;
};

/** Between pods with these labels. A peer that is given by namespace or address counts as a match. */
export function closedPorts(
  policies: readonly NetworkPolicy[],
  labels: Labels,
): readonly ClosedPort[] {
  return (['ingress', 'egress'] as const).flatMap((direction) => {
    const applying = policies.filter(
      ({ spec }) =>
        spec.policyTypes.some((type) => type.toLowerCase() === direction) &&
        selects(spec.podSelector, labels),
    );
    if (applying.length === 0) return [];
    const rules = applying
      .flatMap(({ spec }) => spec[direction])
      .filter((rule) => admits(rule, labels));
    const names = applying.map(({ metadata }) => metadata.name);
    return needed
      .filter((port) => !rules.some((rule) => opens(rule, port)))
      .map(({ protocol, number }) => ({
        direction,
        policies: names,
        text: `No ${direction} rule of ${names.join(', ')} allows ${protocol} ${number} between the nodes`,
      }));
  });
}

function admits({ from, to }: Rule, labels: Labels): boolean {
  const peers = [...from, ...to];
  return (
    peers.length === 0 ||
    peers.some(({ podSelector }) => !podSelector || selects(podSelector, labels))
  );
}

function opens(rule: Rule, wanted: (typeof needed)[number]): boolean {
  if (rule.ports.length === 0) return true;
  return rule.ports.some(({ protocol, port = wanted.name, endPort }) => {
    if (protocol !== wanted.protocol) return false;
    if (typeof port === 'string') return port === wanted.name;
    return port <= wanted.number && wanted.number <= (endPort ?? port);
  });
}

export function selects({ matchLabels, matchExpressions }: LabelSelector, labels: Labels): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values }) => {
      const value = labels[key];
      const holds = value !== undefined && (!operator.endsWith('In') || values.includes(value));
      return operator.includes('Not') ? !holds : holds;
    })
  );
}
