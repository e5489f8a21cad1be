// `runbook train`: runs a scenario with a person in the page's place, and keeps a record of the result.

import { randomInt } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { Engine } from '../../../engine/engine.ts';
import type { Trainee } from '../../../engine/lead.ts';
import { HostTrouble } from '../../../errors.ts';
import { chooseExercise } from '../../../exercises/train/choose.ts';
import { listHarm } from '../../../exercises/train/harm.ts';
import {
  describeTrouble,
  type ExerciseRecord,
  formatBriefing,
  formatDebriefing,
} from '../../../exercises/train/texts.ts';
import { letPersonAct } from '../../../exercises/train/trainee.ts';
import type { PageOptions } from '../../../project/pages/open-pages.ts';
import { findPageUrl } from '../../../project/pages/page-url.ts';
import { exitCodes } from '../../../system/exit-code.ts';
import type { Io } from '../../../system/io.ts';
import { stateFolder, writeState } from '../../../system/state-folder.ts';

export interface TrainOptions extends PageOptions {
  readonly seed?: number;
  /** In milliseconds. */
  readonly within?: number;
  readonly site?: string;
  readonly json?: boolean;
}

export async function trainCommand(
  wanted: readonly string[],
  options: TrainOptions,
  io: Io,
): Promise<number> {
  const { seed = randomInt(1, 1_000_000), within, site, json = false } = options;
  const chosen = await chooseExercise(wanted, { ...options, seed }, io);
  if (chosen === undefined) return exitCodes.usage;
  const { plan, opened } = chosen;
  await io.stderr.write('Preparing the exercise. This can take a few minutes…\n');
  let startedAt = '';
  const act: Trainee['act'] = async (run, phase, handed) => {
    const briefing = formatBriefing(
      plan,
      handed,
      findPageUrl(plan.runbook, opened, io.cwd, site),
      within,
    );
    await (json ? io.stderr : io.stdout).write(run.values.masker.mask(briefing));
    startedAt = new Date().toISOString();
    await letPersonAct(run, phase, io, json);
  };
  await using engine = new Engine({ opened, plans: [plan], io });
  const { report } = await engine.run(plan, { kind: 'trainee', act });
  if (io.signal.aborted) return exitCodes.interrupted;
  const { end, scenario, outcome, handOver, steps } = report;
  const own = steps.find(({ phase }) => phase === 'steps');
  if (!end || !scenario || own?.outcome !== 'pass' || outcome === 'error') {
    await io.stderr.write(
      `error: The exercise could not be ${startedAt ? 'judged' : 'prepared'}\n${describeTrouble(report).join('\n')}\n`,
    );
    return exitCodes.error;
  }
  const root = opened.settings.folder;
  const passed = outcome === 'pass' && own.durationMs <= (within ?? own.durationMs);
  const record: ExerciseRecord = {
    ...{ format: 1, started_at: startedAt, seconds: Math.round(own.durationMs / 1_000) },
    ...{ alert: scenario.alert ?? report.title, cause: scenario.title },
    ...{ mended: passed && !handOver, passed, end, audited: own.changed !== undefined },
    ...(end === 'harm' && { harm: listHarm(report) }),
    ...{ scenario: relative(root, resolve(io.cwd, scenario.file)), seed },
  };
  const [text, file] = [`${JSON.stringify(record, null, 2)}\n`, nameRecord(root, startedAt)];
  await io.stdout.write(json ? text : formatDebriefing(record, report, relative(io.cwd, file)));
  try {
    writeState(file, text);
  } catch (error) {
    throw new HostTrouble(`Cannot write \`${file}\``, error);
  }
  return passed ? exitCodes.pass : exitCodes.fail;
}

function nameRecord(root: string, startedAt: string): string {
  const stem = join(root, stateFolder, 'exercises', startedAt.replaceAll(/\D/g, '').slice(0, 14));
  return existsSync(`${stem}.json`) ? `${stem}-${process.pid}.json` : `${stem}.json`;
}
