// Status line with the latest results of all watched runbooks.
import {
  type RunbookReport,
  type RunReport,
  variantOf,
  waitsForPerson,
} from '../../../model/report.ts';
import { count } from '../../../results/report/format-time.ts';

/** The gravest first. */
const words = {
  fail: 'failed',
  error: 'could not be judged',
  wrong: 'with errors in the page',
  waits: 'stopped for a person',
  skip: 'skipped',
  pass: 'passed',
} as const;

type PageStatus = keyof typeof words;

const statuses = Object.keys(words) as readonly PageStatus[];

interface Result {
  readonly status: PageStatus;
  readonly scenario: string | undefined;
}

export class PageStatuses {
  /** Pages that have errors and were not run. */
  readonly broken = new Set<string>();
  /** By page and variant. */
  #of = new Map<string, Map<string, Result>>();

  /** Sets the current runbooks. Drops the results of others, and of scenarios that are not among `files`. */
  are(runbooks: readonly string[], files: ReadonlyMap<string, unknown>): void {
    const isLeft = ([, { scenario }]: [string, Result]) => !scenario || files.has(scenario);
    const kept = (file: string) => new Map([...(this.#of.get(file) ?? [])].filter(isLeft));
    this.#of = new Map(runbooks.map((file) => [file, kept(file)]));
    for (const file of this.broken) if (!this.#of.has(file)) this.broken.delete(file);
  }

  begin({ broken, good }: Readonly<Record<'broken' | 'good', readonly string[]>>): void {
    for (const file of broken) this.broken.add(file);
    for (const file of good) {
      this.broken.delete(file);
      this.#of.get(file)?.clear();
    }
  }

  ran({ runbooks }: RunReport): void {
    for (const run of runbooks)
      this.#of
        .get(run.file)
        ?.set(variantOf(run), { status: statusOf(run), scenario: run.scenario?.file });
  }

  /** `watching 3 runbooks: 1 failed, 2 passed; press Ctrl-C to stop`. Of a page's runs, the worst counts. */
  line(): string {
    const worst = [...this.#of].map(([file, runs]) =>
      this.broken.has(file)
        ? 'wrong'
        : statuses.find((kind) => [...runs.values()].some(({ status }) => status === kind)),
    );
    const counts = statuses.flatMap((kind) => {
      const many = worst.filter((each) => each === kind).length;
      return many === 0 ? [] : [`${many} ${words[kind]}`];
    });
    const text = counts.length === 0 ? '' : `: ${counts.join(', ')}`;
    return `watching ${count(this.#of.size, 'runbook')}${text}; press Ctrl-C to stop`;
  }
}

function statusOf(run: RunbookReport): PageStatus {
  return waitsForPerson(run) ? 'waits' : run.outcome;
}
