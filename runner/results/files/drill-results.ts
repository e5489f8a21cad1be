// The last result of each alert's drill, which `runbook drill` keeps beside the report of the runbooks.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { UserError } from '../../errors.ts';
import { writeState } from '../../system/state-folder.ts';

export const drillsPath = '.runbook/drills.json';

/** What an alert passes on its way to a person. */
export const chainPart = z.enum(['target', 'series', 'rule', 'route', 'receiver']);

const drillSchema = z.object({
  alert: z.string(),
  /** Of the page, relative to the project. */
  file: z.string(),
  /** The file of the scenario that caused the alert. */
  scenario: z.string().optional(),
  /** RFC 3339. */
  startedAt: z.string(),
  /** How often it ran. The times are the worst of these runs. */
  runs: z.int().positive(),
  /** Milliseconds from the fault to the first receiver, and to the notification that it is over; null if none came. */
  deliveredMs: z.number().nullable(),
  resolvedMs: z.number().nullable(),
  /** Milliseconds from the fault until the probes succeeded again; 0 if they always did through some node. */
  servedMs: z.number().nullish(),
  /** If the drill did not wait for the end: how long after the fix it comes at the latest, computed from the rule. */
  endsWithinSeconds: z.number().optional(),
  /** Milliseconds from the webhook to the first message of `runbook receive`, and to the complete one. */
  diagnosisMs: z.object({ first: z.number(), complete: z.number() }).optional(),
  /** Its rule got made-up history, so a real alert takes longer. */
  isBackfilled: z.boolean().optional(),
  /** The receiver that got it first. */
  receiver: z.string().nullable(),
  /** The link in the notification. */
  link: z.string().nullable(),
  /** Why no notification arrived, if the monitoring could tell. */
  brokenAt: chainPart.optional(),
  /** What is wrong; empty if the drill passed. */
  problems: z.array(z.string()),
});

export type DrillResult = z.infer<typeof drillSchema>;

/** Empty if no drill has run. */
export function readDrills(root: string, file = drillsPath): readonly DrillResult[] {
  const path = join(root, file);
  if (!existsSync(path)) return [];
  try {
    return z.array(drillSchema).parse(JSON.parse(readFileSync(path, 'utf8')));
  } catch (cause) {
    throw new UserError(
      `Unexpected content of \`${path}\`, expected the results of \`runbook drill\``,
      'remove the file',
      { cause },
    );
  }
}

/** Replaces the earlier results of their alerts. */
export function keepDrills(root: string, results: readonly DrillResult[]): void {
  const others = readDrills(root).filter(
    (old) => !results.some(({ alert }) => alert === old.alert),
  );
  writeState(join(root, drillsPath), `${JSON.stringify([...others, ...results], null, 2)}\n`);
}
