// Runs jq in a worker thread, so that an endless filter cannot block the runner and the caller can wait synchronously.
// Loaded when the first page with a `jq expect` block is read or judged. As a process of its own, it answers one question.
import { readFileSync, writeFileSync } from 'node:fs';
import { isMainThread, type MessagePort, workerData } from 'node:worker_threads';
import type { JqQuestion } from './jq-question.ts';
import { answerSafely, started } from './jq-wasm.ts';

function serve({ port, flag }: { readonly port: MessagePort; readonly flag: Int32Array }): void {
  const notify = (): void => {
    Atomics.store(flag, 0, 1);
    Atomics.notify(flag, 0);
  };
  port.on('message', async (question: JqQuestion) => {
    port.postMessage(await answerSafely(question));
    notify();
  });
  // Signals that the thread is ready.
  void started.then(notify);
}

if (isMainThread) {
  // Standard output belongs to jq.
  void answerSafely(JSON.parse(readFileSync(0, 'utf8'))).then((result) =>
    writeFileSync(3, JSON.stringify(result)),
  );
} else serve(workerData);
