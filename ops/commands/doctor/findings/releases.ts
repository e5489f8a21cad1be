// Findings about the installed program, and about releases that differ.

import { dirname } from 'node:path';
import { findRelease, whyIncompatible } from '../../../../cluster/contract/functions.ts';
import { findOddOnes, reportUnrunnable } from '../../../../host/index.ts';
import { matchesError } from '../codes.ts';
import type { Facts, NodeFacts } from '../facts.ts';
import { duration, type Finding, finding, list, on } from './finding.ts';
import { currentFailure, plannedMs, startedAt, untilRestart, viewUnit } from './situation.ts';

export function releaseFindings(facts: Facts): readonly Finding[] {
  return [
    ...facts.nodes.flatMap((node) => [
      ...checkFiles(node),
      ...checkRunnable(node),
      ...checkCompatible(node, facts),
    ]),
    ...compareBuilds(facts),
    ...checkMixedReleases(facts),
  ];
}

/** Returns whether the node has failed, and not with one of its own messages about its host. */
function hasFaultyCode(node: NodeFacts): boolean {
  const failure = currentFailure(node);
  if (failure === undefined || failure.status.includes('9/KILL')) return false;
  // An exception, such as `TypeError: …`, is not a message that the node meant to print.
  return failure.error === null || /^\w*Error\b|this is a bug/.test(failure.error);
}

/** Reports files of the release that are missing or altered. */
function checkFiles(node: NodeFacts): readonly Finding[] {
  const { path, version, failure, altered = [] } = node.host?.program ?? {};
  if (path === undefined || altered.length === 0) return [];
  const folder = dirname(path);
  const verify = ['sha256sum', '--check', '--quiet', `${folder}/SHA256SUMS`];
  // A change that lets the program run explains nothing yet. A truncated script exits with 0, and prints nothing.
  const isBroken = failure || version === null || hasFaultyCode(node);
  return [
    finding('release-damaged', isBroken ? untilRestart(node) : 'notice', node, {
      object: { kind: 'file', name: list(altered) },
      evidence: [`Missing, or not as released: ${list(altered)}`],
      command: on(node, 'env', '-C', `${folder}/..`, ...verify),
    }),
  ];
}

/** Reports a program that the service's account cannot run. */
function checkRunnable(node: NodeFacts): readonly Finding[] {
  const { path, failure } = node.host?.program ?? {};
  if (path === undefined || !failure) return [];
  const user = node.host?.service.user ?? 'root';
  const command = on(node, 'sudo', '-u', user, 'env', path, '--version');
  return [reportUnrunnable(viewUnit(node), { path, failure, command })];
}

/** Reports a release that cannot run in this cluster. The node's own words come first, if it has tried. */
function checkCompatible(node: NodeFacts, { cluster }: Facts): readonly Finding[] {
  const { version: installed = null, path = 'engram' } = node.host?.program ?? {};
  const command = on(node, path, '--version');
  const error = currentFailure(node)?.error ?? '';
  const why = matchesError('release-incompatible', error)
    ? error
    : explainMismatch(installed, cluster.version);
  if (why === null) return [];
  return [
    finding('release-incompatible', untilRestart(node), node, {
      evidence: [why],
      command,
      details: { error: why },
    }),
  ];
}

/**
 * Returns why a release does not fit the cluster's. It says nothing about releases that this program does not know.
 */
function explainMismatch(installed: string | null, agreed: string | null): string | null {
  if (installed === null || agreed === null) return null;
  if (findRelease(installed) === null || findRelease(agreed) === null) return null;
  if (installed.localeCompare(agreed, 'en', { numeric: true }) < 0)
    return `Release ${installed} is installed, and the cluster is finalized at ${agreed}`;
  return whyIncompatible(installed, agreed);
}

/** Returns what two hosts must have in common for their programs to be the same, byte for byte. */
function nameBuild({ host }: NodeFacts): string | undefined {
  if (!host?.program?.version) return undefined;
  return `${host.program.version} ${host.program.architecture}`;
}

/** Reports a program that has the same version as the others, and other content. */
function compareBuilds({ nodes }: Facts): readonly Finding[] {
  const found: Finding[] = [];
  for (const [build, group] of Map.groupBy(nodes, nameBuild)) {
    if (build === undefined) continue;
    for (const { node, others } of findOddOnes(group, ({ host }) => host?.program?.checksum)) {
      const { version, path = '' } = node.host?.program ?? {};
      found.push(
        finding('release-differs', hasFaultyCode(node) ? 'warning' : 'notice', node, {
          evidence: [
            `Its release ${version} has different checksums than the one on ${list(others)}`,
          ],
          command: on(node, 'sha256sum', `${dirname(path)}/SHA256SUMS`),
        }),
      );
    }
  }
  return found;
}

/** Reports that the nodes run different releases, which is a notice for as long as an upgrade may take. */
function checkMixedReleases(facts: Facts): readonly Finding[] {
  const versions = [...new Set(facts.nodes.flatMap(({ api }) => api.health?.version ?? []))].sort();
  if (versions.length < 2) return [];
  const groups = versions.map((version) => ({
    version,
    nodes: facts.nodes.filter(({ api }) => api.health?.version === version),
  }));
  // The releases have been mixed since the last of them started on its first node.
  const since = Math.max(
    ...groups.map(({ nodes }) =>
      Math.min(...nodes.map((node) => startedAt(node, facts) ?? facts.at)),
    ),
  );
  const details = {
    evidence: [
      `The nodes have run different releases for ${duration(facts.at - since)}`,
      ...groups.map(({ version, nodes }) => `${version}: ${list(nodes.map(({ id }) => id))}`),
    ],
    command: 'engram-ops upgrade status',
  };
  return facts.at - since < plannedMs
    ? [finding('upgrade-in-progress', 'notice', null, details)]
    : [finding('upgrade-unfinished', 'warning', null, details)];
}
