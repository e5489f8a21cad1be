/** Answers queries about the whole cluster from the catalog and the reports of all alive nodes. */
import type { Deadline } from '../../io/deadline.ts';
import type { SpaceId } from '../../model/ids.ts';
import type { CatalogSpace } from '../../placement/catalog.ts';
import { repairPath } from '../../rpc/messages.ts';
import type { NodeParts } from '../parts.ts';
import type { Repaired, RepairedEverywhere } from '../placement/maintenance.ts';
import { type SpaceView, viewSpaces } from '../spaces/space-view.ts';
import {
  type Convergence,
  checkConvergence,
  hasUnequalCopies,
  judgeConvergence,
  type ReadReport,
  type SpaceConvergence,
  watchConvergence,
} from './convergence.ts';
import { type ClusterReport, type ReportOptions, rootsNow } from './report.ts';

export type ClusterView = { readonly spaces: readonly SpaceView[]; readonly report: ClusterReport };

export type ViewParts = Pick<
  NodeParts,
  'groups' | 'peers' | 'reports' | 'config' | 'clock' | 'lastComparison'
>;

export async function viewCluster(parts: ViewParts, options?: ReportOptions): Promise<ClusterView> {
  const report = await parts.reports.all(options);
  return { report, spaces: view(parts, parts.groups.catalog?.machine.spaces() ?? [], report) };
}

/** One space; the nodes report nothing about the others. Null if this node's catalog does not have it. */
export async function viewOneSpace(parts: ViewParts, id: SpaceId): Promise<SpaceView | null> {
  const report = await parts.reports.all({ space: id });
  const row = parts.groups.catalog?.machine.space(id) ?? null;
  return row === null ? null : (view(parts, [row], report)[0] ?? null);
}

function view(
  { peers, config }: ViewParts,
  spaces: readonly CatalogSpace[],
  report: ClusterReport,
): readonly SpaceView[] {
  return viewSpaces({
    spaces,
    reports: report.nodes,
    members: peers.members(),
    copies: config.replicationFactor + 1,
  });
}

/** Compares all copies now, with root hashes in any case, and remembers the result. */
export async function compareCopies(parts: ViewParts, deadline: Deadline): Promise<Convergence> {
  const look = lookAtCopies(parts, deadline);
  const found = await checkConvergence(look, deadline, parts.clock);
  if (found.perSpace.every(hasRoots)) return remember(parts, found);
  return remember(parts, judgeConvergence(await look({ roots: rootsNow })));
}

/** The periodic, cheaper variant: copies that differ only because of ongoing writes are not hashed. */
export async function watchCopies(parts: ViewParts, deadline: Deadline): Promise<void> {
  const { clock, lastComparison } = parts;
  const look = lookAtCopies(parts, deadline);
  remember(parts, await watchConvergence(look, deadline, clock, lastComparison.wereUnequal));
}

function lookAtCopies({ reports }: ViewParts, deadline: Deadline): ReadReport {
  const deadlineMs = deadline.remainingMs() / 2;
  return (options) => reports.all({ ...options, deadlineMs });
}

function remember({ lastComparison, clock }: ViewParts, found: Convergence): Convergence {
  lastComparison.divergent = found.divergenceCount;
  lastComparison.wereUnequal = hasUnequalCopies(found);
  if (found.converged) lastComparison.convergedAt = new Date(clock.wallMs()).toISOString();
  return found;
}

function hasRoots({ roots }: SpaceConvergence): boolean {
  return Object.values(roots).every((root) => root !== '');
}

/** Has every node repair the spaces whose primary it is. */
export async function repairEverywhere(
  { peers, maintenance }: Pick<NodeParts, 'peers' | 'maintenance'>,
  deadline: Deadline,
): Promise<RepairedEverywhere> {
  const nodes = peers.alive();
  const done = await Promise.all(
    nodes.map(async (node) => {
      if (node === peers.self) return maintenance.repairNow();
      // Peers run this program, so the reply is what their `repairNow()` returns.
      const answer = peers.ask(node, repairPath, {}, Math.min(deadline.remainingMs(), 2_000));
      return await (answer as Promise<Repaired>).catch(() => null);
    }),
  );
  return {
    affected: done.flatMap((each) => each?.affected ?? []).sort(),
    waiting: done.flatMap((each) => each?.waiting ?? []).sort(),
    silent: nodes.filter((_, index) => done[index] === null),
  };
}
