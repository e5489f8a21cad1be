// Reads every acknowledged memory back and counts which ones exist.

import { waitUntil } from '../cli/wait.ts';
import { foreignOf } from '../client/answers/foreign.ts';
import { call, NoAnswer } from '../client/http.ts';
import { errorOf } from '../client/node-api.ts';

/** A memory, and the node on which it must be found. */
export type Reading = {
  readonly memoryId: string;
  readonly space: string;
  readonly node: string;
  readonly url: string;
  /** `local`: reads the node's own copy. `primary`: reads through the API like a client. */
  readonly consistency: 'primary' | 'local';
};

export type ReadResult = {
  readonly reading: Reading;
  /** `unread`: no answer tells whether the memory exists. */
  readonly found: 'present' | 'absent' | 'unread';
  readonly reason?: string;
  /** Another attempt would get the same answer. */
  readonly isLasting?: boolean;
};

/** Time for one answer, and for a node that cannot answer yet. */
const answerTimeoutMs = 6_000;
const readTimeoutMs = 15_000;
const retryIntervalMs = 100;
/** Time for a copy to catch up. */
const catchUpTimeoutMs = 10_000;
const neverCame = `not found after ${catchUpTimeoutMs / 1_000} s`;
const noCopy = 'the node holds no copy';
const atOnce = 48;

/**
 * Reads copies until they have the memories: an acknowledged write is on a majority of them, and reaches the others
 * shortly after. `list` is asked for each round, because copies move. Returns a finding for each of its last readings.
 */
export async function verifyCopies(
  list: () => Promise<readonly Reading[]>,
): Promise<readonly ReadResult[]> {
  const known = new Map<string, ReadResult>();
  const keyOf = ({ node, space, memoryId }: Reading): string => `${node} ${space} ${memoryId}`;
  const isOpen = (reading: Reading): boolean => {
    const finding = known.get(keyOf(reading));
    return finding === undefined || finding.found === 'absent' || finding.reason === noCopy;
  };
  let readings: readonly Reading[] = [];
  let hasNewCopy = false;
  const round = async (): Promise<boolean> => {
    readings = await list();
    hasNewCopy = readings.some((reading) => !known.has(keyOf(reading)));
    for (const finding of await readAll(readings.filter(isOpen)))
      known.set(keyOf(finding.reading), finding);
    return hasNewCopy || !readings.some(isOpen);
  };
  // The time to catch up begins after the first round with a copy, however long that took.
  do await waitUntil(round, { timeoutMs: catchUpTimeoutMs, intervalMs: retryIntervalMs });
  while (hasNewCopy && readings.some(isOpen));
  return readings
    .flatMap((reading) => known.get(keyOf(reading)) ?? [])
    .map((finding) => (finding.found === 'absent' ? { ...finding, reason: neverCame } : finding));
}

/** Gives up on a space of a node once it has answered nothing for as long as one read may take. */
export async function readAll(readings: readonly Reading[]): Promise<readonly ReadResult[]> {
  const findings: ReadResult[] = new Array(readings.length);
  const answeredAt = new Map<string, number>();
  const silent = new Map<string, ReadResult>();
  const read = async (reading: Reading): Promise<ReadResult> => {
    const source = `${reading.node} ${reading.space}`;
    const earlier = silent.get(source);
    if (earlier !== undefined) return { ...earlier, reading };
    const askedAt = performance.now();
    const finding = await readPatiently(reading);
    if (finding.found !== 'unread' || finding.isLasting) answeredAt.set(source, performance.now());
    else if ((answeredAt.get(source) ?? 0) < askedAt) silent.set(source, finding);
    return finding;
  };
  let next = 0;
  const work = async (): Promise<void> => {
    for (let index = next++; index < readings.length; index = next++) {
      const reading = readings[index];
      if (reading !== undefined) findings[index] = await read(reading);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return findings;
}

async function readPatiently(reading: Reading): Promise<ReadResult> {
  let finding: ReadResult = { reading, found: 'unread' };
  await waitUntil(
    async () => {
      finding = await readOnce(reading);
      return finding.found !== 'unread' || finding.isLasting === true;
    },
    { timeoutMs: readTimeoutMs, intervalMs: retryIntervalMs },
  );
  return finding;
}

/** A single attempt; `deadline` in milliseconds. */
export async function readOnce(reading: Reading, timeoutMs = answerTimeoutMs): Promise<ReadResult> {
  const { memoryId, space, url, consistency } = reading;
  const query = new URLSearchParams({ space, consistency });
  try {
    const path = `/api/v1/memories/${encodeURIComponent(memoryId)}?${query}`;
    const answer = await call({ url: `${url}${path}`, timeoutMs });
    const foreign = foreignOf('GET', `${url}${path}`, answer);
    if (foreign !== undefined)
      return { reading, found: 'unread', reason: foreign.message, isLasting: !foreign.isTemporary };
    if (answer.status === 200) return judgeBody(reading, answer.text);
    const error = errorOf(answer);
    if (error?.code === 'MEMORY_NOT_FOUND')
      return { reading, found: 'absent', reason: error.message };
    if (error?.code === 'RESOURCE_NOT_FOUND' && consistency === 'local')
      return { reading, found: 'unread', reason: noCopy, isLasting: true };
    return { reading, found: 'unread', reason: `${answer.status} ${error?.code ?? ''}`.trim() };
  } catch (error) {
    if (!(error instanceof NoAnswer)) throw error;
    return { reading, found: 'unread', reason: error.message };
  }
}

/** `present` requires that the memory has the content that was written. */
function judgeBody(reading: Reading, text: string): ReadResult {
  const { id, content } = JSON.parse(text) as { id?: string; content?: string };
  const right = id === reading.memoryId && content === `load ${reading.memoryId}`;
  return right
    ? { reading, found: 'present' }
    : { reading, found: 'absent', reason: 'different content' };
}
