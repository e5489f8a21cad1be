// `runbook-lab prepare`: builds the layers that a lab lacks.
import { mkdirSync } from 'node:fs';
import type { LabPlan } from '../file/plan.ts';
import { firewallPackages } from '../lived-in/habits.ts';
import { provideDebian } from '../machines/debian.ts';
import { providePackages } from '../machines/packages.ts';
import { probeMachines } from '../machines/probe.ts';
import { provideProgram } from '../machines/program-layer.ts';
import { labsFolder, layersFolder } from '../state/labs.ts';
import type { LabSpec } from '../supervisor/protocol.ts';
import { LabError } from '../system/error.ts';

export function printStage(stage: string): void {
  process.stderr.write(`${(performance.now() / 1_000).toFixed(1).padStart(5)} s  ${stage}\n`);
}

export async function prepare({ hosts }: LabPlan): Promise<LabSpec['layers']> {
  const image = { cache: layersFolder(), suite: 'bookworm', packages: [] };
  if (process.getuid?.() === 0) mkdirSync(labsFolder(), { recursive: true, mode: 0o700 });
  const why = await probeMachines(labsFolder(), image);
  if (why !== undefined)
    throw new LabError('machine-failed', `Cannot start machines here, because ${why}`);
  const debian = await provideDebian(image, (stage) =>
    printStage(stage ?? 'building the Debian image; this happens once and takes about two minutes'),
  );
  const layers: Record<string, readonly string[]> = {};
  const provide = (packages: readonly string[]) =>
    providePackages(debian, packages, () =>
      printStage(`installing ${packages.join(', ')}; this happens once`),
    );
  // Another seed needs other firewalls.
  if (hosts.some(({ furnishing }) => furnishing))
    await Promise.all(Object.values(firewallPackages).map(provide));
  for (const { name, packages, programs = [], furnishing } of hosts)
    layers[name] = [
      ...(await Promise.all(programs.map((program) => provideProgram(debian, program)))),
      ...new Set([
        ...(await provide(packages)).slice(0, -1),
        ...(await provide(firewallPackages[furnishing?.firewall ?? 'none'])),
      ]),
    ];
  return layers;
}
