// What `engram` on the nodes is asked before a restore: what can be restored, whether it works, and what it would lose.
import * as z from 'zod';
import { Failure } from '../../cli/failure.ts';
import type { ProcessResult } from '../../cli/run-program.ts';
import type {
  BackupAnswer,
  FailedTrial,
  NodeData,
  RestoreRequest,
  WriteCount,
} from '../../procedures/backup/state.ts';
import { listLines } from '../../procedures/snapshot/on-node.ts';
import { isUnknownToRelease, listSurveyWords, type RunEngram } from './engram-words.ts';
import { listOwnExports } from './exports.ts';

const checked = z.object({
  chosen: z
    .object({
      snapshot_id: z.string(),
      cut_ms: z.number(),
      cluster_id: z.string().nullable(),
      cluster_epoch: z.int(),
      present_history: z.boolean(),
      nodes: z.array(z.string()),
      holders: z.array(z.string()).optional(),
      missing_nodes: z.array(z.string()),
      reach_ms: z.number(),
      logs_broken: z.boolean(),
      problem: z.string().nullable(),
    })
    .nullable(),
  passed_over: z.array(z.object({ snapshot_id: z.string(), faults: z.array(z.string()) })),
  faults: z.array(z.string()),
  highest_epoch: z.int(),
});

const span = { group: z.string(), first_at: z.string(), last_at: z.string() };
const ownWrites = z.object({
  complete: z.boolean(),
  groups: z.array(z.object({ ...span, writes: z.int() })),
});
const archivedWrites = z.array(z.object({ ...span, entries: z.int(), cluster_epoch: z.string() }));

export type BackupQuestion = {
  readonly source: string;
  /** Undefined for the latest moment. */
  readonly targetMs: number | undefined;
  readonly clusterId: string | undefined;
  /** All nodes, by which the exports of other clusters are told apart on an older release. */
  readonly nodes: readonly string[];
};

type Reader = Pick<NodeData, 'node' | 'epoch' | 'clusterId'>;

export async function askBackups(
  run: RunEngram,
  reader: Reader,
  question: BackupQuestion,
): Promise<BackupAnswer> {
  const { source, targetMs, clusterId } = question;
  const result = await run(reader.node, [
    ...['backup', 'check', '--source', source, '--json'],
    ...(targetMs === undefined ? [] : ['--until', `${targetMs / 1_000}`]),
    ...(clusterId === undefined ? [] : ['--cluster-id', clusterId]),
  ]);
  if (isUnknownToRelease(result)) return await listBackups(run, reader, question);
  const answer = parseAnswer(checked, result);
  if (answer === undefined) {
    const { lines, hint } = splitError(result);
    throw new Failure('check-failed', `Could not read the backups in ${source} on ${reader.node}`, {
      details: lines,
      hint,
    });
  }
  const { chosen } = answer;
  return {
    chosen:
      chosen === null
        ? undefined
        : {
            snapshot: chosen.snapshot_id,
            cutMs: chosen.cut_ms,
            clusterId: chosen.cluster_id ?? undefined,
            epoch: chosen.cluster_epoch,
            isPresent: chosen.present_history,
            nodes: chosen.nodes,
            holders: chosen.holders,
            missingNodes: chosen.missing_nodes,
            reachMs: chosen.reach_ms,
            areLogsBroken: chosen.logs_broken,
            problem: chosen.problem ?? undefined,
          },
    passedOver: answer.passed_over.map(({ snapshot_id, faults }) => ({
      snapshot: snapshot_id,
      reason: faults[0] ?? '',
    })),
    faults: answer.faults,
    highestEpoch: answer.highest_epoch,
  };
}

/** An older release reads only the manifests. An epoch above the reader's own is that of a restore that was taken back. */
async function listBackups(
  run: RunEngram,
  reader: Reader,
  { source, targetMs = Number.POSITIVE_INFINITY, ...cluster }: BackupQuestion,
): Promise<BackupAnswer> {
  const list = (words: readonly string[]) => run(reader.node, ['backup', ...words]);
  const { rows } = await listOwnExports(list, source, cluster);
  const epoch = reader.clusterId === undefined ? undefined : reader.epoch;
  const row = rows.find(
    ({ restorable, timestamp, cluster_epoch }) =>
      restorable && timestamp <= targetMs / 1_000 && cluster_epoch <= (epoch ?? cluster_epoch),
  );
  const cutMs = Math.round((row?.timestamp ?? 0) * 1_000);
  return {
    chosen: row && {
      snapshot: row.snapshot_id,
      cutMs,
      clusterId: row.cluster_id ?? undefined,
      epoch: row.cluster_epoch,
      isPresent: row.cluster_epoch === (epoch ?? row.cluster_epoch),
      nodes: [...row.nodes, ...row.missing_nodes],
      missingNodes: row.missing_nodes,
      reachMs: cutMs,
      areLogsBroken: false,
      problem: undefined,
    },
    passedOver: [],
    faults: [],
    highestEpoch: Math.max(0, ...rows.map(({ cluster_epoch }) => cluster_epoch)),
    uncheckedOn: reader.node,
  };
}

/** Runs the restore without changing anything. */
export async function tryRestore(
  run: RunEngram,
  nodes: readonly string[],
  words: readonly string[],
): Promise<readonly FailedTrial[]> {
  const trials = nodes.map(async (node) => {
    const result = await run(node, [...words, '--dry-run']);
    return result.code === 0 ? [] : [{ node, ...splitError(result) }];
  });
  return (await Promise.all(trials)).flat();
}

/** Where a node cannot count its own writes, those in the archive are counted. */
export async function countWrites(
  run: RunEngram,
  request: RestoreRequest,
  hosts: readonly NodeData[],
): Promise<readonly WriteCount[]> {
  const words = listSurveyWords(request);
  let archived: Promise<ProcessResult> | undefined;
  const count = async ({ node, clusterId, history }: NodeData): Promise<WriteCount> => {
    const result = await run(node, [...words, '--own']);
    const own = parseAnswer(ownWrites, result);
    if (own !== undefined && clusterId !== undefined) {
      const groups = own.groups.map((row) => toGroupWrites(row, row.writes));
      return { node, groups, ...(!own.complete && { gap: 'a part of the log is missing' }) };
    }
    archived ??= run(node, words);
    const rows = parseAnswer(archivedWrites, await archived);
    const groups = (rows ?? [])
      .filter(({ cluster_epoch }) => clusterId === undefined || cluster_epoch === history)
      .map((row) => toGroupWrites(row, row.entries));
    const limit = rows ? 'only archived writes are counted' : 'the archive cannot be read either';
    return { node, groups, gap: `${explainUncounted(result, own)}, and ${limit}` };
  };
  return await Promise.all(hosts.map(count));
}

function explainUncounted(result: ProcessResult, own: unknown): string {
  if (own !== undefined) return 'the data directory is empty';
  return isUnknownToRelease(result) ? 'the release cannot count them' : 'the log cannot be read';
}

function toGroupWrites(
  row: { readonly group: string; readonly first_at: string; readonly last_at: string },
  writes: number,
) {
  return { group: row.group, writes, firstAt: row.first_at, lastAt: row.last_at };
}

function parseAnswer<Value>(schema: z.ZodType<Value>, { out }: ProcessResult): Value | undefined {
  try {
    return schema.parse(JSON.parse(out));
  } catch {
    return undefined;
  }
}

/** What `engram` has printed, with its hint apart, so that an error has only one. */
export function splitError({ code, err }: ProcessResult): Omit<FailedTrial, 'node'> {
  if (code === null) return { lines: ['it has timed out'], hint: 'allow more time with --within' };
  const lines = listLines(err).filter((line) => !line.startsWith('command terminated with'));
  const isHint = (line: string): boolean => /^\s*hint: /.test(line);
  return {
    lines: lines.filter((line) => !isHint(line)),
    hint: lines.find(isHint)?.replace(/^\s*hint: /, ''),
  };
}
