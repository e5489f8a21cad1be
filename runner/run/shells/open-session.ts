// Opens the shell of a phase: local, behind the fixture's prefix, or on a named target.

import { findShellVariable, type Plan, type PlannedPhase } from '../../model/plan.ts';
import { RemoteSession } from '../../shell/remote-session.ts';
import type { Session } from '../../shell/session.ts';
import { ShellSession } from '../../shell/shell-session.ts';
import { splitShellWords } from '../../shell/shell-words.ts';

export interface ShellPlace {
  /** Command prefix that enters it. Empty: the local shell. */
  readonly prefix: readonly string[];
  /** Environment variables that are set again behind the prefix. */
  readonly env: Readonly<Record<string, string>>;
  /** The target is known to share neither files nor extra file descriptors with the runner. */
  readonly isRemote: boolean;
  /** What the steps start outlives the shell. */
  readonly isLive: boolean;
}

/** A string is the reason why the phase has no shell. */
export function placeOf(
  plan: Plan,
  phase: PlannedPhase,
  captured: Readonly<Record<string, string>>,
): ShellPlace | string {
  if (plan.target !== undefined) {
    const { prefix, env } = plan.target;
    return { prefix, env, isRemote: prefix.length > 0, isLive: true };
  }
  const local = { prefix: [], env: {}, isRemote: false, isLive: plan.isLive === true };
  const name = findShellVariable(plan.fixture?.fixture ?? {}, phase.kind);
  if (name === undefined) return local;
  const line = captured[name];
  if (line === undefined) {
    return `\`${name}\` has no value: Setup of the fixture must capture the command prefix of the target's shell in this variable`;
  }
  const split = splitShellWords(line);
  return split.kind === 'words'
    ? { ...local, prefix: split.words }
    : `${split.reason} in \`${name}\``;
}

export interface SessionOptions {
  /** The whole environment of the process. */
  readonly env: Readonly<Record<string, string>>;
  readonly runId: string;
  /** The run's temporary folder. */
  readonly folder: string;
  /** Working directory of the local shell. Default: that of the runner. */
  readonly cwd?: string | undefined;
  /** Number of this shell within the run, from 1. */
  readonly number: number;
  readonly signal: AbortSignal | undefined;
}

/** Starts the process immediately; `start` resolves when the shell is ready. */
export async function openSession(
  { prefix, env, isRemote, isLive }: ShellPlace,
  { folder, number, ...options }: SessionOptions,
): Promise<Session> {
  // Only the agent of a remote session tells lasting processes from others, so a live shell has one on this host too.
  if (!isRemote && !isLive) {
    const local = { ...options, folder: `${folder}/shell-${number}`, prefix };
    const session = new ShellSession(local);
    if (prefix.length === 0 || !(await session.isElsewhere())) return session;
    await session.close();
  }
  const session = new RemoteSession({ ...options, prefix, isLive });
  // A prefix such as `ssh host` does not pass on environment variables.
  if (prefix.length > 0) session.export(env);
  return session;
}
