// The arguments of `engram` with which hosts and pods are restored.

/** `target`: in Unix seconds. */
export type Moment = { readonly source: string; readonly target: number };

export function listRestoreWords(
  { source, target }: Moment,
  snapshot: string,
  epoch: number,
): readonly string[] {
  return [
    ...['restore', '--source', source, '--snapshot', snapshot],
    ...['--archive', `${source}/wal`, '--until', `${target}`, '--cluster-epoch', `${epoch}`],
  ];
}

/** Lists the archived writes from the moment until now. */
export function listSurveyWords({ source, target }: Moment): readonly string[] {
  const now = Math.ceil(Date.now() / 1_000) + 1;
  return [
    ...['wal-replay', '--archive', `${source}/wal`, '--from', `${target}`, '--to', `${now}`],
    ...['--dry-run', '--json'],
  ];
}
