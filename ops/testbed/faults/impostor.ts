// A second process with the id of an existing node, at its own address: simulates a copied configuration file.
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { kindOf, run } from '../../../lab/index.ts';
import { Failure } from '../../cli/failure.ts';
import { ports } from '../../client/ports.ts';
import type { Cluster } from '../nodes/cluster.ts';
import { namedFiles, nodeConfig } from '../nodes/node-config.ts';
import { nodeFiles } from '../state/layout.ts';
import { usesTls } from '../state/record.ts';

/** Last number of the impostor's IP address; no node uses it. */
const hostNumber = 250;
/** Time that the process may take to exit after SIGKILL. */
const endTimeoutMs = 10_000;

export class Impostor {
  readonly #folder: string;
  readonly #child: ChildProcess;
  readonly address: string;

  private constructor(folder: string, child: ChildProcess, address: string) {
    this.#folder = folder;
    this.#child = child;
    this.address = address;
  }

  static async start({ record, folder, engramOutside }: Cluster, id: string): Promise<Impostor> {
    const host = record.hosts.find((candidate) => candidate.id === id);
    if (host === undefined) throw new Failure('usage', `Unexpected node \`${id}\``);
    const address = host.address.replace(/\d+$/, String(hostNumber));
    // The address is kept until the cluster ends: nothing else uses it.
    if (kindOf(record).isIsolated)
      await run(['ip', 'address', 'replace', `${address}/24`, 'dev', 'br0']);
    const own = join(folder, `impostor-of-${id}`);
    mkdirSync(own, { recursive: true });
    const config = join(own, 'engram.toml');
    // It needs the cluster's shared secret, or the other nodes would ignore it.
    const { faults: _, ...files } = namedFiles(
      { ...nodeFiles(folder, id), data: join(own, 'data') },
      { isKeyed: record.apiKey !== undefined, tls: usesTls(record) },
    );
    writeFileSync(config, nodeConfig(record.profile, record.hosts, { ...host, address }, files));
    const log = openSync(join(own, 'log.jsonl'), 'a', 0o600);
    const child = spawn(
      process.env['ENGRAM_BIN'] ?? engramOutside(id),
      ['start', '--config', config, '--exit-with-parent'],
      {
        env: {
          ...process.env,
          ENGRAM_DATA_DIR: join(own, 'data'),
          ENGRAM_HTTP_BIND: address,
          ENGRAM_SWIM_BIND: `${address}:${ports.swim}`,
          ENGRAM_CLUSTER_ADVERTISE_ADDR: `${address}:${ports.swim}`,
          ENGRAM_HOSTS: join(folder, 'hosts'),
        },
        stdio: ['pipe', 'ignore', log],
      },
    );
    closeSync(log);
    child.stdin?.on('error', () => {});
    child.on('error', () => {});
    return new Impostor(own, child, address);
  }

  /** State of its process. */
  get state(): string {
    const { exitCode, signalCode } = this.#child;
    if (exitCode === null && signalCode === null) return 'running';
    return `ended with exit code ${exitCode ?? signalCode}`;
  }

  async end(): Promise<void> {
    if (this.#child.exitCode === null && this.#child.signalCode === null) {
      const gone = once(this.#child, 'exit', { signal: AbortSignal.timeout(endTimeoutMs) });
      this.#child.kill('SIGKILL');
      await gone.catch(() => undefined);
    }
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
