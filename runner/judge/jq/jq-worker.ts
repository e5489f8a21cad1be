// Runs jq in a worker thread, so that an endless filter cannot block the runner and the caller can wait synchronously.
// Loaded when the first page with a `jq expect` block is read or judged.
import { type MessagePort, workerData } from 'node:worker_threads';
import type { JqQuestion } from './jq-question.ts';
import { answerSafely, started } from './jq-wasm.ts';

const { port, flag }: { readonly port: MessagePort; readonly flag: Int32Array } = workerData;

function notify(): void {
  Atomics.store(flag, 0, 1);
  Atomics.notify(flag, 0);
}

port.on('message', async (question: JqQuestion) => {
  port.postMessage(await answerSafely(question));
  notify();
});
// Signals that the thread is ready.
void started.then(notify);
