// The arguments of `engram` with which hosts and pods are restored.
import type { ProcessResult } from '../../cli/run-program.ts';
import type { RestoreRequest } from '../../procedures/backup/state.ts';

/** Runs `engram` with these arguments on a host or in a pod. */
export type RunEngram = (node: string, words: readonly string[]) => Promise<ProcessResult>;

type Start = {
  readonly snapshot: string;
  readonly cutMs?: number | undefined;
  readonly epoch: number;
};

/** The moment of the snapshot itself needs no logs. */
export function listRestoreWords(
  { source, targetMs }: RestoreRequest,
  { snapshot, cutMs, epoch }: Start,
): readonly string[] {
  const replay = ['--archive', `${source}/wal`, '--until', `${targetMs / 1_000}`];
  return [
    ...['restore', '--source', source, '--snapshot', snapshot],
    ...(cutMs === targetMs ? [] : replay),
    ...['--cluster-epoch', `${epoch}`],
  ];
}

/** Lists the archived writes after the moment. The end is a day ahead, because a node's clock may be. */
export function listSurveyWords({ source, targetMs }: RestoreRequest): readonly string[] {
  const end = Math.ceil(Math.max(Date.now(), targetMs) / 1_000) + 86_400;
  return [
    ...['wal-replay', '--archive', `${source}/wal`, '--from', `${targetMs / 1_000}`],
    ...['--to', `${end}`, '--dry-run', '--json'],
  ];
}
