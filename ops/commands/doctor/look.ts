// Looks as often as the rule in `next-look.ts` asks for, and says why it takes longer.
import { setTimeout as pause } from 'node:timers/promises';
import { diagnose } from './diagnose.ts';
import type { Facts } from './facts.ts';
import {
  type DiagnosedLook,
  type Diagnosis,
  decideNextLook,
  firstLook,
  type LookOrder,
  longLookMs,
  passingMs,
  type Question,
} from './next-look.ts';

/** Spares the hosts during a wait, and keeps two looks from seeing the same moment of a restart. */
const pollIntervalMs = 500;

const notes: Partial<Record<LookOrder['reason'], string>> = {
  'cut-off': `A host is slow to answer; looking again for up to ${longLookMs / 1_000} s`,
  wait: `A node may still be starting or catching up; looking again for up to ${passingMs / 1_000} s`,
};

export type Clock = {
  /** Milliseconds on a monotonic clock. */
  readonly now: () => number;
  readonly pause: (ms: number) => Promise<void>;
};

export const realClock: Clock = { now: () => performance.now(), pause: (ms) => pause(ms) };

/** `ask` gets the facts, because only they say which node `--node` means. */
export async function lookUntilSure(
  collect: (order: LookOrder) => Promise<Facts>,
  ask: (facts: Facts) => Question,
  say: (line: string) => void,
  clock = realClock,
): Promise<Diagnosis> {
  const looks: DiagnosedLook[] = [];
  let order = firstLook;
  for (;;) {
    const facts = await collect(order);
    const look = { order, facts, findings: diagnose(facts), endedMs: clock.now() };
    const next = decideNextLook(looks, look, ask(facts));
    if ('report' in next) return next.report;
    looks.push(look);
    order = next.again;
    const { reason } = order;
    const isRepeated = looks.some((one) => one.order.reason === reason);
    if (!isRepeated && notes[reason] !== undefined) say(notes[reason]);
    if (isRepeated || reason === 'confirm') await clock.pause(pollIntervalMs);
  }
}
