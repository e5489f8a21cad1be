// Calls jq synchronously, so that judging stays a pure function.
import type { MessagePort, Worker } from 'node:worker_threads';
import type { JqAnswer, JqQuestion } from './jq-question.ts';

/** Path of the worker in the bundle; not defined when running from the sources. */
declare const RUNBOOK_JQ_WORKER: string | undefined;

/** Timeout in milliseconds for one filter on one output; longer while the host gives the worker no time to compute. */
const answerMs = 5000;
/** Timeout for anything on a busy host, such as the start of the worker. */
const startMs = 30_000;

/** Trouble of the host, not of a page. */
class NoJq extends Error {
  override readonly name = 'NoJq';
}

/** jq's error message for an invalid filter; undefined if it is valid. Throws if the host does not let jq start. */
export function jqProblem(filter: string): string | undefined {
  const answer = ask({ filter });
  if (answer.kind === 'unavailable') throw new NoJq(`Cannot check jq filters: ${answer.reason}`);
  return answer.kind === 'no-filter' || answer.kind === 'crash' ? answer.reason : undefined;
}

/** Runs a filter on a JSON document, without access to the environment, files or further input. */
export function runJq(filter: string, json: string): Exclude<JqAnswer, { kind: 'unavailable' }> {
  const answer = ask({ filter, json });
  return answer.kind === 'unavailable' ? { ...answer, kind: 'crash' } : answer;
}

interface Thread {
  readonly worker: Worker;
  readonly port: MessagePort;
  readonly flag: Int32Array;
  readonly receive: (port: MessagePort) => { readonly message: unknown } | undefined;
}

let thread: Thread | undefined;

function workerFile(): URL {
  const file = typeof RUNBOOK_JQ_WORKER === 'undefined' ? './jq-worker.ts' : RUNBOOK_JQ_WORKER;
  return new URL(file, import.meta.url);
}

function ask(question: JqQuestion): JqAnswer {
  thread ??= start();
  if (thread === undefined)
    return { kind: 'unavailable', reason: `jq did not start within ${startMs / 1000}s` };
  const { worker, port, flag, receive } = thread;
  Atomics.store(flag, 0, 0);
  port.postMessage(question);
  waitForAnswer(flag);
  const answer = receive(port)?.message as JqAnswer | undefined;
  if (answer !== undefined && answer.kind !== 'crash' && answer.kind !== 'unavailable')
    return answer;
  // After a timeout or a crash the worker cannot be reused.
  thread = undefined;
  void worker.terminate();
  return answer ?? { kind: 'crash', reason: `no answer within ${answerMs / 1000}s` };
}

/** This thread does not compute meanwhile, so all processor time is the worker's. */
function waitForAnswer(flag: Int32Array): void {
  const begun = process.cpuUsage();
  for (let waitedMs = 0; waitedMs < startMs; waitedMs += answerMs) {
    let state = Atomics.wait(flag, 0, 0, answerMs);
    // The notification of the answer before may come late, so only the flag says that this one is there.
    while (state === 'ok') state = Atomics.wait(flag, 0, 0, answerMs);
    if (state === 'not-equal') return;
    const { user, system } = process.cpuUsage(begun);
    if ((user + system) / 1000 > answerMs / 2) return;
  }
}

/** Undefined if the worker did not start in time. */
function start(): Thread | undefined {
  const { MessageChannel, receiveMessageOnPort, Worker } =
    process.getBuiltinModule('node:worker_threads');
  const { port1, port2 } = new MessageChannel();
  const flag = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(workerFile(), {
    // Failing to reserve the default, which is many times as much, would end the whole process.
    resourceLimits: { codeRangeSizeMb: 16 },
    workerData: { port: port2, flag },
    transferList: [port2],
    env: {},
    // jq's own output must not appear on the runner's terminal.
    stdout: true,
    stderr: true,
  });
  // The worker must not keep the process alive. Its errors show as a missing answer.
  worker.unref();
  port1.unref();
  worker.on('error', () => undefined);
  if (Atomics.wait(flag, 0, 0, startMs) !== 'timed-out')
    return { worker, port: port1, flag, receive: receiveMessageOnPort };
  void worker.terminate();
  return undefined;
}
