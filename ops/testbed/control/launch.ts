// Claims a name for a cluster, and has the lab start its supervisor.
import {
  findInotifyShortage,
  identifyProcess,
  launchLab,
  type ProcessIdentity,
} from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { mainProgram } from '../../location.ts';
import { asFailure, unwrap } from '../state/lab-failure.ts';
import { type ClusterRecord, clusters, type SelectedCluster } from '../state/record.ts';
import type { ClusterSpec } from '../state/spec.ts';
import type { Ready } from '../supervisor/control-contract.ts';

const namePattern = /^[a-z][a-z0-9-]{0,29}$/;
const baseName = 'engram';
const mostClusters = 200;

/**
 * Resolves when the cluster is up. On failure, removes everything before it rejects. Without a name, uses the first free
 * one of `engram`, `engram-2`, …
 */
export async function launchCluster(
  home: string,
  wish: string | undefined,
  spec: ClusterSpec,
  interrupted: Promise<never>,
): Promise<{ readonly folder: string; readonly ready: Ready }> {
  const owner = spec.owner === undefined ? undefined : identifyOwner(spec.owner);
  const shortage = spec.base && (await findInotifyShortage(spec.record.hosts.length + 1));
  if (shortage) process.stderr.write(`engram-ops: ${shortage}\n`);
  const { folder, record } = claimName(home, wish, spec.record);
  const outcome = await launchLab<ClusterRecord, ClusterSpec, Ready>(clusters, folder, {
    spec: { ...spec, record },
    program: [process.execPath, mainProgram],
    owner,
    // The operator's sudo may restart Prometheus, which writes there.
    writable: spec.monitoring?.samples,
    // The runner ends all processes with this variable after a runbook, and these machines are to serve the next one.
    env: owner === undefined ? process.env : { ...process.env, RB_SESSION: undefined },
    interrupted,
  }).catch((error: unknown) => Promise.reject(asFailure(error)));
  return { folder, ready: unwrap(outcome) };
}

/** Before `launchCluster`, which makes a folder of the name. */
export function checkClusterName(wish: string | undefined): void {
  if (wish === undefined || namePattern.test(wish)) return;
  throw new Failure(
    'usage',
    `Unexpected name \`${wish}\`, expected lower-case letters, digits and hyphens`,
    { hint: 'begin with a letter, and use at most 30 characters' },
  );
}

function claimName(home: string, wish: string | undefined, draft: ClusterRecord): SelectedCluster {
  for (const name of wish === undefined ? usualNames() : [wish]) {
    const record = { ...draft, name };
    const folder = clusters.claim(home, record);
    if (folder !== undefined) return { folder, record };
  }
  throw new Failure('usage', `A cluster named \`${wish ?? baseName}\` exists already`, {
    hint: `stop it with \`engram-ops cluster down --cluster ${wish ?? baseName}\` or choose another --name`,
  });
}

function* usualNames(): Generator<string> {
  yield baseName;
  for (let n = 2; n <= mostClusters; n += 1) yield `${baseName}-${n}`;
}

function identifyOwner(pid: string): ProcessIdentity {
  const owner = /^\d+$/.test(pid) ? identifyProcess(Number(pid)) : undefined;
  if (owner !== undefined) return owner;
  throw new Failure('usage', `Unexpected --reuse-while \`${pid}\`, expected the pid of a process`, {
    hint: 'in a shell, `--reuse-while $$` keeps the machines until you leave it',
  });
}
