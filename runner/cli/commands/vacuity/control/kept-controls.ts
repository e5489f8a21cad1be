// Keeps the good controls beside the checkout's record, for `vacuity --reuse`.
//
// A control does not run the page, so it outlasts the page's edits and failures. A change of the system may make a cause
// harmless, so its input files count.
import { readFileSync, rmSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { secretInput } from '../../../../model/run-inputs.ts';
import { digest, digestCommand } from '../../../../page/digests.ts';
import type { LoadedConfig } from '../../../../project/config/config.ts';
import { watchSurroundings } from '../../../../project/results/surroundings.ts';
import { localRecordFolder } from '../../../../results/files/local-record.ts';
import { describeInputs } from '../../../../results/record/inputs.ts';
import type { Io } from '../../../../system/io.ts';
import { writeState } from '../../../../system/state-folder.ts';
import type { ControlVerdict } from './judge-control.ts';
import type { PlannedControl } from './kinds.ts';

export async function openKeptControls(
  controls: readonly PlannedControl[],
  settings: LoadedConfig,
  io: Io,
) {
  const { folder } = settings;
  const look = await watchSurroundings(settings, io);
  const { surroundingsOf, problem } = look(controls.map(({ plan }) => plan));
  if (problem !== undefined) throw problem;
  const describe = ({ kind, plan }: PlannedControl) => {
    const own = describeInputs(plan, [], surroundingsOf(plan));
    const commands = plan.phases.flatMap(({ steps }) => steps.map(digestCommand));
    const name = digest([kind, relative(folder, resolve(io.cwd, plan.scenario.file))]);
    return {
      file: join(folder, localRecordFolder, 'controls', `${name}.json`),
      inputs: digest([own, commands]),
      isKnown: own.project.files !== undefined && !Object.values(own.given).includes(secretInput),
    };
  };
  return {
    find(control: PlannedControl): ControlVerdict | undefined {
      const { file, inputs, isKnown } = describe(control);
      try {
        const kept = JSON.parse(readFileSync(file, 'utf8'));
        return kept.inputs === inputs && isKnown ? kept.verdict : undefined;
      } catch {
        return undefined;
      }
    },
    keep(control: PlannedControl, verdict: ControlVerdict): void {
      const { file, inputs } = describe(control);
      if (verdict.result === 'can-fail') writeState(file, JSON.stringify({ inputs, verdict }));
      else rmSync(file, { force: true });
    },
  };
}
