// The rules of `secret rotate`, which replaces the cluster secret in three rounds of restarts. Pure.
import {
  type Cluster,
  type Damage,
  listGaps,
  refuseDrained,
  requireHealthy,
  requireStartable,
} from '../cluster.ts';
import { requireTurns, type Turn } from '../restart/round.ts';
import { judge, type Rules } from '../rules.ts';
import { type NodeSecrets, planRounds, type Round, rounds } from './rounds.ts';

export type RotationState = {
  readonly nodes: readonly NodeSecrets[];
  /** An earlier call has saved a new secret on this operator host. */
  readonly isBegun: boolean;
  /** The failed checks of `engram-ops health`. They are made only before a replacement has begun. */
  readonly problems: readonly string[];
  readonly damage: readonly Damage[];
  readonly turns: readonly Turn[];
  /** A node whose drain no restart has left behind. The others could not stop while it lasts. */
  readonly foreignDrain?: string | undefined;
};

export type RotationOutcome = {
  readonly cluster: Cluster;
  readonly nodes: readonly NodeSecrets[];
  /** The operator's file has the new secret. */
  readonly isSaved: boolean;
};

export type RotationTask = { readonly what: string } & (
  | { readonly kind: 'create-secret' | 'adopt-secret' }
  | { readonly kind: 'round'; readonly node: string; readonly round: Round }
);

const purposes: Readonly<Record<Round, string>> = {
  accept: 'so that it also accepts the new secret',
  switch: 'so that it signs with the new secret',
  finish: 'so that it refuses the old secret',
};

/** `path` is the operator's own file of the secret. */
export function rotationRules(path: string): Rules<RotationState, RotationTask, RotationOutcome> {
  return {
    work: ({ nodes }) => ({
      why: 'new cluster secret',
      nodes: nodes.map(({ node }) => node),
      keepsMarks: true,
      changesHosts: true,
    }),
    plan: ({ nodes, isBegun, problems, damage, turns, foreignDrain }) => {
      requireHealthy(problems);
      if (foreignDrain !== undefined) throw refuseDrained(foreignDrain);
      requireStartable(damage);
      const planned = planRounds(nodes);
      requireTurns(
        turns,
        planned.map(({ node }) => node),
      );
      const restarts = planned.map(
        ({ node, round }): RotationTask => ({
          kind: 'round',
          node,
          round,
          what: `Restart ${node}, ${purposes[round]}`,
        }),
      );
      const create: RotationTask = {
        kind: 'create-secret',
        what: `Create a secret in ${path}.new`,
      };
      const adopt: RotationTask = { kind: 'adopt-secret', what: `Move the new secret to ${path}` };
      const tasks = [...(isBegun ? [] : [create]), ...restarts, adopt];
      return { title: 'replace the cluster secret', tasks, notes: [] };
    },
    verify: ({ cluster, nodes, isSaved }) => {
      const { signs, accepts } = rounds.finish;
      const behind = nodes.filter(
        (one) => one.signs !== signs || one.accepts !== accepts || one.needsRestart,
      );
      const faults = [
        ...listGaps(cluster),
        ...behind.map(({ node }) => `${node} does not run with the new secret alone`),
        ...(isSaved ? [] : [`${path} does not have the new secret`]),
      ];
      return judge(faults, {
        text: `All nodes use the new secret, which is in ${path}`,
        json: { nodes: nodes.map(({ node }) => node), file: path },
      });
    },
    advise: (_before, task) => ({
      state: `The nodes still recognize each other, but may accept the old secret${task?.kind === 'round' ? `, and ${task.node} may be drained or down` : ''}`,
      ways: 'run the same command again on this operator host to go on; there is no way back',
    }),
  };
}
