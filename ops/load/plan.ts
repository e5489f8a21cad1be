// What a load does, read from its options and its workload file.
import { randomBytes } from 'node:crypto';
import { parseDuration } from '../cli/duration.ts';
import { Failure } from '../cli/failure.ts';
import { readNumber } from '../cli/number.ts';
import { readTextFile } from '../cli/text-file.ts';
import { loadDefaults } from './defaults.ts';
import type { Workload } from './workload.ts';
import { parseWorkload } from './workload-file.ts';

/** Only the options that the caller has given: they take precedence over the file, and the file over the defaults. */
export type PlanOptions = Readonly<
  Partial<Record<keyof typeof loadDefaults | 'workload' | 'linger' | 'seed' | 'history', string>>
>;

/** Plain data, because agents get it as JSON. Times are in milliseconds. */
export type RunPlan = {
  readonly workload: Workload;
  readonly rate: number;
  readonly duration: number;
  readonly warmUp: number;
  readonly window: number;
  readonly linger: number;
  readonly batchMax: number;
  readonly connections: number;
  readonly route: string;
  readonly seed: number;
};

/** One of several generators; `index` counts from 0. */
export type Shard = { readonly index: number; readonly count: number };

export function planOf(given: PlanOptions): RunPlan {
  const options = { ...loadDefaults, ...fromFile(given), ...given };
  return {
    workload: workloadOf(options, given.workload !== undefined),
    rate: readNumber(options.rate, '--rate', 0.1, 1_000_000),
    duration: parseDuration(options.for, '--for'),
    warmUp: parseDuration(options.warmUp, '--warm-up'),
    window: parseDuration(options.window, '--window'),
    linger: options.linger === undefined ? 0 : parseDuration(options.linger, '--linger'),
    batchMax: readNumber(options.batch, '--batch', 1, 1_000, true),
    connections: readNumber(options.connections, '--connections', 1, 1_000, true),
    route: options.route,
    seed:
      options.seed === undefined
        ? randomBytes(4).readUInt32LE()
        : readNumber(options.seed, '--seed', 0, 0xffff_ffff, true),
  };
}

function fromFile({ workload: file, rate }: PlanOptions): PlanOptions {
  if (file === undefined) return {};
  const pace = { value: rate ?? loadDefaults.rate, isGiven: rate !== undefined };
  return parseWorkload(readTextFile(file, 'the workload'), file, pace);
}

function workloadOf(options: PlanOptions & typeof loadDefaults, isYcsb: boolean): Workload {
  const { distribution } = options;
  if (!['uniform', 'zipfian', 'latest'].includes(distribution))
    throw new Failure(
      'usage',
      `Unexpected distribution \`${distribution}\`, expected uniform, zipfian or latest`,
    );
  const reads = readNumber(options.reads, '--reads', 0, 1);
  const inserts = readNumber(options.inserts, '--inserts', 0, 1);
  if (reads + inserts > 1 + 1e-9)
    throw new Failure(
      'usage',
      `Unexpected shares of ${reads} reads and ${inserts} inserts, expected at most 1 together`,
    );
  const spaces = readNumber(options.spaces, '--spaces', 1, 1_000, true);
  return {
    reads,
    inserts,
    keys: readNumber(options.keys, '--keys', 1, 10_000_000, true),
    skew: distribution === 'uniform' ? 0 : readNumber(options.skew, '--skew', 0, 0.999),
    favorsLatest: distribution === 'latest',
    ...(isYcsb && distribution === 'zipfian' && { isScrambled: true }),
    spaces: Array.from({ length: spaces }, (_, index) => `load-${index}`),
    valueBytes: readNumber(options.valueBytes, '--value-bytes', 1, 10_000, true),
    ...(options.history === undefined
      ? {}
      : { uniqueIds: `load-${randomBytes(4).toString('hex')}` }),
  };
}

export function parseShard(text: string): Shard {
  const [, index = 0, count = 0] = (/^(\d{1,4})\/(\d{1,4})$/.exec(text) ?? []).map(Number);
  if (index < count) return { index, count };
  throw new Failure(
    'usage',
    `Unexpected --shard \`${text}\`, expected INDEX/COUNT, from 0/4 to 3/4 for example`,
  );
}
