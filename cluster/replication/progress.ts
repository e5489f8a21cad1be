/** What a primary knows about one other copy: nextIndex and matchIndex of Raft (5.3), and what is on its way. */

/**
 * probing: one append at a time, without entries, until an answer says how far the logs agree.
 * streaming: several appends on their way. installing: its log is too far behind, the whole state is needed.
 */
export type ProgressMode = 'probing' | 'streaming' | 'installing';

/** What a primary knows about a copy that is filling: see `refill.ts`. */
export type Refill = {
  readonly token: number;
  /** The end of the primary's log when it heard of it. */
  readonly sequence: number;
  /** The first round of confirmation that began afterwards. */
  readonly round: number;
  isConfirmed: boolean;
};

export type Progress = {
  mode: ProgressMode;
  /** matchIndex: durable there and equal to the primary's log up to here. */
  matched: number;
  /** nextIndex: sequence of the next entry to send. */
  next: number;
  /** While the whole state is on its way: where that stands; the entries behind it must still be there afterwards. */
  stateAt: number | null;
  /** Last sequences of the appends that are on their way, rising. */
  inFlight: number[];
  /** When something was last sent, and when the oldest unanswered append was. */
  sentAt: number;
  waitingSince: number | null;
  answeredAt: number | null;
  /** Its node was away and is back, and has not answered since: it may have lost everything. Only the status asks. */
  isBack: boolean;
  /** What its last answer said that it has, if that is less than it had acknowledged; else null. */
  doubt: number | null;
  refill: Refill | null;
  /** The highest commit that was sent to it, and since when there is a higher one that no append has carried. */
  commitSent: number;
  commitOwedSince: number | null;
};

/** A new primary assumes that every copy has its log; one that has not refuses the first append. */
export function newProgress(lastSequence: number): Progress {
  return {
    mode: 'streaming',
    matched: 0,
    next: lastSequence + 1,
    stateAt: null,
    inFlight: [],
    sentAt: Number.NEGATIVE_INFINITY,
    waitingSince: null,
    answeredAt: null,
    isBack: false,
    doubt: null,
    refill: null,
    commitSent: 0,
    commitOwedSince: null,
  };
}

/** The progress of a copy whose answers count; undefined for a filling one until the primary is confirmed. */
export function counted(progress: Progress | undefined): Progress | undefined {
  return progress?.refill?.isConfirmed === false ? undefined : progress;
}

/** The copy agrees up to `sequence`. */
export function noteAgreement(progress: Progress, sequence: number, now: number): void {
  progress.answeredAt = now;
  progress.isBack = false;
  progress.doubt = null;
  progress.matched = Math.max(progress.matched, sequence);
  progress.next = Math.max(progress.next, progress.matched + 1);
  progress.inFlight = progress.inFlight.filter((last) => last > progress.matched);
  progress.waitingSince = progress.inFlight.length > 0 ? now : null;
  progress.mode = 'streaming';
  progress.stateAt = null;
}

/**
 * The copy does not agree; `hint` is where to probe next. If that is less than it has acknowledged, it may be an answer
 * from before, so it is probed once more; if it repeats it, it has lost its disk and what it had acknowledged is void.
 */
export function noteDisagreement(progress: Progress, hint: number, now: number): void {
  progress.answeredAt = now;
  progress.isBack = false;
  if (progress.mode === 'installing') return;
  if (hint < progress.matched) {
    if (progress.doubt !== null) progress.matched = hint;
    progress.doubt = progress.doubt === null ? hint : null;
  }
  const asked = Math.min(hint, progress.next - 2);
  startProbing(progress, Math.max(progress.matched, asked, 0) + 1);
}

/** Nothing came back in time: what was on its way counts as lost. */
export function noteSilence(progress: Progress): void {
  startProbing(progress, progress.matched + 1);
}

function startProbing(progress: Progress, next: number): void {
  progress.mode = 'probing';
  progress.stateAt = null;
  progress.next = next;
  progress.inFlight = [];
  progress.waitingSince = null;
}
