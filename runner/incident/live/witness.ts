// Names the person behind a live run, and the pages as they have read them.
import { createHash } from 'node:crypto';
import { hostname, userInfo } from 'node:os';
import type { Plan } from '../../model/plan.ts';
import { readProcess } from '../../shell/process-table.ts';
import type { Io } from '../../system/io.ts';
import type { Witness } from '../log/entries.ts';

/** Under sudo and in CI, the account is not the person. */
const personVariables = [
  'GITHUB_TRIGGERING_ACTOR',
  'GITLAB_USER_LOGIN',
  'SUDO_USER',
  'USER',
  'LOGNAME',
];

export function findPerson({ env }: Io): string {
  const named = personVariables.map((name) => env[name]).find(Boolean);
  if (named !== undefined) return named;
  try {
    return userInfo().username;
  } catch {
    // A container may run under a number that has no account.
    return `uid ${process.getuid?.()}`;
  }
}

export function describeProcess(io: Io) {
  const processStartedAt = readProcess(process.pid)?.startedAt ?? '';
  return { who: findPerson(io), host: hostname(), pid: process.pid, processStartedAt };
}

export function witnessOf(plan: Plan, io: Io): Witness {
  const { runbook, route } = plan;
  const others = Object.entries(route?.pages ?? {}).filter(([file]) => file !== runbook.file);
  const linked = Object.fromEntries(others.map(([file, { sha256 }]) => [file, sha256]));
  return {
    ...describeProcess(io),
    targetDigest: targetDigest(plan),
    sha256: runbook.sha256,
    ...(others.length > 0 && { linked }),
  };
}

/** Changes if the name of the target stands for another place. Secrets may be renewed, so they do not count. */
export function targetDigest({ target, secrets }: Plan): string {
  const env = Object.entries(target?.env ?? {}).filter(([name]) => !secrets.includes(name));
  const text = JSON.stringify([target?.prefix ?? [], env.toSorted()]);
  return createHash('sha256').update(text).digest('hex').slice(0, 4);
}
