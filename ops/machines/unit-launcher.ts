// Runs `engram` as a systemd service of a machine, and follows its state in the journal.
import { spawn } from 'node:child_process';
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
  readonly #log: string;
  #onLine: (line: string) => void = () => {};

  /** `log`: file that receives the node's log, one line per entry. */
  constructor(machine: Machine, log: string) {
    this.#machine = machine;
    this.#log = log;
  }

  get pid(): number | undefined {
    return this.#machine.isUp ? this.#machine.leader : undefined;
  }

  start(): void {
    if (this.#machine.isUp)
      this.#systemctl('systemctl reset-failed engram; systemctl start engram');
    else this.#onLine('@exited 1');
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
    this.#onLine = onLine;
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
    this.#follow(read);
    this.#machine.listen({ onOff: () => exited(0), onUp: () => this.#follow(read), onGone });
    onLine('@listening');
  }

  /** Reads the journal of this boot until the machine goes off. */
  #follow(read: (entry: Entry) => void): void {
    const [program = '', ...words] = this.#machine.enter([
      // A shutdown stops all processes for a moment. As their parent, nsenter would stop for good, and hold it up.
      ...['setsid', '--fork'],
      ...['journalctl', '--follow', '--no-tail', '--output=json', '--unit=engram'],
      `--output-fields=${fields.join(',')}`,
    ]);
    const journal = spawn(program, words, { stdio: ['ignore', 'pipe', 'ignore'] });
    journal.on('error', () => {});
    // journalctl may be killed in the middle of a line, so only whole ones count.
    let rest = '';
    journal.stdout.setEncoding('utf8').on('data', (text: string) => {
      const lines = `${rest}${text}`.split('\n');
      rest = lines.pop() ?? '';
      for (const line of lines) read(JSON.parse(line) as Entry);
    });
  }

  #systemctl(script: string): void {
    if (!this.#machine.isUp) return;
    const [program = '', ...words] = this.#machine.enter(['sh', '-c', script]);
    const child = spawn(program, words, { stdio: 'ignore' });
    child.on('error', () => {});
  }
}
