// Finds the digest of a page for a report of an earlier release, which has none.
import { existsSync } from 'node:fs';
import { digestSteps } from '../../page/digests.ts';
import { readPageBytes } from '../../page/page-bytes.ts';
import { parseRunbook } from '../../page/parse/parse-runbook.ts';

/** Returns an empty digest, which matches no text, if the page has been edited since. */
export function readPageDigest(path: string, sha256: string): string {
  if (!existsSync(path)) return '';
  const { runbook } = parseRunbook({ path, text: readPageBytes(path) });
  return runbook.sha256 === sha256 ? digestSteps(runbook) : '';
}
