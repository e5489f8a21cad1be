// The supervisor is the process that runs a lab, inside its sandbox. It reads a spec from stdin, lets its program start
// the hosts, and serves requests until its time is over. It cleans nothing up: the reaper does.
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import type { LabRecord } from '../state/record.ts';
import type { LabStore } from '../state/store.ts';
import { type ControlRequest, serveControl } from './control.ts';
import type { LabSpec, Problem, StartEvent } from './protocol.ts';

/** What a program supplies to have its lab supervised. */
export type Supervised<R extends LabRecord, Spec, Ready> = {
  /** Brings the lab up, and publishes its record. The command gets the result. */
  start(spec: Spec, supervisor: Supervisor<R>): Promise<Ready>;
  /** Also gets errors that are bugs. */
  explain(error: unknown): Problem;
};

export class Supervisor<R extends LabRecord> {
  readonly folder: string;
  readonly #store: LabStore<R>;
  readonly #explain: (error: unknown) => Problem;
  #timer: NodeJS.Timeout | undefined;

  constructor(store: LabStore<R>, folder: string, explain: (error: unknown) => Problem) {
    this.folder = folder;
    this.#store = store;
    this.#explain = explain;
  }

  get isPublished(): boolean {
    return this.#timer !== undefined;
  }

  /** Tells the starting command what is being done. */
  report(stage: string): void {
    emit({ stage });
  }

  /** Serves the control socket. `answer` gets every request but the one to end the lab. */
  listen(answer: (request: ControlRequest) => Promise<object>): Promise<void> {
    return serveControl(this.folder, this.#explain, async (request) => {
      if (request.method !== 'POST' || request.path !== '/end') return await answer(request);
      setImmediate(() => this.end('a command has asked for it'));
      return { message: 'ending' };
    });
  }

  /** Shows the record to other commands, and ends the lab at the record's time. */
  publish(record: R): void {
    this.#store.write(this.folder, record);
    this.stopClock();
    this.#timer = setTimeout(() => this.end('its time is over'), record.endsAt - Date.now());
  }

  /** The lab does not end by its time until the next record is published. */
  stopClock(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
  }

  end(reason: string): never {
    note(`ended: ${reason}`);
    process.exit();
  }
}

/** Resolves after the start. A lab whose start fails stays only if its record has been published. */
export async function supervise<R extends LabRecord, Spec extends LabSpec<R>, Ready>(
  store: LabStore<R>,
  folder: string,
  { start, explain }: Supervised<R, Spec, Ready>,
): Promise<void> {
  const supervisor = new Supervisor(store, folder, explain);
  const lines = createInterface({ input: process.stdin });
  lines.on('close', () => supervisor.end('its stdin has ended'));
  const [line] = (await once(lines, 'line')) as [string];
  try {
    emit({ value: await start(JSON.parse(line) as Spec, supervisor), stays: true });
  } catch (error) {
    emit({ problem: explain(error), stays: supervisor.isPublished });
  }
}

/** Writes to the supervisor's log. */
export function note(text: string): void {
  process.stderr.write(`${new Date().toISOString()} ${text}\n`);
}

function emit(event: StartEvent<unknown>): void {
  process.stdout.write(`${JSON.stringify(event)}\n`);
}
