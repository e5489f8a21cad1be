// Restarts a node if the cluster can spare it: `node restart`, and a step of several procedures.

import { parseDuration } from '../../cli/duration.ts';
import { Failure } from '../../cli/failure.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { type DuringOption, readMarks, refuseMarked } from '../../client/maintenance/store.ts';
import { connect } from '../../connect/connect.ts';
import { runProcedure } from '../frame.ts';
import type { Rules } from '../rules.ts';
import { note, openTerminal } from '../terminal.ts';
import { RestartAccess } from './access.ts';
import type { Observation } from './observe.ts';
import {
  planRestart,
  type RestartOutcome,
  type RestartReport,
  type RestartRequest,
  type RestartTask,
  restartRules,
} from './rules.ts';

type Options = ConnectOptions &
  DuringOption & {
    readonly reboot?: boolean;
    readonly dryRun?: boolean;
    readonly wait: boolean;
    readonly within?: string;
    readonly acceptLoss?: boolean;
  };

/** In a round of restarts, the node before this one may fall behind once more while its caches are cold. */
const turnMs = 60_000;

export async function restartNode(name: string, options: Options): Promise<void> {
  const { connection, request, access } = await prepare(name, options, true);
  const rules: Rules<Observation, RestartTask, RestartOutcome> = restartRules(request);
  let later: readonly string[] | undefined;
  // The frame prints the notes of the plan. Those that have come up since follow the result, or precede the error.
  const verify: typeof rules.verify = (outcome, before, plan) => {
    const verdict = rules.verify(outcome, before, plan);
    if (verdict.answer === 'yes')
      later = (verdict.result.json as RestartReport).notes.slice(plan.notes.length);
    return verdict;
  };
  try {
    await runProcedure({ rules: { ...rules, verify }, access }, openTerminal(connection), options);
  } finally {
    for (const line of later ?? access.notes) note(line);
  }
}

/**
 * For a procedure that holds the lock itself. It prints nothing, and starts no other node. `reason` says why the
 * cluster can spare the node.
 */
export async function restartSilently(
  name: string,
  options: Options,
): Promise<Pick<RestartReport, 'node' | 'reason' | 'notes'>> {
  const { connection, request, access } = await prepare(name, options, false);
  refuseMarked(await readMarks(connection, [request.node]), request.during);
  const state = await access.observe();
  const plan = planRestart(request, state);
  if (request.dryRun) return plan.summary?.json as RestartReport;
  for (const task of plan.tasks) await access.act(task, { state });
  const verdict = restartRules(request).verify(await access.measure(state), state, plan);
  if (verdict.answer === 'yes') return verdict.result.json as RestartReport;
  throw new Failure('check-failed', `${request.node} did not come back`, {
    details: verdict.answer === 'no' ? verdict.seen : [verdict.reason],
    hint: '`engram-ops doctor --first` looks for the cause',
  });
}

async function prepare(name: string, options: Options, startsNewer: boolean) {
  const { reboot = false, dryRun = false, acceptLoss: acceptsLoss = false, wait, during } = options;
  const connection = await connect(options);
  const isSlow = reboot || connection.statefulSet !== undefined;
  const withinMs = parseDuration(options.within ?? (isSlow ? '15m' : '2m'), '--within');
  const node = connection.requireNode(name);
  if (connection.statefulSet && reboot)
    throw new Failure('usage', `${node} is a pod, which has no host of its own to reboot`, {
      hint: 'leave out --reboot',
    });
  const request: RestartRequest = { node, reboot, wait, dryRun, during, acceptsLoss, startsNewer };
  const patienceMs = startsNewer || dryRun ? 0 : Math.min(withinMs, turnMs);
  const subject = { node, connection, environment: connection.environment, during, patienceMs };
  return { connection, request, access: new RestartAccess(subject, request, withinMs) };
}
