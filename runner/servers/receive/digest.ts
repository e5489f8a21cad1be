// Collects what is said about alerts without a diagnosis, so that a storm causes few messages.
import type { Message, Notice, NoticeKind } from './message.ts';

const gatherMs = 1_000;
const pauseMs = 10_000;
const mostExamples = 5;

export class Digest {
  readonly #post: (message: Message) => void;
  readonly #notices = new Map<NoticeKind, Notice>();
  #timer: NodeJS.Timeout | undefined;
  #quietUntil = 0;

  constructor(post: (message: Message) => void) {
    this.#post = post;
  }

  has(kind: NoticeKind): boolean {
    return this.#notices.has(kind);
  }

  add(kind: NoticeKind, alerts: number, name: () => string): void {
    const { count = 0, examples = [] } = this.#notices.get(kind) ?? {};
    this.#notices.set(kind, {
      kind,
      count: count + alerts,
      examples: examples.length < mostExamples ? [...new Set([...examples, name()])] : examples,
    });
    this.#timer ??= setTimeout(
      () => this.flush(),
      Math.max(gatherMs, this.#quietUntil - performance.now()),
    );
  }

  flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#quietUntil = performance.now() + pauseMs;
    if (this.#notices.size > 0)
      this.#post({ kind: 'notices', notices: [...this.#notices.values()] });
    this.#notices.clear();
  }
}
