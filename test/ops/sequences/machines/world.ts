// A test cluster on machines as the world of a sequence. The command line of a checkout is its black box.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { startCommand } from './process.ts';
import { parseTruth, stumpBytes } from './truth.ts';

const lookScript = readFileSync(new URL('look.sh', import.meta.url), 'utf8');
const settleMs = 12_000;
let clusters = 0;

export async function openMachines(checkout, { size, release }) {
  const name = `sequence-${process.pid}-${++clusters}`;
  const env = { PATH: `${join(checkout, 'node_modules/.bin')}:${process.env.PATH}`, NO_COLOR: '1' };
  const ops = (...words) =>
    execa(join(checkout, 'ops/bin/engram-ops'), words, { cwd: checkout, env });
  const shape = ['--nodes', `${size}`, '--spare', '1', '--spaces', '2', '--version', release];
  const kind = ['--hosts', 'machines', '--keys', '--profile', 'fast', '--ttl', '20m'];
  const { stdout } = await ops('cluster', 'up', '--name', name, ...shape, ...kind, '--json');
  const { shell, nodes } = JSON.parse(stdout);
  return new Machines(
    shell,
    nodes.map(({ id }) => id),
    (...words) => ops(...words, '--cluster', name),
  );
}

class Machines {
  can = { cause: ['off', 'stopped', 'log', 'release', 'export', 'segment'] };
  #shell;
  #names;
  #control;
  #off = new Set();
  #served = new Set();
  #serving = [];
  #writes = 0;
  /** How long the last plan took, which is about as long as a run looks before it takes its marks. */
  #planMs = 500;

  constructor(shell, names, control) {
    this.#shell = shell;
    this.#names = names;
    this.#control = control;
  }

  async close() {
    await this.#control('cluster', 'down');
  }

  async look() {
    const on = this.#names.filter((name) => !this.#off.has(name));
    const truth = parseTruth((await this.#bash(lookScript, on)).stdout, {
      names: this.#names,
      off: this.#off,
      served: this.#served,
    });
    this.#serving = on.filter(
      (name) => truth.members?.[name] === 'alive' && truth.hosts[name].process,
    );
    return truth;
  }

  async lookUntil(condition) {
    const deadline = Date.now() + settleMs;
    for (;;) {
      const truth = await this.look();
      if (condition(truth) || Date.now() > deadline) return truth;
      await sleep(500);
    }
  }

  async write(id) {
    const turn = this.#writes++;
    const node = this.#serving[turn % this.#serving.length] ?? this.#names[0];
    const script = `. ~/.config/engram-ops.env
      curl -fsS --max-time 3 -H "Authorization: Bearer $ENGRAM_API_KEY" --json "$2" "$1"`;
    const url = `http://${node}:7432/api/v1/memories/remember?space=space-${turn % 2}`;
    const body = JSON.stringify({ id, content: id });
    return (await this.#bash(script, [url, body], { reject: false })).exitCode === 0;
  }

  /** A whole second that lies after everything so far, and before everything to come. */
  async moment() {
    const time = Math.ceil((Date.now() + 50) / 1_000);
    await sleep(time * 1_000 + 50 - Date.now());
    return time;
  }

  start(words, { operator, hold }) {
    const began = Date.now();
    const bash = (script, values, options) => this.#bash(script, values, options);
    const started = startCommand(bash, words, { operator, hold, planMs: this.#planMs });
    if (!words.includes('--dry-run')) return started;
    const ended = started.ended.finally(() => {
      this.#planMs = Date.now() - began;
    });
    return { ...started, ended };
  }

  async cause({ what, node, snapshot, isEverywhere, release }) {
    const exported = `/mnt/backups/${snapshot}/${isEverywhere ? '*' : node}`;
    const firstSegment = '$(ls /var/lib/engram/data/wal/*.log | head -n 1)';
    if (what === 'off') {
      await this.#bash('timeout 5 ssh "$1" sudo systemctl poweroff -f; ssh -O exit "$1"; true', [
        node,
      ]);
      this.#off.add(node);
    } else if (what === 'stopped') await this.#asRoot(node, 'systemctl stop engram');
    else if (what === 'log')
      await this.#asRoot(
        node,
        `systemctl stop engram; printf damaged | dd of=${firstSegment} bs=1 seek=200 conv=notrunc`,
      );
    else if (what === 'release')
      await this.#asRoot(node, `mv /opt/engram/releases/${release}/engram /root/`);
    else if (what === 'export')
      await this.#bash('sudo sh -c "$1"', [
        `truncate -c -s ${stumpBytes} ${exported}/space-0.jsonl`,
      ]);
    else await this.#bash('sudo sh -c "$1"', [`rm -f /mnt/backups/wal/${node}/*/wal-*.log`]);
  }

  async mend({ what, node, release }) {
    if (what === 'stopped') return await this.#asRoot(node, 'systemctl start engram');
    if (this.#off.delete(node)) {
      await this.#control('node', 'boot', node);
      // A node that should stay out has this long to get in.
      await sleep(4_000);
    }
    if (what === 'release')
      await this.#asRoot(node, `mv /root/engram /opt/engram/releases/${release}/`);
  }

  #asRoot(node, script) {
    return this.#bash('ssh "$1" sudo sh -e <<< "$2"', [node, script]);
  }

  /** Runs a script on the operator's machine. */
  #bash(script, values, options = {}) {
    const command = `exec ${this.#shell} env -u ENGRAM_OPS_HOME NO_COLOR=1 bash -c "$@"`;
    return execa('sh', ['-c', command, 'sh', script, 'bash', ...values], {
      stdin: 'ignore',
      ...options,
    });
  }
}
