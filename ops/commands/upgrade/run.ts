// `upgrade run|rollback|finalize`: connects their rules with the cluster.
import { findRelease } from '../../../cluster/contract/functions.ts';
import { Failure } from '../../cli/failure.ts';
import { connect } from '../../connect/connect.ts';
import { parseWithin } from '../../procedures/cluster-state.ts';
import { runProcedure } from '../../procedures/frame.ts';
import type { Access } from '../../procedures/rules.ts';
import { openTerminal, type WorkOptions } from '../../procedures/terminal.ts';
import { finalizeRules } from '../../procedures/upgrade/finalize.ts';
import { rollbackRules } from '../../procedures/upgrade/rollback.ts';
import type { UpgradeState, Versions } from '../../procedures/upgrade/state.ts';
import type { UpgradeTask } from '../../procedures/upgrade/tasks.ts';
import { findTarget, upgradeRules } from '../../procedures/upgrade/upgrade.ts';
import { actOnReleases, type UpgradeSite } from './act.ts';
import { observeUpgrade, readSettledVersions, readVersions } from './observe.ts';

type Options = WorkOptions & { readonly within: string; readonly destination?: string };

export async function upgradeRun(
  options: Options & { readonly to: string; readonly finalize?: boolean; readonly only?: string },
): Promise<void> {
  const to = options.to.replace(/^v/, '');
  const { finalize = false, only } = options;
  if (to !== 'newest' && findRelease(to) === null)
    throw new Failure('usage', `Unexpected --to \`${options.to}\`, expected a known release`);
  if (finalize && only !== undefined)
    throw new Failure('usage', 'Expected either --only or --finalize', {
      hint: 'an upgrade is finalized when all nodes have the release',
    });
  const request = { to, finalize, only, destination: parseDestination(options) };
  const site = await openSite(options);
  const access = reachReleases(site, (versions) => findTarget(versions, request));
  await runProcedure(
    { rules: upgradeRules(request), access },
    openTerminal(site.connection),
    options,
  );
}

export async function rollBackUpgrade(options: Options & { readonly to?: string }): Promise<void> {
  const site = await openSite(options);
  if (site.connection.statefulSet)
    throw new Failure('usage', 'The release of a pod comes from its manifests', {
      hint: 'set the old tag in your kustomization, and follow the runbook `restart-pods`',
    });
  const rules = rollbackRules(options.to?.replace(/^v/, ''));
  const access = reachReleases(site, ({ version }) => version);
  await runProcedure({ rules, access }, openTerminal(site.connection), options);
}

export async function upgradeFinalize(options: Options): Promise<void> {
  const rules = finalizeRules(parseDestination(options));
  const site = await openSite(options);
  const access: Access<Versions, UpgradeTask> = {
    observe: () => readSettledVersions(site.connection),
    act: (task, run) => actOnReleases(site, task, run),
    measure: () => readVersions(site.connection),
  };
  await runProcedure({ rules, access }, openTerminal(site.connection), options);
}

/** A page passes `none` for a team that has no location for backups. */
function parseDestination({ destination }: Options): string | undefined {
  if (destination === undefined || destination === 'none') return undefined;
  if (/^(file:\/\/\/|s3:\/\/)./.test(destination)) return destination;
  throw new Failure(
    'usage',
    `Unexpected --destination \`${destination}\`, expected file:///PATH or s3://BUCKET/PREFIX`,
  );
}

async function openSite(options: Options): Promise<UpgradeSite> {
  const within = parseWithin(options.within);
  return { connection: await connect(options), options, within };
}

function reachReleases(
  site: UpgradeSite,
  chooseRelease: (versions: Versions) => string,
): Access<UpgradeState, UpgradeTask, Versions> {
  return {
    observe: (earlier) => observeUpgrade(site.connection, chooseRelease, earlier),
    act: (task, run) => actOnReleases(site, task, run),
    measure: () => readVersions(site.connection),
  };
}
