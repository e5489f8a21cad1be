// `runbook-lab up`: reads a lab file, and launches a supervisor for it.
import { randomBytes } from 'node:crypto';
import { closeSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import * as shlex from 'shlex';
import { type LabPlan, monitoringHost, operatorHost } from '../file/plan.ts';
import { labProgram } from '../location.ts';
import { findInotifyShortage } from '../machines/inotify.ts';
import { listPackageServers } from '../machines/package-proxy.ts';
import type { FileLabSpec } from '../set-up/spec.ts';
import { type FileLabRecord, labFiles, labs, labsFolder, layersFolder } from '../state/labs.ts';
import { draftRecord, type StoredLab } from '../state/record.ts';
import { computeKey } from '../state/set-up-key.ts';
import { provideSetUp, retireSetUp } from '../state/set-ups.ts';
import { endLab, launchLab } from '../supervisor/launch.ts';
import { printNote } from '../system/command-line.ts';
import { LabError, type LabErrorCode } from '../system/error.ts';
import { prepare, printStage } from './prepare.ts';

export type UpOptions = {
  readonly seed?: number;
  readonly count?: ReadonlyMap<string, number>;
  readonly monitoring?: boolean;
  readonly keep?: boolean;
  readonly ttl: number;
  readonly timeout: number;
};

export async function up(file: string, options: UpOptions): Promise<FileLabRecord> {
  const drill = process.env['RUNBOOK_DRILL'] || undefined;
  const plan = await planOf(file, options, drill !== undefined || options.monitoring === true);
  const layers = await prepare(plan);
  const shortage = await findInotifyShortage(plan.hosts.length);
  if (shortage !== undefined) process.stderr.write(`runbook-lab: ${shortage}\n`);
  const notifications = drill && resolve(drill, 'notifications.jsonl');
  if (notifications) writeFileSync(notifications, '', { flag: 'a' });
  labs.sweep(labsFolder());
  const start = { plan, layers, notifications };
  const { record } = await (plan.isReused ? startFromSetUp : startLab)(file, options, start);
  return record;
}

type Start = Pick<FileLabSpec, 'plan' | 'layers' | 'notifications' | 'saveTo' | 'restoreFrom'>;

/** The first lab boots from the saved set-up too, so that no result depends on which scenario came first. */
async function startFromSetUp(
  file: string,
  options: UpOptions,
  start: Start,
): Promise<StoredLab<FileLabRecord>> {
  const key = await computeKey(start.plan, start.layers);
  const setUp = await provideSetUp({
    cache: join(layersFolder(), 'set-ups'),
    key,
    onWait: () => printStage('waiting for another lab to save its setup'),
    make: async ({ folder, lock }) => {
      await endLab(labs, await startLab(file, options, { ...start, saveTo: folder }, lock));
      // A file may have been edited before it was copied.
      return key === (await computeKey(start.plan, start.layers));
    },
  });
  try {
    return await startLab(file, options, { ...start, restoreFrom: setUp.folder }, setUp.lock);
  } catch (error) {
    retireSetUp(setUp);
    throw error;
  } finally {
    closeSync(setUp.lock);
  }
}

function claimLab(file: string, options: UpOptions, plan: LabPlan): StoredLab<FileLabRecord> {
  const record = {
    ...draftRecord(`lab-${randomBytes(3).toString('hex')}`, 'machine', options.ttl),
    file: resolve(file),
    seed: options.seed ?? null,
    hosts: plan.hosts.map(({ name, group, address }) => ({ name, group, address })),
  };
  const folder = labs.claim(labsFolder(), record);
  return folder === undefined ? claimLab(file, options, plan) : { record, folder };
}

/** `lock`: a descriptor that stays open until the lab has ended. */
async function startLab(
  file: string,
  options: UpOptions,
  start: Start,
  lock?: number,
): Promise<StoredLab<FileLabRecord>> {
  const { record, folder } = claimLab(file, options, start.plan);
  if (start.plan.deploy !== undefined) {
    const images = new Set(Object.values(start.layers).flatMap((each) => each.slice(-1)));
    const origins = [...images].flatMap(listPackageServers);
    writeFileSync(labFiles(record.name).packageServers, origins.join('\n'));
  }
  const outcome = await launchLab<FileLabRecord, FileLabSpec, FileLabRecord>(labs, folder, {
    spec: { record, ...start, timeoutMs: options.timeout, keepsFailed: options.keep === true },
    program: labProgram,
    lock,
    onStage: printStage,
  });
  if ('value' in outcome) return { record: outcome.value, folder };
  const { kind, message, details, hint } = outcome.problem;
  throw new LabError(kind as LabErrorCode, message, details, hint);
}

async function planOf(
  file: string,
  { seed, count }: UpOptions,
  isWatched: boolean,
): Promise<LabPlan> {
  const { readLab } = await import('../file/read.ts');
  const given = process.env['RUNBOOK_RUN_SEED'] ?? '';
  const runSeed = /^\d+$/.test(given) ? Number(given) : undefined;
  const plan = readLab(file, {
    seed,
    runSeed,
    counts: count,
    ...(isWatched && { onNote: printNote }),
  });
  const hosts = plan.hosts.filter(({ name }) => name !== monitoringHost);
  if (!isWatched) return { ...plan, hosts };
  if (hosts.length < plan.hosts.length) return plan;
  throw new LabError(
    'usage',
    `\`${file}\` has no key \`monitoring\`, which a drill and \`--monitoring\` need`,
  );
}

/** What `--json` prints. */
export function describeLab({ name, file, seed, endsAt, hosts }: FileLabRecord) {
  const { login, scenarioShell } = labFiles(name);
  return {
    lab: name,
    file,
    seed,
    endsAt: new Date(endsAt).toISOString(),
    isolation: 'machine',
    hosts,
    shell: shlex.quote(login(operatorHost)),
    scenarioShell: shlex.quote(scenarioShell),
    record: shlex.join([...labProgram, 'record', '--lab', name]),
  };
}
