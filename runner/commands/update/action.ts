// `runbook update`: runs the pages and replaces samples that no longer match with the observed output.
import { resolve } from 'node:path';
import { exitCodes } from '../../cli/exit-code.ts';
import { type Io, wantsColor } from '../../cli/io.ts';
import { type PrepareOptions, prepareRuns } from '../../cli/prepare-runs.ts';
import { UserError } from '../../errors.ts';
import { removeStaleRuns } from '../../execute/run-folder.ts';
import { decode } from '../../judge/printable.ts';
import type { Masker } from '../../mask/masker.ts';
import type { Plan } from '../../model/plan.ts';
import { type PageFile, readPageFile, refuseReadOnly, writePageFile } from './page-file.ts';
import { formatPage, formatTotals, type PageOutcome } from './print-update.ts';
import { PageUpdate } from './rewrite/page-update.ts';
import { runPage } from './run-page.ts';
import { createUpdateTools } from './update-tools.ts';
import { withoutSecrets } from './written-secrets.ts';

export interface UpdateCommandOptions extends PrepareOptions {
  /** Also adds samples to steps that have none. Default false. */
  readonly add?: boolean;
  /** Writes nothing, and exits with 1 if there are changes to write. Default false. */
  readonly check?: boolean;
  /** Writes nothing. Default false. */
  readonly dryRun?: boolean;
}

export async function updateCommand(
  paths: readonly string[],
  options: UpdateCommandOptions,
  io: Io,
): Promise<number> {
  const isWriting = options.check !== true && options.dryRun !== true;
  const files = new Map<string, PageFile>();
  const prepared = await prepareRuns(paths, options, io, async (plans) => {
    for (const { runbook } of plans) {
      if (files.has(runbook.file)) continue;
      const absolute = resolve(io.cwd, runbook.file);
      const file = await readPageFile(runbook.file, absolute, runbook.sha256);
      if (isWriting) await refuseReadOnly(file);
      files.set(runbook.file, file);
    }
  });
  if (typeof prepared === 'number') return prepared;
  await removeStaleRuns();
  const color = wantsColor(io.stdout, io.env);
  const outcomes: PageOutcome[] = [];
  for (const file of files.values()) {
    if (io.signal.aborted) break;
    const plans = prepared.plans.filter(({ runbook }) => runbook.file === file.path);
    const outcome = await updatePage(file, plans, { options, env: prepared.env, isWriting }, io);
    outcomes.push(outcome);
    await io.stdout.write(formatPage(outcome, color));
  }
  await io.stdout.write(formatTotals(outcomes, { isWritten: isWriting, color }));
  return endOf(outcomes, options, io);
}

async function updatePage(
  file: PageFile,
  plans: readonly Plan[],
  how: {
    readonly options: UpdateCommandOptions;
    readonly env: Readonly<Record<string, string>>;
    readonly isWriting: boolean;
  },
  io: Io,
): Promise<PageOutcome> {
  const [plan] = plans;
  if (plan === undefined) throw new Error('a page is updated with at least one plan');
  const { step, add } = how.options;
  const tools = createUpdateTools(file.path);
  const runbook = tools.readPage(file.text);
  if (runbook === undefined)
    throw new UserError(`\`${file.path}\` has changed since it was checked: run the command again`);
  const update = new PageUpdate(file.text, runbook, tools, {
    ...(step !== undefined && { only: step }),
    ...(add !== undefined && { adds: add }),
  });
  const context = { env: how.env, signal: io.signal, onStep: () => undefined };
  const maskers = new Set<Masker>();
  const ran = await runPage(plans, context, async ({ phase, masker, ...tried }) => {
    maskers.add(masker);
    if (phase.kind.startsWith('fixture-')) return { verdict: tried.verdict };
    const { stdout, stderr } = tried.observation;
    const inLines = masker.within(decode(stdout), decode(stderr));
    return await update.settle({ ...tried, findSecrets: (text) => inLines.find(text) });
  });
  const found: PageOutcome = {
    path: file.path,
    before: file.text,
    after: update.text,
    rewritten: update.samplesRewritten,
    added: update.samplesAdded,
    decisions: update.decisions,
    hints: update.hints,
    outdated: [...update.outdated],
    ...(ran.refusal !== undefined && { refusal: ran.refusal, isHeldBack: ran.isHeldBack === true }),
  };
  const outcome = withoutSecrets(found, update.edits, [...maskers]);
  if (outcome.refusal !== undefined) return outcome;
  const isChanged = outcome.after !== outcome.before;
  if (!how.isWriting || !isChanged || (await writePageFile(file, outcome.after))) return outcome;
  return { ...outcome, refusal: 'The file has changed since it was read; update it again' };
}

function endOf(outcomes: readonly PageOutcome[], { check }: UpdateCommandOptions, io: Io): number {
  if (io.signal.aborted) return exitCodes.interrupted;
  if (outcomes.some(({ refusal, isHeldBack }) => refusal !== undefined && !isHeldBack))
    return exitCodes.error;
  if (outcomes.some(({ decisions, isHeldBack }) => decisions.length > 0 || isHeldBack))
    return exitCodes.fail;
  const wouldChange = outcomes.some(({ before, after }) => before !== after);
  return check === true && wouldChange ? exitCodes.fail : exitCodes.pass;
}
