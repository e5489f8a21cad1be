// One write: tries one node after the other with the same id until the write is acknowledged or times out.
import { foreignOf } from '../client/answers/foreign.ts';
import type { HttpResponse } from '../client/http.ts';
import { call, NoAnswer } from '../client/http.ts';
import { errorOf } from '../client/node-api.ts';
import type { Outcome } from './history.ts';
import { sendOverWires } from './wire-pool.ts';

export type WriteTarget = { readonly id: string; readonly url: string };

export type Write = {
  readonly space: string;
  readonly memoryId: string;
  /** In the order of attempts; at least one. */
  readonly targets: readonly WriteTarget[];
  /** Milliseconds for the whole operation. */
  readonly timeoutMs: number;
};

/**
 * Milliseconds to wait for one node before asking the next one as well (a hedged request). The first attempt stays
 * open: if slow ones were given up, an overloaded cluster would only ever work on requests that nobody waits for.
 */
const hedgeAfterMs = 1_500;
/** Shortest attempt: with less time left, it could only make a known outcome unknown. */
const shortestAttemptMs = 100;
/**
 * Milliseconds between rounds over all nodes, doubled up to a maximum. During an outage hundreds of due operations wait
 * here, and retries without a pause could keep the cluster from recovering. New operations still start at the load's
 * rate, so the end of the outage is detected immediately.
 */
const firstPauseMs = 500;
const longestPauseMs = 2_000;

type Attempt = 'acknowledged' | 'not-applied' | 'maybe-applied' | 'refused';

/** Resolves with the outcome of the write, and the node that acknowledged it or was tried last; empty if none was. */
export async function writeOnce(
  write: Write,
): Promise<{ readonly outcome: Outcome; readonly node: string }> {
  const end = performance.now() + write.timeoutMs;
  const left = (): number => Math.max(0, end - performance.now());
  const attempts = new Attempts(write);
  for (
    let turn = 0;
    turn === 0 || (!attempts.isDecided && left() >= shortestAttemptMs);
    turn += 1
  ) {
    const target = write.targets[turn % write.targets.length];
    if (target === undefined) break;
    await attempts.wait(Math.min(hedgeAfterMs, left()), attempts.start(target, left()));
    if (turn % write.targets.length < write.targets.length - 1) continue;
    const rounds = Math.floor(turn / write.targets.length);
    const longest =
      Math.min(longestPauseMs, firstPauseMs * 2 ** rounds) * (0.5 + Math.random() / 2);
    await attempts.wait(Math.min(longest, left()));
  }
  return await attempts.finish();
}

/** The attempts of one write, at most one at a time for each node. */
class Attempts {
  readonly #write: Write;
  readonly #open = new Map<WriteTarget, Promise<void>>();
  readonly #decided = Promise.withResolvers<void>();
  readonly #over = new AbortController();
  #isDecided = false;
  #outcome: Outcome = 'fail';
  #node = '';

  constructor(write: Write) {
    this.#write = write;
  }

  /** True once a node has acknowledged the write, or refused it for good. */
  get isDecided(): boolean {
    return this.#isDecided;
  }

  /** Resolves when the node has answered; at once if it has an earlier attempt open. */
  async start(target: WriteTarget, timeoutMs: number): Promise<void> {
    if (this.#open.has(target)) return;
    this.#node = target.id;
    const answered = attemptWrite(this.#write, target, timeoutMs, this.#over.signal).then(
      (attempt) => this.#note(target, attempt),
    );
    this.#open.set(target, answered);
    await answered;
  }

  /** Waits for this many milliseconds, but no longer than until the write is decided or `event` has happened. */
  async wait(milliseconds: number, event?: Promise<void>): Promise<void> {
    const { promise: due, resolve } = Promise.withResolvers<void>();
    const timer = setTimeout(resolve, milliseconds);
    await Promise.race([due, this.#decided.promise, event ?? due]).finally(() =>
      clearTimeout(timer),
    );
  }

  /** Waits for the open attempts unless the write is decided. Those that are given up may still be applied. */
  async finish(): Promise<{ readonly outcome: Outcome; readonly node: string }> {
    await Promise.race([this.#decided.promise, Promise.all(this.#open.values())]);
    if (this.#open.size > 0) this.#over.abort();
    await Promise.all(this.#open.values());
    return { outcome: this.#outcome, node: this.#node };
  }

  #note(target: WriteTarget, attempt: Attempt): void {
    this.#open.delete(target);
    if (this.#outcome === 'ok' || attempt === 'not-applied') return;
    if (attempt === 'maybe-applied') {
      this.#outcome = 'unknown';
      return;
    }
    if (attempt === 'acknowledged') this.#outcome = 'ok';
    this.#node = target.id;
    this.#isDecided = true;
    this.#decided.resolve();
  }
}

/**
 * Like `writeOnce`, with at most `size` writes under way, as in a client with a connection pool. The others wait, and
 * their deadline runs meanwhile. Without a bound, an outage opens hundreds of connections, whose TLS handshakes can
 * keep a busy node from recovering.
 */
export function pooledWrites(size: number): typeof writeOnce {
  const waiting: (() => void)[] = [];
  let free = size;
  return async (write) => {
    const end = performance.now() + write.timeoutMs;
    if (free > 0) free -= 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      const timeoutMs = end - performance.now();
      return timeoutMs < shortestAttemptMs
        ? { outcome: 'fail', node: '' }
        : await writeOnce({ ...write, timeoutMs });
    } finally {
      const next = waiting.shift();
      if (next === undefined) free += 1;
      else next();
    }
  };
}

async function attemptWrite(
  write: Write,
  target: WriteTarget,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<Attempt> {
  const body = {
    id: write.memoryId,
    content: `load ${write.memoryId}`,
    memory_space_id: write.space,
  };
  try {
    const url = `${target.url}/api/v1/memories/remember`;
    const within = Math.max(1, Math.ceil(timeoutMs));
    const answer = await call(
      { method: 'POST', url, body, timeoutMs: within, signal },
      sendOverWires,
    );
    const attempt = judgeAnswer(answer);
    // The success of another program, such as a login page, says nothing about the write.
    const isForeign = foreignOf('POST', url, answer) !== undefined;
    return isForeign && attempt === 'acknowledged' ? 'maybe-applied' : attempt;
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    return error.maySent ? 'maybe-applied' : 'not-applied';
  }
}

/** Only the node's answer can tell that a failed write was not applied. Without it the outcome is unknown. */
export function judgeAnswer(answer: HttpResponse): Attempt {
  if (answer.status >= 200 && answer.status < 300) return 'acknowledged';
  const outcome = errorOf(answer)?.outcome;
  const permanent =
    answer.status >= 400 && answer.status < 500 && answer.status !== 408 && answer.status !== 409;
  if (permanent && outcome !== 'unknown') return 'refused';
  return outcome === 'not_applied' ? 'not-applied' : 'maybe-applied';
}
