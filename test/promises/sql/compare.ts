// Runs drawn pages in the runner and in plain psql, and lists how their results differ.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import * as fc from 'fast-check';
import type { CheckDocument, RunReport } from '../../../runner/index.ts';
import { page, spawnCli } from '../../runner/cli/run-cli.ts';
import { block } from '../../support/judge-page.ts';
import type { Postgresql } from '../../support/postgresql.ts';
import { scratchFolder } from '../../support/scratch.ts';
import {
  createTables,
  type DrawnPage,
  type DrawnStep,
  failures,
  pages,
  sharedFiles,
  verdicts,
} from './grammar.ts';

interface Trial extends DrawnPage {
  /** The last step has a failure. */
  readonly fails: boolean;
  /** What judges the output of the last step. Absent: nothing. */
  readonly verdict?: (typeof verdicts)[number];
}

/** Returns a page as it is drawn, with each verdict about its last step, and with a failure before each statement in turn. */
export async function drawTrials(seed: number): Promise<readonly Trial[]> {
  const sample = await fc.sample(pages, { seed, numRuns: 1 });
  return sample.flatMap((drawn) => {
    const broken = drawn.steps.flatMap(({ kind, statements }, index) =>
      statements.map((_, at): Trial => {
        const failure = failures[(seed + at) % failures.length] ?? '';
        const last = { kind, statements: statements.toSpliced(at, 0, failure) };
        return { ...drawn, steps: [...drawn.steps.slice(0, index), last], fails: true };
      }),
    );
    const judged = verdicts.map((verdict) => ({ ...drawn, fails: false, verdict }));
    const variants = drawn.needsOneConnection ? [] : [...judged, ...broken];
    return [{ ...drawn, fails: false }, ...variants];
  });
}

/** Returns a description of each trial that has ended differently in the runner. */
export async function listDifferences(trials: readonly Trial[], server: Postgresql, psql: string) {
  const env = { ...server.env, PATH: `${dirname(psql)}:${process.env['PATH']}` };
  const cwd = await scratchFolder(sharedFiles);
  const feed = (input: string) =>
    execa(psql, ['-XAtq', '-v', 'ON_ERROR_STOP=1'], {
      input,
      cwd,
      env,
      extendEnv: false,
      reject: false,
    });
  const tables = trials.flatMap((_, index) => [`ours${index}`, `plain${index}`]);
  await feed(tables.map((name) => forTable(createTables, name)).join('\n'));
  const { codes, outcomes } = await runPages(trials, env);
  for (const [index, trial] of trials.entries())
    await feed(forTable(writeSession(trial), `plain${index}`));
  const { stdout } = await feed(tables.map((name) => forTable(readAndDrop, name)).join('\n'));
  const contents = stdout.split('\n');
  if (contents.length !== tables.length) throw new Error(`Cannot read the tables: ${stdout}`);

  return trials.flatMap((trial, index) => {
    const [ours, plain] = contents.slice(2 * index);
    const found = { codes: codes[index] ?? [], outcome: outcomes[index], isSame: ours === plain };
    const problem = findProblem(trial, found);
    return problem ? `${problem}:\n${writePage(trial).replaceAll(/(4\tx+\n)+/g, '…\n')}` : [];
  });
}

interface Found {
  readonly codes: readonly string[];
  /** A page that `check` refuses has none. */
  readonly outcome: string | undefined;
  readonly isSame: boolean;
}

function findProblem(trial: Trial, { codes, outcome, isSame }: Found): string | undefined {
  if (outcome === undefined) return trial.needsOneConnection ? undefined : `refused for ${codes}`;
  if (outcome !== (trial.verdict?.outcome ?? (trial.fails ? 'fail' : 'pass')))
    return `wrong outcome ${outcome}`;
  if (!isSame) return `other rows after the outcome ${outcome}`;
  const isPartial = trial.steps.some(
    ({ kind, statements }) =>
      kind === 'refused' && /^(?:INSERT|UPDATE|DELETE|COPY|CALL)/.test(statements[0] ?? ''),
  );
  return isPartial && !codes.includes('check/sql-partial-change') ? 'no warning' : undefined;
}

async function runPages(trials: readonly Trial[], env: Readonly<Record<string, string>>) {
  const files = trials.map((_, index) => `${index}.md`);
  const config = { template: [], local: true, env, rules: { 'check/unverified-change': 'off' } };
  const folder = await scratchFolder({
    'runbook.config.mjs': `export const config = ${JSON.stringify(config)};`,
    ...sharedFiles,
    ...Object.fromEntries(
      trials.map((trial, index) => [files[index], forTable(writePage(trial), `ours${index}`)]),
    ),
  });
  const checked = await spawnCli(folder, ['check', '--json', ...files]);
  const { diagnostics } = JSON.parse(checked.stdout) as CheckDocument;
  const refused = diagnostics
    .filter(({ severity }) => severity === 'error')
    .map(({ file }) => file);
  const accepted = files.filter((file) => !refused.includes(file));
  await spawnCli(folder, ['run', '--report', 'report.json', ...accepted], env);
  const { runbooks } = JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8')) as RunReport;
  return {
    codes: files.map((name) =>
      diagnostics.flatMap(({ file, code }) => (file === name ? code : [])),
    ),
    outcomes: files.map((name) => runbooks.find(({ file }) => file === name)?.outcome),
  };
}

function writePage({ steps, verdict }: Trial): string {
  const blocks = steps.map((step) => {
    const attribute = step.kind === 'declared' ? ' transaction=none' : '';
    return block(`sql risk=destructive${attribute}`, joinStatements(step).trimEnd());
  });
  return page(`## Steps\n\n${blocks.join('')}${verdict?.below ?? ''}`);
}

/** Returns what a person types into one session. A step that is refused as a whole leaves nothing, so they leave it out. */
function writeSession({ steps, fails, verdict }: Trial): string {
  const isLeftOut = (fails || verdict?.keeps === false) && steps.at(-1)?.kind === 'whole';
  return (isLeftOut ? steps.slice(0, -1) : steps)
    .map((step) => {
      const code = joinStatements(step);
      // Only a transaction allows a savepoint, and `\q` would leave that open.
      const inTransaction = `BEGIN;\n${code.replace('\\q', '; COMMIT; \\q')}\n;COMMIT;`;
      return step.kind === 'whole' && code.includes('SAVEPOINT') ? inTransaction : code;
    })
    .join('\n');
}

function joinStatements({ statements }: DrawnStep): string {
  return statements.join('');
}

const readAndDrop = `SELECT md5(concat((SELECT array_agg(t ORDER BY t) FROM TABLE_NAME t), '/',
  (SELECT array_agg(t ORDER BY t) FROM other.TABLE_NAME t))), count(*) FROM pg_indexes WHERE tablename = 'TABLE_NAME';
DROP TABLE TABLE_NAME, other.TABLE_NAME;`;

function forTable(text: string, name: string): string {
  return text.replaceAll('TABLE_NAME', name);
}
