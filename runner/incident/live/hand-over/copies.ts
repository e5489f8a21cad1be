// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Keeps encrypted copies of journals beside the marks of a target. Each account writes and removes only its own files,
// which are named `runbook-journal.TARGET.RUN.KEY.RANDOM`.
import { deflateSync, inflateSync } from 'node:zlib';
import * as z from 'zod/mini';
import { UserError } from '../../../errors.ts';
import { randomWord } from '../../../system/random-word.ts';
import { DamagedJournal, type Journal, parseJournal } from '../../log/journal.ts';
import { keptDays } from '../journal/private-values.ts';
import { askLastingFolder, writeWholeFile } from '../lasting-folder.ts';
import type { LockHost } from '../lock-host.ts';
import { identifyRun } from '../memory/read-journal.ts';
import { digestName } from '../page-lock.ts';
import { nameSealed, seal, unseal } from '../seal.ts';
import type { HandOverKey } from './key.ts';

const copySchema = z.object({
  format: z.literal(1),
  /** The lines of the journal as one JSON array, deflated, in base64. Its paths lead from the folder of the project. */
  lines: z.string(),
});

const journalBytesMax = 256 * 1024 ** 2;

/** All methods throw a `HostTrouble` if the host fails them. */
export class Copies {
  readonly #host: LockHost;
  readonly #target: string;

  constructor(host: LockHost, target: string) {
    this.#host = host;
    this.#target = target;
  }

  /** Resolves to the copies that the key opens. The one that has come farthest is the first. */
  async read({ code }: HandOverKey): Promise<readonly Journal[]> {
    const said = await this.#ask('read', [
      'printf \'%s done \' "$word"',
      `for file in "$stem".*.${nameSealed(code)}.*; do`,
      '  [[ -f $file && ! -L $file && -r $file ]] && printf \'%s \' "$(<"$file")"',
      'done',
      'echo',
    ]);
    return said
      .split(' ')
      .map((line) => unseal(code, line))
      .filter((opened) => opened !== undefined)
      .map(parseCopy)
      .toSorted((one, other) => countSittings(other) - countSittings(one));
  }

  /** It takes the place of this account's earlier copies of the run. */
  async write({ code }: HandOverKey, { start, entries }: Journal): Promise<void> {
    const lines = deflateSync(JSON.stringify([start, ...entries])).toString('base64');
    await this.#ask('leave', [
      `stem+=.${identifyRun(start)}.${nameSealed(code)}; own=$stem.${randomWord()}`,
      ...writeWholeFile('"$own"', seal(code, { format: 1, lines })),
      'for file in "$stem".*; do [[ -O $file && $file != "$own" ]] && rm -f -- "$file"; done',
      'echo "$word done "',
    ]);
  }

  /** Removes this account's copies of these runs, and those that have expired. */
  async tidy(closedRuns: readonly string[]): Promise<void> {
    await this.#ask('remove', [
      `closed=' ${closedRuns.join(' ')} '`,
      'for file in "$stem".*; do',
      '  [[ -f $file && -O $file ]] || continue',
      '  run=${file#"$stem".}; run=${run%%.*}',
      `  [[ $closed == *" $run "* || $(find "$file" -mtime +${keptDays - 1}) ]] && rm -f -- "$file"`,
      'done',
      'echo "$word done "',
    ]);
  }

  #ask(verb: string, lines: readonly string[]): Promise<string> {
    const stem = `stem=$lasting/runbook-journal.${digestName(this.#target)}`;
    const trouble = `Cannot ${verb} a copy of a journal on \`${this.#target}\``;
    return askLastingFolder(this.#host, [stem, ...lines], trouble);
  }
}

function countSittings({ entries }: Journal): number {
  return entries.filter((entry) => entry.kind === 'resume' && entry.witness).length;
}

function parseCopy(opened: unknown): Journal {
  try {
    const deflated = Buffer.from(copySchema.parse(opened).lines, 'base64');
    const text = inflateSync(deflated, { maxOutputLength: journalBytesMax }).toString();
    return parseJournal(JSON.parse(text));
  } catch (cause) {
    const where = cause instanceof DamagedJournal ? `, at its line ${cause.line}` : '';
    throw new UserError(
      `The journal that was handed over cannot be read${where}`,
      'use the same release of `runbook` as your colleague',
      { cause },
    );
  }
}
