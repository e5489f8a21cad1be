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
import { listSurveyWords, type RunEngram } from './engram-words.ts';

const checked = z.object({
  chosen: z
    .object({
      snapshot_id: z.string(),
      cut_ms: z.number(),
      cluster_id: z.string().nullable(),
      cluster_epoch: z.int(),
      present_history: z.boolean(),
      nodes: z.array(z.string()),
      holders: z.array(z.string()),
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
  groups: z.array(z.object({ ...span, writes: z.int(), changes: z.array(z.string()).optional() })),
});
const archivedWrites = z.array(z.object({ ...span, entries: z.int(), cluster_epoch: z.string() }));

type BackupQuestion = {
  readonly source: string;
  /** Undefined for the latest moment. */
  readonly targetMs: number | undefined;
  readonly clusterId: string | undefined;
};

export async function askBackups(
  run: RunEngram,
  node: string,
  { source, targetMs, clusterId }: BackupQuestion,
): Promise<BackupAnswer> {
  const result = await run(node, [
    ...['backup', 'check', '--source', source, '--json'],
    ...(targetMs === undefined ? [] : ['--until', `${targetMs / 1_000}`]),
    ...(clusterId === undefined ? [] : ['--cluster-id', clusterId]),
  ]);
  const answer = parseAnswer(checked, result);
  if (answer === undefined) {
    const { lines, hint } = splitError(result);
    throw new Failure('check-failed', `Could not read the backups in ${source} on ${node}`, {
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
      const groups = own.groups.map(({ changes, ...row }) => ({
        ...toGroupWrites(row, row.writes),
        ...(changes && { changes }),
      }));
      return { node, groups, ...(!own.complete && { gap: 'a part of the log is missing' }) };
    }
    archived ??= run(node, words);
    const rows = parseAnswer(archivedWrites, await archived);
    const groups = (rows ?? [])
      .filter(({ cluster_epoch }) => clusterId === undefined || cluster_epoch === history)
      .map((row) => toGroupWrites(row, row.entries));
    const limit = rows ? 'only archived writes are counted' : 'the archive cannot be read either';
    const reason = own === undefined ? 'the log cannot be read' : 'the data directory is empty';
    return { node, groups, gap: `${reason}, and ${limit}` };
  };
  return await Promise.all(hosts.map(count));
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
