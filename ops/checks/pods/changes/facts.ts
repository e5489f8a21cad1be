// What is known about a StatefulSet, and what a change to it looks like.

import type { KubernetesEvent } from '../../../client/kubernetes/objects.ts';
import type { PodStatus } from '../read-pod.ts';
import type { ConfigMap, Definition, Policy, Revision } from './objects.ts';

export type Member = PodStatus & {
  readonly name: string;
  readonly uid: string | undefined;
  readonly labels: Readonly<Record<string, string>>;
  /** For an absent pod, the one that it would get. */
  readonly revision: string;
  readonly health: 'ready' | 'starting' | 'failing';
  readonly lastError: string;
};

/** A ConfigMap or Secret that the template uses. */
export type Source = {
  readonly kind: 'configmap' | 'secret';
  readonly name: string;
  readonly folder: string | undefined;
};

export type SourceFacts = Source & {
  readonly object?: ConfigMap | undefined;
  /** When the kubelet last wrote it into the longest-running pod. */
  readonly mountedAt?: string | undefined;
  /** The files of that pod, which lag behind by about a minute. */
  readonly mounted?: Readonly<Record<string, string>> | undefined;
};

export type Facts = {
  readonly now: number;
  readonly set: Definition;
  readonly members: readonly Member[];
  readonly revisions: readonly Revision[];
  readonly sources: readonly SourceFacts[];
  readonly policies: readonly Policy[];
  readonly events: readonly KubernetesEvent[];
  readonly claims: readonly string[];
  readonly unchecked: readonly string[];
};

/** How closely a change is tied to the failure, the closest first. */
export const ties = ['explains', 'fits', 'coincides', 'none'] as const;

export type PodChange = {
  /** In the audit's notation. */
  readonly object: string;
  readonly pods: readonly string[];
  readonly what: string;
  readonly at: string | null;
  readonly who: string | null;
  readonly diff: readonly string[];
  readonly tie: (typeof ties)[number];
  /** The revision of the template that it is compared with. */
  readonly earlierRevision?: number;
  /** A failing pod whose template is newer than that of every ready one. */
  readonly goBackFrom?: string | undefined;
};

export function isRecent(at: string | null | undefined, now: number): boolean {
  return now - Date.parse(at ?? '') < 24 * 3_600_000;
}

export function listFailing(members: readonly Member[]): readonly Member[] {
  return members.filter(({ health }) => health === 'failing');
}

export function listNames(members: readonly Member[]): readonly string[] {
  return members.map(({ name }) => name);
}
