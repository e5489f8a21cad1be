// Recognizes a change that keeps the old state in a file, which a second try would overwrite with the new state.
import type { Step } from './runbook.ts';

/** For example `cp app.conf.bak app.conf`, `tar -xf /tmp/etc.tar` or `pg_restore old.dump`. */
const copiesBack = /\b(?:cp|mv|scp|install|rsync|tar|unzip|patch|cat|[\w-]*restore)\s/;
/** For example `psql < old.sql` or `$(<old)`, but no here-document. */
const readsFile = /(?<!<)<(?![<(])/;
/** For example `kubectl apply -f old.yaml` or `nft -f old.rules`. */
const loadsFile = /\b(?:apply|replace|create|psql|nft)\b[^;&|\n]*\s(?:-f|--file(?:name)?)\b/;
/** For example `BACKUP=$(mktemp)` or `cp -n app.conf app.conf.bak`. */
const keepsEarlierCopy = /\bmktemp\b|\bcp\s+(?:-\w+\s+)*(?:-\w*n|--no-clobber|--update=none)/;

/** It goes by the text alone, and errs on the side of yes. */
export function mayOverwriteCopy({ code, undo }: Step): boolean {
  if (undo === undefined || undo.isByHand || keepsEarlierCopy.test(code)) return false;
  return [copiesBack, readsFile, loadsFile].some((pattern) => pattern.test(undo.code));
}
