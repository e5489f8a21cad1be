import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { execa } from 'execa';

const program = resolve(import.meta.dirname, '../../ops/bin/engram-ops');

export interface ClusterChoice {
  readonly nodes: number;
  readonly isolation: 'namespace' | 'loopback';
  readonly profile: 'default' | 'fast';
  /** Number of hosts without a node. Default: none. */
  readonly spare?: number;
}

export interface BenchCluster {
  /** Milliseconds from the call until every node sees every member as alive. */
  readonly startedMs: number;
  readonly folder: string;
  /** Runs engram-ops in this cluster's operator environment. */
  readonly ops: (...args: readonly string[]) => Promise<string>;
  /** Runs a POSIX script on a node's host and returns its output. */
  readonly on: (node: string, script: string) => Promise<string>;
}

/** Starts a cluster in its own state folder, and always removes it afterwards. */
export async function withCluster(
  choice: ClusterChoice,
  use: (cluster: BenchCluster) => Promise<void>,
): Promise<void> {
  const home = await mkdtemp(join(tmpdir(), 'bench-'));
  const run = execa({ env: { ENGRAM_OPS_HOME: home } });
  try {
    const { nodes, isolation, profile, spare = 0 } = choice;
    const hosts = isolation === 'namespace' ? 'namespaces' : isolation;
    const options = ['--nodes', `${nodes}`, '--hosts', hosts, '--profile', profile];
    if (spare > 0) options.push('--spare', `${spare}`);
    const { stdout } = await run(program, ['cluster', 'up', ...options, '--json']);
    const up = JSON.parse(stdout) as { cluster: string; started_ms: number };
    await use({
      startedMs: up.started_ms,
      folder: join(home, up.cluster),
      ops: async (...args) =>
        (await run(program, ['cluster', 'exec', '--', 'engram-ops', ...args])).stdout,
      on: async (node, script) =>
        (await run(program, ['cluster', 'exec', '--node', node, '--', 'sh', '-ec', script])).stdout,
    });
  } finally {
    await run(program, ['cluster', 'down', '--all']);
    await rm(home, { recursive: true, force: true });
  }
}
