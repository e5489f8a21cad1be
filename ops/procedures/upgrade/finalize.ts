// The rules of `upgrade finalize`. Pure.
import { Failure, Refusal } from '../../cli/failure.ts';
import { listIds } from '../cluster.ts';
import { judge, type ProcedurePlan, planNothing, type Rules } from '../rules.ts';
import { findNewest, type Versions } from './state.ts';
import { describeWayBack, planFinalizing, planSnapshot, type UpgradeTask } from './tasks.ts';

/** `destination` is where a last snapshot is exported to. */
export function finalizeRules(destination: string | undefined): Rules<Versions, UpgradeTask> {
  return {
    work: (state) => ({
      why: `finalize ${findNewest(state)}`,
      nodes: listIds(state.cluster),
      replaces: ['upgrade'],
    }),
    plan: (state) => planFinalize(state, destination),
    verify: ({ version }, before) =>
      judge(version === findNewest(before) ? [] : [`the cluster's version is still ${version}`], {
        text: `Finalized at ${version}: nodes can no longer go back to an older release`,
        json: { status: 'finalized', version },
      }),
    advise: (_before, task) => ({
      state: `All nodes serve, and the upgrade ${task?.kind === 'snapshot' ? 'is not final' : 'may be final already'}`,
      ways: 'run the same command again to go on; `engram-ops upgrade status` shows the state',
    }),
  };
}

function planFinalize(
  state: Versions,
  destination: string | undefined,
): ProcedurePlan<UpgradeTask> {
  const target = findNewest(state);
  const obstacles = state.nodes.flatMap(({ id, state, version }) => {
    if (state !== 'alive') return `\`${id}\` is ${state}, expected alive.`;
    return version === target ? [] : `\`${id}\` runs \`${version}\`, expected \`${target}\`.`;
  });
  // Programs know this by the exit code that the cluster's own refusal has.
  if (obstacles.length > 0)
    throw new Failure('could-not', 'The upgrade is not complete', {
      details: obstacles,
      hint: `finish it with \`engram-ops upgrade run --to ${target}\``,
      code: 'STATE_CONFLICT',
    });
  const title = `finalize the upgrade to ${target}`;
  if (state.version === target) return planNothing(title, `${target} is final already`);
  const switched = state.nodes.find(({ host }) => host && host.release !== target);
  if (switched)
    throw new Refusal(
      `refused: ${switched.id} would start with ${switched.host?.release}, which could not run after finalizing`,
      {
        hint: `a rollback may have begun; finish it, or run \`engram-ops upgrade run --to ${target}\``,
      },
    );
  const unseen = state.hasPods ? [] : state.nodes.filter(({ host }) => host === null);
  return {
    title,
    tasks: [...(destination ? [planSnapshot(destination)] : []), planFinalizing(target)],
    notes: [
      ...unseen.map(({ id }) => `The login to ${id} fails, so its next release was not checked`),
      describeWayBack(destination),
    ],
  };
}
