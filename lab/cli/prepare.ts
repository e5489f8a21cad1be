// `runbook-lab prepare`: builds the layers that a lab lacks.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { LabPlan } from '../file/plan.ts';
import { type Firewall, firewallPackages } from '../lived-in/habits.ts';
import { provideDebian } from '../machines/debian.ts';
import { providePackages } from '../machines/packages.ts';
import { probeMachines } from '../machines/probe.ts';
import { provideProgram } from '../machines/program-layer.ts';
import type { FileLabSpec } from '../set-up/spec.ts';
import { labs, labsFolder, layersFolder } from '../state/labs.ts';
import { LabError } from '../system/error.ts';

export function printStage(stage: string): void {
  process.stderr.write(`${(performance.now() / 1_000).toFixed(1).padStart(5)} s  ${stage}\n`);
}

const suites = { 12: 'bookworm', 13: 'trixie' } as const;

export async function prepare({ hosts }: LabPlan): Promise<FileLabSpec['layers']> {
  const layers = {};
  for (const [release, members] of Map.groupBy(hosts, ({ debian }) => debian))
    Object.assign(layers, await prepareRelease(suites[release], members));
  return layers;
}

async function prepareRelease(
  suite: string,
  hosts: LabPlan['hosts'],
): Promise<FileLabSpec['layers']> {
  const image = { cache: layersFolder(), suite, packages: [] };
  if (process.getuid?.() === 0) labs.createHome(labsFolder());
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
      ...(await (furnishing
        ? addFirewall(provide, packages, furnishing.firewall)
        : provide(packages))),
    ];
  return layers;
}

async function addFirewall(
  provide: (packages: readonly string[]) => Promise<readonly string[]>,
  packages: readonly string[],
  firewall: Firewall,
): Promise<readonly string[]> {
  const own = (await provide(packages)).slice(0, -1);
  // A folder that two layers have created is not merged, so the host's Python would hide the modules of ufw.
  if (own.some((layer) => existsSync(join(layer, 'usr/lib/python3'))) && firewall === 'ufw')
    return await provide([...packages, ...firewallPackages.ufw]);
  return [...new Set([...own, ...(await provide(firewallPackages[firewall]))])];
}
