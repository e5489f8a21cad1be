// Runs `engram` as a systemd service of a machine, and follows its state in the journal.
import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import type { Launcher } from '../supervisor/launcher.ts';
import type { Machine } from './machine.ts';

/** Message ids of systemd; see systemd.journal-fields(7). */
const messages = {
  /** Only logged if the process failed. */
  processExited: '98e322203f7a4ed290d09fe03c09fe15',
  endedWell: '7ad2d189f7e94e70a38c781354912448',
} as const;

const fields = [
  'MESSAGE',
  'MESSAGE_ID',
  'SYSLOG_IDENTIFIER',
  '_PID',
  'EXIT_CODE',
  'EXIT_STATUS',
] as const;

type Entry = Readonly<Partial<Record<(typeof fields)[number], string>>>;

export class UnitLauncher implements Launcher {
  readonly #machine: Machine;
  readonly #journal: ChildProcess;
  readonly #log: string;

  /** `log`: file that receives the node's log, one line per entry. */
  constructor(machine: Machine, log: string) {
    this.#machine = machine;
    this.#log = log;
    const follow = ['journalctl', '--follow', '--no-tail', '--output=json', '--unit=engram'];
    const [program = '', ...words] = machine.enter([
      ...follow,
      `--output-fields=${fields.join(',')}`,
    ]);
    this.#journal = spawn(program, words, { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#journal.on('error', () => {});
  }

  get pid(): number {
    return this.#machine.leader;
  }

  start(): void {
    this.#systemctl('systemctl reset-failed engram; systemctl start engram');
  }

  signal(name: string): void {
    const kill = `systemctl kill --kill-whom=main --signal=${name} engram`;
    // systemd would restart a killed service, but after `kill` the node must stay down.
    this.#systemctl(name === 'KILL' ? `${kill}; systemctl stop engram` : kill);
  }

  end(): void {
    this.#machine.end();
  }

  listen(onLine: (line: string) => void, onGone: (reason: string) => void): void {
    let pid: string | undefined;
    const exited = (code: number): void => {
      if (pid === undefined) return;
      pid = undefined;
      onLine(`@exited ${code}`);
    };
    const read = (entry: Entry): void => {
      const { MESSAGE: text = '', MESSAGE_ID: id, SYSLOG_IDENTIFIER: who } = entry;
      if (who === 'engram') {
        if (entry._PID !== undefined && entry._PID !== pid) {
          pid = entry._PID;
          onLine(`@started ${pid}`);
        }
        appendFileSync(this.#log, `${text}\n`);
        // The service discards stdout, where the node reports that it is ready, so its log entry is used instead.
        onLine(text.includes('"message":"node-started"') ? '{"event":"ready"}' : text);
      } else if (id === messages.endedWell) exited(0);
      else if (id === messages.processExited) {
        const status = Number(entry.EXIT_STATUS);
        exited(entry.EXIT_CODE === 'exited' ? status : 128 + status);
      }
    };
    if (this.#journal.stdout === null) throw new Error('the journal has no stdout');
    // journalctl may be killed in the middle of a line, so only whole ones count.
    let rest = '';
    this.#journal.stdout.setEncoding('utf8').on('data', (text: string) => {
      const lines = `${rest}${text}`.split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) read(JSON.parse(line) as Entry);
    });
    this.#machine.onGone(onGone);
    onLine('@listening');
  }

  #systemctl(script: string): void {
    const [program = '', ...words] = this.#machine.enter(['sh', '-c', script]);
    const child = spawn(program, words, { stdio: 'ignore' });
    child.on('error', () => {});
  }
}
