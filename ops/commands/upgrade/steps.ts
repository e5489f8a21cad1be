// Implements the steps of a rolling upgrade: cluster requests over HTTP, and commands on each host over ssh.
import type { EndpointName, ResponseOf } from '../../../cluster/contract.ts';
import { Failure } from '../../cli/failure.ts';
import { waitUntil } from '../../cli/wait.ts';
import { isLastingForeign } from '../../client/answers/foreign.ts';
import { waitFor } from '../../client/cluster-client.ts';
import { logCommand } from '../../client/log-command.ts';
import { getPath, send } from '../../client/node-api.ts';
import { retryConflicts } from '../../client/retry-conflicts.ts';
import { type Remote, remoteOn } from '../../client/ssh.ts';
import { answering, type Target } from '../../client/targets.ts';
import { type AwayHost, hasEnded, type UpgradingNode } from './next-task.ts';
import { home } from './releases.ts';
import type { UpgradeActions } from './roll.ts';

const clusterPath = '/api/v1/cluster';
/** Time that a member has to become alive before it counts as a problem. */
const calmMs = 15_000;
const calmIntervalMs = 500;

type Voter = ResponseOf<'getUpgradeStatus'>['nodes'][number];
type Members = ResponseOf<'getMembers'>['members'];

export type UpgradeNeeds = {
  readonly targets: () => Promise<readonly Target[]>;
  readonly environment: NodeJS.ProcessEnv;
  readonly target: string;
  /** Rejects if one of the nodes is under somebody else's maintenance. */
  readonly requireUnmarked: (nodes: readonly string[]) => Promise<void>;
  /** Timeout of each wait: in milliseconds, and as the operator wrote it. */
  readonly within: { readonly ms: number; readonly words: string };
};

export class LiveUpgradeActions implements UpgradeActions {
  readonly #needs: UpgradeNeeds;

  constructor(needs: UpgradeNeeds) {
    this.#needs = needs;
  }

  async look(): Promise<readonly UpgradingNode[]> {
    // Member states lag: a node that just started may still be suspect, and one that just ended still alive.
    let nodes: readonly UpgradingNode[] | null = null;
    await waitUntil(
      async () => {
        nodes = await this.#lookOnce().catch(silence);
        return nodes?.every(isSettled) ?? false;
      },
      { timeoutMs: calmMs, intervalMs: calmIntervalMs },
    );
    const seen = nodes ?? (await this.#lookOnce());
    await this.#needs.requireUnmarked(seen.map(({ id }) => id));
    return seen;
  }

  async start(node: string): Promise<void> {
    // systemd refuses to start a service that failed too often, until its failure counter is reset:
    // https://www.freedesktop.org/software/systemd/man/systemd.unit.html
    const script = `sudo systemctl reset-failed engram || true
sudo systemctl start engram`;
    await this.#on(node).runOrThrow(script, 'did not start its service');
  }

  async awaitAlive(node: string): Promise<void> {
    await this.#wait(
      async () => (await this.#memberOf(node))?.state === 'alive',
      () => `The other nodes did not see ${node} alive (see \`${logCommand(node, 50)}\`)`,
    );
  }

  async awaitWhole(): Promise<void> {
    let lacking: readonly string[] = [];
    await this.#wait(
      async () => {
        const { healthy, under_replicated: spaces } =
          await this.#get<'getReplicationStatus'>('/replication/status');
        const { members } = await this.#get<'getMembers'>('/members');
        const away = members.filter(({ state }) => state !== 'alive').map(({ id }) => id);
        lacking = [...spaces, ...away];
        return healthy && lacking.length === 0;
      },
      () => `The cluster did not become healthy (${lacking.join(', ') || 'no node answers'})`,
    );
  }

  async drain(node: string): Promise<void> {
    const { drain_id } = await this.#order<'drainNode'>(`/nodes/${node}/drain`);
    await this.#wait(
      async () => {
        const path = `/nodes/${node}/drain/status?drain_id=${drain_id}`;
        const status = await this.#get<'getDrainStatus'>(path, node);
        return status.state === 'drained' && status.safe_to_stop;
      },
      () =>
        `${node} is still running (\`engram-ops node undrain ${node}\` ends its drain); it was not drained`,
    );
  }

  async replace(node: string): Promise<void> {
    const { target } = this.#needs;
    const before = await this.#memberOf(node);
    await this.swap(node);
    await this.#wait(
      async () => {
        const now = await this.#memberOf(node);
        return (
          now?.state === 'alive' &&
          now.version === target &&
          now.started_at > (before?.started_at ?? '')
        );
      },
      () => `${node} did not come back with ${target}`,
    );
  }

  async undrain(node: string): Promise<void> {
    await this.#order<'undrainNode'>(`/nodes/${node}/undrain`);
  }

  async #lookOnce(): Promise<readonly UpgradingNode[]> {
    const { nodes } = await this.#get<'getUpgradeStatus'>('/upgrade/status');
    const { members } = await this.#get<'getMembers'>('/members?include=left');
    return await Promise.all(
      nodes.map((voter) =>
        voter.state === 'alive' ? this.#askAlive(voter) : this.#askAway(voter, members),
      ),
    );
  }

  async #askAlive({ id, version, state }: Voter): Promise<UpgradingNode> {
    const drain = await this.#get<'getDrainStatus'>(`/nodes/${id}/drain/status`);
    return {
      id,
      version,
      state,
      draining: drain.state !== 'none',
      coordinator: drain.coordinator,
      primaries: drain.primaries_remaining,
      host: null,
    };
  }

  /** The node is down, so whether it was draining is read from the member list. */
  async #askAway({ id, version, state }: Voter, members: Members): Promise<UpgradingNode> {
    const draining = members.find((member) => member.id === id)?.draining ?? false;
    const host = await this.hostOf(id);
    return { id, version, state, draining, coordinator: false, primaries: 0, host };
  }

  /** Null if the login fails. */
  protected async hostOf(node: string): Promise<AwayHost | null> {
    const script = `systemctl is-active engram || true
readlink ${home}/current || true`;
    const { code, out } = await this.#on(node).run(script);
    if (code !== 0) return null;
    const [service = '', link = ''] = out.split('\n');
    return { service, release: /([^/]+)\/?$/.exec(link)?.[1] ?? null };
  }

  #on(node: string): Remote {
    return remoteOn(node, this.#needs.environment);
  }

  async #memberOf(node: string) {
    const { members } = await this.#get<'getMembers'>('/members', node);
    return members.find(({ id }) => id === node);
  }

  /** URL of a node other than `avoid`: the node being upgraded must not be queried about itself. */
  async #servingUrl(avoid?: string): Promise<string> {
    return (await answering((await this.#needs.targets()).filter(({ node }) => node !== avoid)))
      .url;
  }

  async #get<Name extends EndpointName>(path: string, avoid?: string): Promise<ResponseOf<Name>> {
    return await getPath<ResponseOf<Name>>(await this.#servingUrl(avoid), `${clusterPath}${path}`);
  }

  async #order<Name extends EndpointName>(path: string): Promise<ResponseOf<Name>> {
    const give = async () =>
      send<ResponseOf<Name>>(await this.#servingUrl(), 'POST', `${clusterPath}${path}`, undefined);
    return await retryConflicts(give, Math.min(calmMs, this.#needs.within.ms));
  }

  async #wait(isSo: () => Promise<boolean>, what: () => string): Promise<void> {
    const { ms, words } = this.#needs.within;
    await waitFor(isSo, ms, () => `${what()} within ${words}`);
  }

  /** Verifies the release on the host against its published checksum before stopping the node. */
  protected async swap(node: string): Promise<void> {
    const { target } = this.#needs;
    const script = `set -e
cd ${home}
(cd releases && grep " ${target}/" SHA256SUMS | sha256sum --check --quiet -)
sudo systemctl stop engram
sudo ln -sfn releases/${target} current.new
sudo mv -T current.new current
sudo systemctl start engram`;
    const { code, out, err } = await this.#on(node).run(script);
    if (code === 0) return;
    throw new Failure(
      'check-failed',
      `${node} was not upgraded to ${target}, and is still drained`,
      {
        details: `${out}${err}`.split('\n').filter((line) => line.trim() !== ''),
        hint: `see \`ssh ${node} systemctl status engram\`; fix the cause and run the same command again, or roll back`,
      },
    );
  }
}

/** The state is final: the node is alive, or its process has definitely ended. */
function isSettled({ state, host }: UpgradingNode): boolean {
  return state === 'alive' || (host !== null && hasEnded(host));
}

/** A node that is listed as alive may not answer. The next poll gets a newer state. */
function silence(error: unknown): null {
  if (error instanceof Failure && !isLastingForeign(error)) return null;
  throw error;
}
