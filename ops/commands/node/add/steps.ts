// Implements the steps for adding a node: cluster requests over HTTP, files and services on the hosts over ssh.
import type { EndpointName, ResponseOf } from '../../../../cluster/contract.ts';
import { findSyntaxError } from '../../../../host/index.ts';
import { askReport } from '../../../checks/health/ask.ts';
import { checkCluster } from '../../../checks/health/checks.ts';
import { askHost, askOperator } from '../../../checks/preflight/ask.ts';
import { checkBeforehand } from '../../../checks/preflight/checks.ts';
import type { CheckResult } from '../../../cli/check-list.ts';
import { Failure, Refusal } from '../../../cli/failure.ts';
import { waitUntil } from '../../../cli/wait.ts';
import { waitFor } from '../../../client/cluster-client.ts';
import { editConfig } from '../../../client/edit/config.ts';
import { findSeeds } from '../../../client/edit/seeds.ts';
import { logCommand } from '../../../client/log-command.ts';
import { getPath, send } from '../../../client/node-api.ts';
import { ports } from '../../../client/ports.ts';
import { type Remote, remoteOn } from '../../../client/ssh.ts';
import { answering, type Target } from '../../../client/targets.ts';
import { listStaleKeys } from '../../../procedures/stale-keys.ts';
import { renamed, withNode } from './configuration.ts';
import { type AdditionActions, checkReplacement, type Share } from './run.ts';

const clusterPath = '/api/v1/cluster';
/** Time that an unhealthy cluster has to recover before it counts as a problem. */
const calmMs = 15_000;
const calmIntervalMs = 500;
/** Lists the node's data directory. Only root can read it; a folder that cannot be read does not count as empty. */
const lookForData = `folder=\${ENGRAM_DATA_DIR:-/var/lib/engram/data}
! sudo test -e "$folder" || sudo ls -A "$folder" || echo "$folder could not be checked"`;

export type AdditionNeeds = {
  readonly node: string;
  /** A lost node, whose copies a repair will create afterwards. */
  readonly replaces?: string | undefined;
  /** Address of the host; undefined if only its name is known. */
  readonly address: string | undefined;
  readonly targets: readonly Target[];
  readonly environment: NodeJS.ProcessEnv;
  /** Timeout of each wait: in milliseconds, and as the operator wrote it. */
  readonly within: { readonly ms: number; readonly words: string };
  /** Same limits as for `preflight`: free bytes required, and clock difference allowed in milliseconds. */
  readonly limits: { readonly minFree: number; readonly maxSkew: number };
};

export class LiveAdditionActions implements AdditionActions {
  readonly #needs: AdditionNeeds;
  readonly #host: Remote;

  constructor(needs: AdditionNeeds) {
    this.#needs = needs;
    this.#host = remoteOn(needs.node, needs.environment);
  }

  async memberState(): ReturnType<AdditionActions['memberState']> {
    const { members } = await this.#get<'getMembers'>('/members');
    return members.find(({ id }) => id === this.#needs.node)?.state ?? 'absent';
  }

  async isRunning(): Promise<boolean> {
    return (await this.#host.run('systemctl is-active --quiet engram')).code === 0;
  }

  async check(): Promise<void> {
    const { node } = this.#needs;
    const wrong = [...(await this.#sicknesses()), ...(await this.unfitness())];
    if (wrong.length === 0) return;
    throw new Refusal(`refused: ${node} cannot be added now`, { details: wrong });
  }

  async configure(): Promise<void> {
    const { node } = this.#needs;
    const [pattern] = await this.#others();
    const text = await remoteOn(pattern, this.#needs.environment).readConfig();
    const seeds = withNode(requireSeeds(pattern, text).seeds, node, ports.swim);
    await this.#host.writeConfig(renamed(text, { from: pattern, to: node, seeds }));
  }

  async start(): Promise<void> {
    await this.#host.runOrThrow(
      'sudo systemctl enable --no-reload --now engram',
      'did not start its service',
    );
  }

  async awaitMember(): Promise<void> {
    const { node } = this.#needs;
    let blind: readonly string[] = [node];
    await this.#wait(
      async () => {
        const { members } = await this.#get<'getMembers'>('/members');
        const alive = members.filter(({ state }) => state === 'alive');
        const seeing = await Promise.all(alive.map((member) => this.#sees(member.http_address)));
        blind = alive.filter((_, at) => !seeing[at]).map(({ id }) => id);
        return blind.length === 0 && alive.some(({ id }) => id === node);
      },
      () =>
        `${node} is running (log: \`${logCommand(node, 20)}\`), but ${blind.join(', ') || 'the cluster'} did not see it as an alive voter`,
    );
  }

  async awaitShare(): Promise<Share> {
    if (this.#needs.replaces === undefined) {
      const { rebalance_id: id } = await this.#order<'rebalance'>('/rebalance');
      if (id !== null) await this.#awaitRebalance(id);
    }
    const held = await this.#get<'getNode'>(`/nodes/${this.#needs.node}`);
    const primaries = held.primary_spaces.length;
    return { copies: primaries + held.replica_spaces.length, primaries };
  }

  async spreadSeed(): Promise<readonly string[]> {
    const { node, environment } = this.#needs;
    const changed: string[] = [];
    for (const other of await this.#others()) {
      const { key, seeds } = requireSeeds(other, await remoteOn(other, environment).readConfig());
      const add = withNode(seeds, node, ports.swim)[seeds.length];
      if (add === undefined) continue;
      // The node may have been removed by hand since it was last added.
      const { warnings } = await editConfig(
        { node: other, environment },
        key,
        { add },
        { again: true },
      );
      for (const warning of warnings) process.stderr.write(`warning: ${warning}\n`);
      changed.push(other);
    }
    return changed;
  }

  /** Failed health checks of the cluster. Polls for a while, since the cluster may still recover. */
  async #sicknesses(): Promise<readonly string[]> {
    const { replaces } = this.#needs;
    if (replaces !== undefined)
      return checkReplacement(await this.#get<'getPartitionStatus'>('/partition/status'), replaces);
    let wrong: readonly string[] = [];
    await waitUntil(
      async () => {
        const { targets } = this.#needs;
        wrong = failuresOf(
          checkCluster(await Promise.all(targets.map(({ node, url }) => askReport(node, url)))),
        );
        return wrong.length === 0;
      },
      { timeoutMs: calmMs, intervalMs: calmIntervalMs },
    );
    return wrong;
  }

  /** Failed checks of the new host: what is missing, and what should not be there. */
  protected async unfitness(): Promise<readonly string[]> {
    const { node, address, environment, limits } = this.#needs;
    const host = address === undefined ? { node } : { node, address };
    const [operator, report] = await Promise.all([
      askOperator(environment),
      askHost(host, [], ports, environment),
    ]);
    const wrong = failuresOf(
      checkBeforehand(operator, [report], { ...limits, running: false, ports }),
    );
    if (typeof report.facts === 'string') return wrong;
    const { nodes } = await this.#get<'getUpgradeStatus'>('/upgrade/status');
    const versions = new Set(nodes.map(({ version }) => version));
    const { version } = report.facts;
    const isKnown = version === null || versions.has(version);
    const { out } = await this.#host.run(lookForData);
    const [member] = await this.#others();
    return [
      ...wrong,
      ...(await listStaleKeys({ node, environment }, { node: member, environment })),
      ...(isKnown
        ? []
        : [
            `${node} has engram ${version}, but the nodes of the cluster have ${[...versions].join(', ')}`,
          ]),
      ...(out.trim() === ''
        ? []
        : [`${node} has data from an earlier installation: ${out.trim().split('\n').join(', ')}`]),
    ];
  }

  /** Whether the node at this URL sees the new one alive and counts its vote. */
  async #sees(url: string): Promise<boolean> {
    const { node } = this.#needs;
    const [{ members }, { nodes: voters }] = await Promise.all([
      getPath<ResponseOf<'getMembers'>>(url, `${clusterPath}/members`),
      getPath<ResponseOf<'getUpgradeStatus'>>(url, `${clusterPath}/upgrade/status`),
    ]);
    return (
      members.some(({ id, state }) => id === node && state === 'alive') &&
      voters.some(({ id }) => id === node)
    );
  }

  async #awaitRebalance(id: string): Promise<void> {
    let last: ResponseOf<'getRebalanceStatus'> | undefined;
    await this.#wait(
      async () => {
        last = await this.#get<'getRebalanceStatus'>('/rebalance/status');
        return last.rebalance_id !== id || last.state === 'complete' || last.state === 'failed';
      },
      () =>
        `${this.#needs.node} is a member, but is still receiving its copies (\`engram-ops rebalance status\`): the rebalance ${id} is ${last?.state ?? 'unknown'} and did not finish`,
    );
    if (last?.rebalance_id !== id || last.state !== 'failed') return;
    throw new Failure('check-failed', `${last.recent_failures.length} moves of ${id} failed`, {
      details: last.recent_failures.map((move) => `${move.space_id}: ${move.reason}`),
      hint: 'fix these causes, then run `engram-ops rebalance retry`; no data is at risk',
    });
  }

  /** Alive members other than the new node. At least one. */
  async #others(): Promise<readonly [string, ...string[]]> {
    const { members } = await this.#get<'getMembers'>('/members');
    const [first, ...rest] = members
      .filter(({ id, state }) => id !== this.#needs.node && state === 'alive')
      .map(({ id }) => id);
    if (first === undefined) throw new Failure('could-not', 'The cluster has no other member');
    return [first, ...rest];
  }

  async #client(): Promise<string> {
    const { targets, node } = this.#needs;
    return (await answering(targets.filter((target) => target.node !== node))).url;
  }

  async #get<Name extends EndpointName>(path: string): Promise<ResponseOf<Name>> {
    return await getPath<ResponseOf<Name>>(await this.#client(), `${clusterPath}${path}`);
  }

  async #order<Name extends EndpointName>(path: string): Promise<ResponseOf<Name>> {
    return await send(await this.#client(), 'POST', `${clusterPath}${path}`, undefined);
  }

  async #wait(isSo: () => Promise<boolean>, what: () => string): Promise<void> {
    const { ms, words } = this.#needs.within;
    await waitFor(isSo, ms, () => `${what()} within ${words}`);
  }
}

function failuresOf(checks: readonly CheckResult[]): readonly string[] {
  return checks
    .filter(({ state }) => state === 'fail')
    .map(({ name, detail }) => `${name}: ${detail}`);
}

function requireSeeds(node: string, text: string): NonNullable<ReturnType<typeof findSeeds>> {
  const error = findSyntaxError(text);
  if (error !== null)
    throw new Failure('check-failed', `The configuration of ${node} is not valid TOML: ${error}`);
  const seeds = findSeeds(text);
  if (seeds !== null) return seeds;
  throw new Failure('check-failed', `The configuration of ${node} has no list \`seed_nodes\``, {
    hint: 'add it to `[cluster.discovery]`, with all nodes; you do not need to restart the node',
  });
}
