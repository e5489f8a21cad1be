// Reads the notifications that a fixture's monitoring has written so far.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import type { DrillNotification } from '../../model/drill.ts';

const lineSchema = z.object({
  at: z.number(),
  receiver: z.string(),
  status: z.enum(['firing', 'resolved']),
  title: z.string().default(''),
  text: z.string().default(''),
  link: z.string().optional(),
  dashboard: z.string().optional(),
  incident: z.string().optional(),
  labels: z.record(z.string(), z.string()).optional(),
});

/** A string is the reason why they cannot be read. */
export function readNotifications(folder: string): readonly DrillNotification[] | string {
  const file = join(folder, 'notifications.jsonl');
  if (!existsSync(file)) return 'its fixture starts no monitoring; see `runbook explain drills`';
  // What follows the last line end is still being written.
  const lines = readFileSync(file, 'utf8').split('\n').slice(0, -1);
  try {
    return lines.filter((line) => line.trim()).map((line) => lineSchema.parse(JSON.parse(line)));
  } catch {
    return `\`${file}\` has a line that is not JSON with \`at\`, \`receiver\` and \`status\``;
  }
}
