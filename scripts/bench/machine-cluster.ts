// Three machines with keys and TLS, on which an operator's commands are timed, and the troubles of one of them.
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { whyNoMachines } from '../../ops/testbed/index.ts';

export type Situation = {
  readonly name: string;
  /** A script for the operator's machine, which ends when the trouble has begun. */
  readonly cause: string;
  /** What `doctor` must print. The time of another answer would mean nothing. */
  readonly answer: string;
};

const awaitLoss = `until engram-ops api GET /cluster/members --node node-1 |
  jq -e '.members[] | select(.id == "node-3") | .state != "alive" and .state != "suspect"'; do sleep 0.5; done`;

/** Each can follow the one before it. */
export const situations: readonly Situation[] = [
  {
    name: 'a node that is stopped',
    cause: `ssh node-3 sudo systemctl stop engram; ${awaitLoss}`,
    answer: 'service-stopped  node-3',
  },
  {
    // The node is told to listen on an address that its host lacks, which only a start finds out.
    name: 'a node that keeps crashing',
    cause: `ssh node-3 sudo sh -e <<'END'
mkdir -p /etc/systemd/system/engram.service.d
printf '[Service]\\nEnvironment=ENGRAM_HTTP_BIND=192.0.2.1:7432\\n' >/etc/systemd/system/engram.service.d/bind.conf
systemctl daemon-reload
systemctl restart engram
until [ "$(systemctl show engram --value -p NRestarts)" -ge 3 ]; do sleep 0.5; done
END`,
    answer: 'service-crashing  node-3',
  },
  {
    name: 'a host that is off',
    cause: `ssh node-3 sudo systemctl poweroff || [ $? = 255 ]
while ssh -o ControlPath=none -o ConnectTimeout=1 node-3 true; do sleep 0.5; done
${awaitLoss}`,
    answer: 'host-unreachable  node-3',
  },
];

const scriptMs = 120_000;

/** Says so if it cannot. */
export async function canRunMachines(): Promise<boolean> {
  const obstacle = await whyNoMachines(tmpdir());
  if (obstacle !== undefined) console.log('Not measured: this host cannot run test machines');
  return obstacle === undefined;
}

export class MachineCluster implements AsyncDisposable {
  readonly #program: string;
  readonly #home: string;

  private constructor(checkout: string, home: string) {
    this.#program = join(checkout, 'ops/bin/engram-ops');
    this.#home = home;
  }

  /** Starts it with the programs of a checkout. */
  static async start(checkout: string): Promise<MachineCluster> {
    const cluster = new MachineCluster(checkout, await mkdtemp(join(tmpdir(), 'bench-')));
    try {
      await cluster.#call(['up', '--hosts', 'machines', '--nodes', '3', '--keys', '--tls']);
      return cluster;
    } catch (error) {
      await cluster[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Also opens the operator's shared connections, as an earlier command would have. */
  async enter({ cause }: Situation): Promise<void> {
    await this.#runAsOperator(`set -e\n${cause}\nengram-ops doctor || true`);
  }

  /** Resolves to the milliseconds of a command on the operator's machine, and to its output. */
  async time(command: string): Promise<{ readonly ms: number; readonly output: string }> {
    const output = await this.#runAsOperator(
      `start=$(date +%s%3N)\n${command}\necho $(($(date +%s%3N) - start))`,
    );
    return { ms: Number(output.split('\n').at(-1)), output };
  }

  async timeDoctor({ answer }: Situation): Promise<number> {
    const { ms, output } = await this.time('engram-ops doctor --first');
    if (output.includes(answer)) return ms;
    throw new Error(`Unexpected answer of doctor, expected \`${answer}\`:\n${output}`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#call(['down', '--all']);
    await rm(this.#home, { recursive: true, force: true });
  }

  #runAsOperator(script: string): Promise<string> {
    return this.#call(['exec', '--', 'sh', '-c', script], scriptMs);
  }

  async #call(args: readonly string[], timeout = 0): Promise<string> {
    const env = { ENGRAM_OPS_HOME: this.#home };
    return (await execa(this.#program, ['cluster', ...args], { env, timeout })).stdout;
  }
}
