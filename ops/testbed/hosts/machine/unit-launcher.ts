// Runs `engram` as a systemd service of a machine, and follows its state in the journal.
import { appendFileSync } from 'node:fs';
import { followUnit, type Machine, startScript } from '../../../../lab/index.ts';
import type { Launcher } from '../../nodes/launcher.ts';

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
      void startScript(this.#machine, 'systemctl reset-failed engram; systemctl start engram');
    else this.#onLine('@exited 1');
  }

  signal(name: string): void {
    const kill = `systemctl kill --kill-whom=main --signal=${name} engram`;
    // systemd would restart a killed service, but after `kill` the node must stay down.
    void startScript(this.#machine, name === 'KILL' ? `${kill}; systemctl stop engram` : kill);
  }

  listen(onLine: (line: string) => void): void {
    this.#onLine = onLine;
    let pid: string | undefined;
    const exited = (code: number): void => {
      if (pid === undefined) return;
      pid = undefined;
      onLine(`@exited ${code}`);
    };
    const onLog = (text: string, writer: string | undefined): void => {
      if (writer !== undefined && writer !== pid) {
        pid = writer;
        onLine(`@started ${pid}`);
      }
      appendFileSync(this.#log, `${text}\n`);
      // The service discards stdout, where the node reports that it is ready, so its log entry is used instead.
      onLine(text.includes('"message":"node-started"') ? '{"event":"ready"}' : text);
    };
    const follow = (): void => void followUnit(this.#machine, 'engram', { onLog, onExit: exited });
    follow();
    this.#machine.listen({ onOff: () => exited(0), onUp: follow });
    onLine('@listening');
  }
}
