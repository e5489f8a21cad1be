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
    ...facts.nodes.flatMap((node) => [...program(node), ...incompatible(node, facts)]),
    ...builds(facts),
    ...mixed(facts),
  ];
}

/** It has failed, and not with one of its own messages about its host. */
function hasFaultyCode(node: NodeFacts): boolean {
  const failure = currentFailure(node);
  if (failure === undefined || /9\/KILL/.test(failure.status)) return false;
  return failure.error === null || /^\w*Error\b|this is a bug/.test(failure.error);
}

function program(node: NodeFacts): readonly Finding[] {
  const { path, version, failure, altered } = node.host?.program ?? {};
  if (path === undefined) return [];
  const found: Finding[] = [];
  if (altered !== undefined && altered.length > 0) {
    const evidence = [`Missing, or not as released: ${list(altered)}`];
    const folder = dirname(path);
    const command = on(
      node,
      'env',
      '-C',
      `${folder}/..`,
      'sha256sum',
      '--check',
      '--quiet',
      `${folder}/SHA256SUMS`,
    );
    // A change that lets the program run explains nothing yet. A truncated script exits with 0, and prints nothing.
    const isBroken = failure || version === null || hasFaultyCode(node);
    const severity = isBroken ? untilRestart(node) : 'notice';
    const object = { kind: 'file', name: list(altered) } as const;
    found.push(finding('release-damaged', severity, node, { object, evidence, command }));
  }
  if (failure) {
    const user = node.host?.service.user ?? 'root';
    const command = on(node, 'sudo', '-u', user, 'env', path, '--version');
    found.push(reportUnrunnable(viewUnit(node), { path, failure, command }));
  }
  return found;
}

function incompatible(node: NodeFacts, { cluster }: Facts): readonly Finding[] {
  const { version: installed = null, path = 'engram' } = node.host?.program ?? {};
  const command = on(node, path, '--version');
  const error = currentFailure(node)?.error ?? '';
  const said = matchesError('release-incompatible', error) ? error : null;
  const why =
    said ??
    (installed === null || cluster.version === null ? null : whyNot(installed, cluster.version));
  if (why === null) return [];
  return [
    finding('release-incompatible', untilRestart(node), node, {
      evidence: [why],
      command,
      details: { error: why },
    }),
  ];
}

/** Says nothing about releases that are newer than this program. */
function whyNot(installed: string, agreed: string): string | null {
  if (findRelease(installed) === null || findRelease(agreed) === null) return null;
  if (installed.localeCompare(agreed, 'en', { numeric: true }) < 0)
    return `Release ${installed} is installed, and the cluster is finalized at ${agreed}`;
  return whyIncompatible(installed, agreed);
}

function builds({ nodes }: Facts): readonly Finding[] {
  const kindOf = ({ host }: NodeFacts) =>
    host?.program?.version ? `${host.program.version} ${host.program.architecture}` : null;
  return [...new Set(nodes.map(kindOf))].flatMap((kind) =>
    findOddOnes(
      nodes.filter((node) => kind !== null && kindOf(node) === kind),
      ({ host }) => host?.program?.checksum,
    ).map(({ node, others }) =>
      finding('release-differs', hasFaultyCode(node) ? 'warning' : 'notice', node, {
        evidence: [
          `Its release ${node.host?.program?.version} has different checksums than the one on ${list(others)}`,
        ],
        command: on(
          node,
          'sha256sum',
          node.host?.program?.path.replace(/[^/]*$/, 'SHA256SUMS') ?? '',
        ),
      }),
    ),
  );
}

function mixed(facts: Facts): readonly Finding[] {
  const versions = [...new Set(facts.nodes.flatMap(({ api }) => api.health?.version ?? []))].sort();
  if (versions.length < 2) return [];
  const groups = versions.map((version) => ({
    version,
    nodes: facts.nodes.filter(({ api }) => api.health?.version === version),
  }));
  const since = Math.max(
    ...groups.map(({ nodes }) => Math.min(...nodes.map((n) => startedAt(n, facts) ?? facts.at))),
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
