// The update of one file, to which the runs of several pages and scenarios may contribute.
import { existsSync } from 'node:fs';
import { UserError } from '../../errors.ts';
import { decode } from '../../judge/printable.ts';
import type { Masker } from '../../mask/masker.ts';
import type { Plan } from '../../model/plan.ts';
import type { AttemptedStep, StepResult } from '../../run/after-step.ts';
import { isWritable, type PageFile, writePageFile } from './page-file.ts';
import type { PageOutcome } from './print-update.ts';
import { PageUpdate, type UpdateOptions } from './rewrite/page-update.ts';
import type { PageRuns } from './run-page.ts';
import { createUpdateTools } from './update-tools.ts';

/** The files whose samples a run may meet, with their hashes. Fixtures are not updated. */
export function filesOfPlan({ runbook, scenario, route }: Plan): ReadonlyMap<string, string> {
  const linked = Object.entries(route?.pages ?? {}).map(([file, page]) => ({ file, ...page }));
  const all = [runbook, ...linked, ...(scenario ? [scenario] : [])];
  return new Map(all.map(({ file, sha256 }) => [file, sha256]));
}

export class FileUpdate {
  readonly #file: PageFile;
  readonly #update: PageUpdate;
  readonly #maskers = new Set<Masker>();
  #refused: Pick<PageOutcome, 'refusal' | 'isHeldBack'> | undefined;

  constructor(file: PageFile, options: UpdateOptions) {
    const tools = createUpdateTools(file.path);
    const runbook = tools.readPage(file.text);
    if (runbook === undefined)
      throw new UserError(
        `\`${file.path}\` has changed since it was checked: run the command again`,
      );
    this.#file = file;
    this.#update = new PageUpdate(file.text, runbook, tools, options);
  }

  /** Whether there is anything to write or to say. */
  get hasNews(): boolean {
    const { edits, decisions, outdated } = this.#update;
    return edits.length + decisions.length + outdated.size > 0;
  }

  async settle({ phase: _, masker, ...tried }: AttemptedStep): Promise<StepResult> {
    const { stdout, stderr } = tried.observation;
    const inLines = masker.within(decode(stdout), decode(stderr));
    return await this.#update.settle({ ...tried, findSecrets: (text) => inLines.find(text) });
  }

  /** After the runs of a page that have met the file. */
  ended(
    { refusal, isHeldBack = false }: Omit<PageRuns, 'reports'>,
    maskers: Iterable<Masker>,
  ): void {
    for (const masker of maskers) this.#maskers.add(masker);
    if (refusal !== undefined) this.#refused ??= { refusal, isHeldBack };
  }

  async finish(isWriting: boolean): Promise<PageOutcome> {
    const [file, update] = [this.#file, this.#update];
    const found: PageOutcome = {
      path: file.path,
      before: file.text,
      after: update.text,
      rewritten: update.samplesRewritten,
      added: update.samplesAdded,
      decisions: update.decisions,
      hints: update.hints,
      outdated: [...update.outdated],
      ...(!update.isIntact && { refusal: damage }),
      ...this.#refused,
    };
    const outcome = this.#mask(found);
    if (outcome.refusal !== undefined || !isWriting || outcome.after === outcome.before)
      return outcome;
    if (existsSync(file.real) && !(await isWritable(file)))
      return { ...outcome, refusal: 'The file is read-only' };
    if (await writePageFile(file, outcome.after)) return outcome;
    return { ...outcome, refusal: 'The file has changed since it was read; update it again' };
  }

  /** A later step may have turned a value into a secret, so the new text is checked once more after all runs. */
  #mask(outcome: PageOutcome): PageOutcome {
    const mask = (text: string): string =>
      [...this.#maskers].reduce((rest, masker) => masker.mask(rest), text);
    const kept = new Set(outcome.before.split(/\r?\n/));
    const written = outcome.after
      .split(/\r?\n/)
      .filter((line) => !kept.has(line))
      .join('\n')
      .replaceAll(/<(?:secret|string|\$\w+)>/g, '<>');
    const refusal = mask(written) === written ? outcome.refusal : leak;
    return {
      ...outcome,
      decisions: outcome.decisions.map((each) => ({ ...each, reason: mask(each.reason) })),
      hints: outcome.hints.map((each) => ({ ...each, message: mask(each.message) })),
      ...(refusal !== undefined && { refusal: mask(refusal) }),
      mask,
    };
  }
}

const damage =
  'Together, the new samples would change how the page is parsed: update one at a time, with `--step`';

const leak =
  'A new sample would contain a secret: write `<secret>` in its place, and update the page again';
