// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are bash, where ${…} is an expansion
// Keeps the marks of a target beside its locks. A mark says what a run has left, or that somebody has closed that. Each
// process writes files of its own, so nobody needs a right to another account's. Any account can forge one, so what they
// say is checked, and their owner is read with them.
import * as z from 'zod/mini';
import { splitJournal } from '../../log/journal.ts';
import { askLastingFolder, writeWholeFile } from '../lasting-folder.ts';
import type { LockHost } from '../lock-host.ts';
import { digestName } from '../page-lock.ts';
import { closureSchema, leftRunSchema } from './left-changes.ts';

const common = {
  format: z.literal(1),
  /** A hash of what all clones of the project have in common, if that is known. */
  history: z.optional(z.string()),
};

const markSchema = z.discriminatedUnion('kind', [
  z.object({
    ...common,
    ...leftRunSchema.shape,
    kind: z.literal('left'),
    /** By page, a hash of its title. It tells projects apart if the history of one is not known. */
    titles: z.record(z.string(), z.string()),
  }),
  z.object({ ...common, ...closureSchema.shape, kind: z.literal('closure') }),
  /** A process has gone on with the run. `at` is the time of its first entry in the journal. */
  z.object({
    ...common,
    ...z.pick(leftRunSchema, { run: true, who: true, host: true, at: true }).shape,
    kind: z.literal('sitting'),
    isOver: z.boolean(),
  }),
  /** Somebody has refused a step at this time. A second mark with `isLifted` says that it has been approved since. */
  z.object({
    ...common,
    ...z.pick(leftRunSchema, { run: true, who: true, at: true }).shape,
    kind: z.literal('refusal'),
    /** A short hash of the page, the step and its values. */
    subject: z.string(),
    isLifted: z.boolean(),
  }),
]);

export type Mark = z.infer<typeof markSchema>;
export type RefusalMark = Extract<Mark, { kind: 'refusal' }>;
export type OwnedMark = Mark & { readonly owner: string };

/** It has room for some thousand changes. */
const longestMark = 1_000_000;

export class Marks {
  readonly #host: LockHost;
  readonly #target: string;

  constructor(host: LockHost, target: string) {
    this.#host = host;
    this.#target = target;
  }

  /** Leaves out a file that is no mark. This and the other methods throw a `HostTrouble` if the host fails them. */
  async read(): Promise<readonly OwnedMark[]> {
    const said = await this.#ask('read', [
      '[[ -r $lasting || ! -e $lasting ]] || { echo "$lasting is not readable" >&2; exit 1; }',
      'all=',
      'for file in "$stem".*; do',
      '  [[ -f $file && ! -L $file && -r $file ]] || continue',
      `  read -r -n ${longestMark} line <"$file" || continue`,
      '  set -f; set -- $(ls -ld -- "$file"); set +f; owner=$3',
      `  all+="$owner \${line//[$'\\t\\r']/}"$'\\t'`,
      'done',
      'printf \'%s done %s\\n\' "$word" "$all"',
    ]);
    return said.split('\t').flatMap((field) => {
      const [, owner = '', line = ''] = /^(\S*) (.*)/s.exec(field) ?? [];
      const { data } = markSchema.safeParse(splitJournal(`${line}\n`)[0]);
      return data ? { ...data, owner } : [];
    });
  }

  /** Replaces the mark of this name as a whole. It is on the disk when this resolves. */
  async write(name: string, mark: Mark): Promise<void> {
    // One line of ASCII, which is the same in every locale.
    const line = JSON.stringify(mark).replaceAll(
      /[^ -~]/g,
      (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
    );
    await this.#ask('write', [...writeWholeFile(`"$stem".${name}`, line), 'echo "$word done "']);
  }

  /** Removes the marks whose names begin like this, as far as this account may. */
  async remove(prefix: string): Promise<void> {
    await this.#ask('remove', [`rm -f -- "$stem".${prefix}* 2>/dev/null`, 'echo "$word done "']);
  }

  #ask(verb: string, lines: readonly string[]): Promise<string> {
    const stem = `stem=$lasting/runbook-mark.${digestName(this.#target)}`;
    const trouble = `Cannot ${verb} the marks on \`${this.#target}\``;
    return askLastingFolder(this.#host, [stem, ...lines], trouble);
  }
}
