// Reserves a cluster name. Renaming a prepared, non-empty folder to an existing name fails, so only one command can get
// a name, and a folder without a record never becomes visible.
import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Failure } from '../../cli/failure.ts';
import { markKept } from './move-away.ts';
import { type ClusterRecord, writeRecord } from './record.ts';

const namePattern = /^[a-z][a-z0-9-]{0,29}$/;
const baseName = 'engram';
const mostClusters = 200;

/** Returns the reserved folder and its record. Without a name, uses the first free one of `engram`, `engram-2`, … */
export function claimCluster(
  home: string,
  wish: string | undefined,
  record: (name: string) => ClusterRecord,
): { readonly folder: string; readonly record: ClusterRecord } {
  for (const name of wish === undefined ? freeNames() : [wish]) {
    const claimed = record(name);
    if (tryClaim(home, claimed)) return { folder: join(home, name), record: claimed };
  }
  throw new Failure('usage', `A cluster named \`${wish ?? baseName}\` exists already`, {
    hint: `stop it with \`engram-ops cluster down --cluster ${wish ?? baseName}\` or choose another --name`,
  });
}

function tryClaim(home: string, record: ClusterRecord): boolean {
  const draft = join(home, `.claim-${process.pid}-${record.name}`);
  // Not `recursive`, with which Node reports every failure as a missing folder.
  if (!existsSync(draft)) mkdirSync(draft, { mode: 0o700 });
  try {
    writeRecord(draft, record);
    markKept(draft);
    renameSync(draft, join(home, record.name));
    return true;
  } catch (error) {
    rmSync(draft, { recursive: true, force: true });
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ENOTEMPTY' || code === 'EEXIST') return false;
    throw error;
  }
}

function* freeNames(): Generator<string> {
  yield baseName;
  for (let n = 2; n <= mostClusters; n += 1) yield `${baseName}-${n}`;
}

/** Before `claimCluster`, which makes a folder of the name. */
export function checkClusterName(wish: string | undefined): void {
  if (wish !== undefined && !namePattern.test(wish)) {
    throw new Failure(
      'usage',
      `Unexpected name \`${wish}\`, expected lower-case letters, digits and hyphens`,
      {
        hint: 'begin with a letter, and use at most 30 characters',
      },
    );
  }
}
