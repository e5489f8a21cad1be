// The plan of a procedure that restarts nodes in turn refuses what each of those restarts would. The functions are pure.
import type { Group } from '../../checks/restart/majority.ts';
import { planRestart, type RestartRequest, type RestartState } from './rules.ts';

/** What the restart of a running node will find, and what no earlier turn changes. */
export type Turn = Pick<RestartState, 'enabled' | 'configErrors'> & {
  readonly node: string;
  readonly groups: readonly Pick<Group, 'name' | 'holders'>[];
};

/** Each turn begins when all nodes are back and have caught up, so it is planned for such a cluster. */
export function requireTurns(turns: readonly Turn[], restarted: readonly string[]): void {
  for (const { node, groups, ...host } of turns) {
    if (!restarted.includes(node)) continue;
    const request: RestartRequest = {
      node,
      reboot: false,
      wait: true,
      dryRun: true,
      during: undefined,
      acceptsLoss: false,
      startsNewer: false,
    };
    const whole = groups.map((group) => ({ ...group, unreachable: [], lagging: [] }));
    const isAlone = groups.every(({ holders }) => holders.every((id) => id === node));
    planRestart(request, {
      ...host,
      participation: isAlone
        ? { kind: 'alone' }
        : { kind: 'serving', groups: whole, unreliable: new Map(), isDrained: false },
      halfRestore: null,
      disk: null,
      survey: null,
      restartedAt: null,
      hasOwnDrain: false,
    });
  }
}
