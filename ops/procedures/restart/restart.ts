// Restarts a node if the cluster can spare it: `node restart`, and a step of several procedures.

import { type Permission, requirePermission, type Subject } from '../../checks/restart/assess.ts';
import {
  explainAbsence,
  hasRestartedByItself,
  readService,
  restartService,
  type Service,
} from '../../checks/restart/service.ts';
import { findAlive, lookAtCluster, type ViewRound } from '../../checks/restart/views.ts';
import { parseDuration } from '../../cli/duration.ts';
import { describeReason, Failure, Refusal } from '../../cli/failure.ts';
import { print, printJson } from '../../cli/output.ts';
import type { ConnectOptions } from '../../client/connection.ts';
import { listConfigErrors, selectTextErrors } from '../../client/edit/config.ts';
import { configPath, readHostFile } from '../../client/host-file.ts';
import { adviseOnRestore, findHalfRestore } from '../../client/maintenance/half-restore.ts';
import { type DuringOption, readMarks, refuseMarked } from '../../client/maintenance/store.ts';
import { connect } from '../../connect/connect.ts';
import { awaitComeback } from './comeback.ts';
import { type OwnDrain, openDrain } from './drain.ts';
import { awaitPod, replacePod } from './pod.ts';

type Options = ConnectOptions &
  DuringOption & {
    readonly reboot?: boolean;
    readonly dryRun?: boolean;
    readonly wait: boolean;
    readonly within?: string;
  };
/** `servesAt`: the URL of a node that has restarted already. */
type Plan = Permission & { readonly look: ViewRound; readonly servesAt?: string };
type Restart = Subject & { readonly options: Options; readonly notes: string[] };

/** With `--no-wait`, for the sake of a drain that an earlier call has left. */
const briefMs = 20_000;

export async function restartNode(name: string, options: Options): Promise<void> {
  const { reboot = false, dryRun = false } = options;
  const { node, reason, notes } = await restartSilently(name, options);
  if (options.json) printJson({ node, restarted: !dryRun, reboot, reason, notes });
  else print(dryRun ? `${node} can be restarted: ${reason}` : `${node} restarted`);
  for (const note of new Set(notes)) process.stderr.write(`note: ${note}\n`);
}

/** Prints nothing. `reason` says why the cluster can spare the node. */
export async function restartSilently(
  name: string,
  options: Options,
): Promise<{ readonly node: string; readonly reason: string; readonly notes: readonly string[] }> {
  const { reboot = false, dryRun = false, during } = options;
  const connection = await connect(options);
  const isSlow = reboot || connection.statefulSet !== undefined;
  const withinMs = parseDuration(options.within ?? (isSlow ? '15m' : '2m'), '--within');
  const node = connection.requireNode(name);
  if (connection.statefulSet && reboot)
    throw new Failure('usage', `${node} is a pod, which has no host of its own to reboot`, {
      hint: 'leave out --reboot',
    });
  const restart: Restart = {
    node,
    connection,
    environment: connection.environment,
    during,
    options,
    notes: [],
  };
  const [service, marks] = await Promise.all([
    connection.statefulSet ? undefined : readService(restart),
    readMarks(connection, [node]),
  ]);
  refuseMarked(marks, during);
  if (service) await requireStartable(restart, service);
  const plan = await requirePermission(restart).catch((error: unknown) =>
    acceptAutomaticRestart(restart, error),
  );
  if (service && options.wait && plan.look.views.some((view) => view.node === node))
    await requireValidConfig(restart);
  const oldBoot = reboot && service ? service.bootId : null;
  if (!dryRun) await runRestart(restart, plan, withinMs, oldBoot);
  return { node, reason: plan.reason, notes: restart.notes };
}

async function requireStartable(restart: Restart, { enabled, isDown }: Service): Promise<void> {
  const { node, connection, during, options } = restart;
  if (enabled.startsWith('masked') || (options.reboot && enabled === 'disabled'))
    throw new Refusal(`refused: the service of ${node} is ${enabled}, so it would not come back`, {
      hint: 'find out who did that, and why, before you change it',
    });
  const restore =
    isDown && during === undefined ? await findHalfRestore(connection, [node]) : undefined;
  if (restore !== undefined) throw new Refusal(`refused: ${restore}`, { hint: adviseOnRestore });
}

/** A crashing node may come back between its fix and this command, and be needed for a majority at once. */
async function acceptAutomaticRestart(restart: Restart, refusal: unknown): Promise<Plan> {
  const { node, connection, options, notes } = restart;
  if (!(refusal instanceof Refusal) || options.reboot || options.dryRun) throw refusal;
  if (connection.statefulSet) throw refusal;
  const look = await lookAtCluster(await connection.targets('named'));
  const own = look.views.find((view) => view.node === node);
  const startedAt = own && findAlive(own, node)?.started_at;
  if (!startedAt || !(await hasRestartedByItself(restart, startedAt)))
    throw new Refusal(refusal.message as `refused: ${string}`, {
      details: [
        ...refusal.details,
        `${node} keeps running. Any change to its files, or undo of a fix, takes effect at its next start`,
      ],
      hint: refusal.hint,
    });
  notes.push(
    `systemd restarted ${node} at ${startedAt}, after the last edit of its settings; the cluster needs it, so it was not stopped again`,
  );
  return { reason: 'systemd has restarted it already', look, servesAt: own.url };
}

/** Other errors do not count, because the unit's variables may name other files. */
async function requireValidConfig(subject: Restart): Promise<void> {
  const { bytes } = await readHostFile(subject, configPath);
  // A disk that is full or read-only prevents the check, and must not prevent the restart.
  const errors = await listConfigErrors(subject, String(bytes ?? '')).catch((error: unknown) => {
    subject.notes.push(describeReason(error));
    return [];
  });
  const details = selectTextErrors(errors);
  if (details.length === 0) return;
  throw new Refusal(
    `refused: ${subject.node} is running, and would not start with its configuration`,
    { details, hint: 'fix it with `engram-ops node config`' },
  );
}

/** Returns whether the program has started. If the restart is not ordered, the drain ends again. */
async function drainAndRestart(
  restart: Restart,
  { witness }: Plan,
  drain: OwnDrain,
): Promise<boolean> {
  const { node, connection, options, notes } = restart;
  try {
    if (witness && findAlive(witness, node)?.draining && !drain.isOpen())
      notes.push(`${node} was drained before, and stays drained`);
    if (witness && options.wait) {
      // A sick node may be unable to drain, and the others elect new primaries without it.
      await drain.begin(witness.url).catch((error: unknown) => {
        if (error instanceof Failure && error.code === 'FORBIDDEN') throw error;
        notes.push(`${node} could not be drained first: ${describeReason(error)}`);
      });
      // Meanwhile another node may have failed, or a colleague may have begun to restart one.
      await requirePermission(restart);
    }
    if (!connection.statefulSet) return await restartService(restart, options.reboot === true);
    await replacePod(connection.statefulSet, node);
    return true;
  } catch (error) {
    if (witness) await drain.end(witness.url).catch(describeReason);
    throw error;
  }
}

async function runRestart(
  restart: Restart,
  plan: Plan,
  withinMs: number,
  oldBoot: string | null,
): Promise<void> {
  const { node, connection, options, notes } = restart;
  const drain = await openDrain(restart, notes);
  if (plan.servesAt) return await drain.end(plan.servesAt);
  const hasStarted = await drainAndRestart(restart, plan, drain);
  const finish = async (timeoutMs: number): Promise<void> => {
    if (!hasStarted) throw await explainAbsence(restart, 'its service did not start');
    const { url, lacks } = connection.statefulSet
      ? await awaitPod(connection.statefulSet, node, plan.look, timeoutMs)
      : await awaitComeback(restart, plan.look, timeoutMs, oldBoot);
    if (lacks !== undefined) notes.push(`${node}: ${lacks}`);
    if (url !== undefined) await drain.end(url);
  };
  if (options.wait) await finish(withinMs);
  else if (drain.isOpen() || !hasStarted)
    await finish(briefMs).catch((error: unknown) => notes.push(describeReason(error)));
  if (drain.isOpen())
    notes.push(
      `${node} is still drained; the next \`engram-ops node restart ${node}\` ends that drain`,
    );
}
