// Says which writes a restore leaves out, from the survey of the archived logs. Pure.
import * as z from 'zod';
import { Failure } from '../../cli/failure.ts';

const survey = z.array(
  z.object({ group: z.string(), entries: z.int(), first_at: z.string(), last_at: z.string() }),
);

/** `json`: what `engram wal-replay --dry-run --json` prints. It has a row for each copy, and the longest one counts. */
export function describeLostWrites(json: string): readonly string[] {
  const rows = parseSurvey(json)
    .filter(({ entries }) => entries > 0)
    .toSorted((left, right) => left.entries - right.entries);
  const longest = new Map(rows.map((row) => [row.group, row]));
  if (longest.size === 0) return ['Writes that will be lost: none in the archived logs'];
  const lines = [...longest.values()].toReversed().map(({ group, entries, first_at, last_at }) => {
    const what =
      group === '_catalog' ? 'changes of spaces, nodes or settings' : `writes to ${group}`;
    return `  ${entries} ${what}, from ${first_at} to ${last_at}`;
  });
  return ['Writes that will be lost, besides any that arrive from now on:', ...lines];
}

function parseSurvey(json: string): z.infer<typeof survey> {
  try {
    return survey.parse(JSON.parse(json));
  } catch {
    throw new Failure(
      'could-not',
      'Unexpected answer of `engram wal-replay`, expected a list of logs',
    );
  }
}
