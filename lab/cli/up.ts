// `runbook-lab up`: starts the reaper of a new lab, and follows the supervisor until the lab works.
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import * as shlex from 'shlex';
import { type LabPlan, monitoringHost, operatorHost } from '../file/plan.ts';
import { labProgram } from '../location.ts';
import { findInotifyShortage } from '../machines/inotify.ts';
import { listPackageServers } from '../machines/package-proxy.ts';
import { type LabRecord, labFiles, layersFolder, runningLabs, writeRecord } from '../state/labs.ts';
import { computeKey } from '../state/set-up-key.ts';
import { provideSetUp, retireSetUp } from '../state/set-ups.ts';
import type { LabSpec, Progress, StartFailure } from '../supervisor/protocol.ts';
import { printNote } from '../system/command-line.ts';
import { LabError, lastLines } from '../system/error.ts';
import { statusOf } from '../system/processes.ts';
import { endLab } from './down.ts';
import { prepare, printStage } from './prepare.ts';

export type UpOptions = {
  readonly seed?: number;
  readonly count?: ReadonlyMap<string, number>;
  readonly monitoring?: boolean;
  readonly keep?: boolean;
  readonly ttl: number;
  readonly timeout: number;
};

export async function up(file: string, options: UpOptions): Promise<LabRecord> {
  const drill = process.env['RUNBOOK_DRILL'] || undefined;
  const plan = await planOf(file, options, drill !== undefined || options.monitoring === true);
  const layers = await prepare(plan);
  const shortage = await findInotifyShortage(plan.hosts.length);
  if (shortage !== undefined) process.stderr.write(`runbook-lab: ${shortage}\n`);
  const notifications = drill && resolve(drill, 'notifications.jsonl');
  if (notifications) writeFileSync(notifications, '', { flag: 'a' });
  runningLabs();
  const start = { plan, layers, notifications };
  return await (plan.isReused ? startFromSetUp : startLab)(file, options, start);
}

type Start = Pick<LabSpec, 'plan' | 'layers' | 'notifications' | 'saveTo' | 'restoreFrom'>;

/** The first lab boots from the saved set-up too, so that no result depends on which scenario came first. */
async function startFromSetUp(file: string, options: UpOptions, start: Start): Promise<LabRecord> {
  const key = await computeKey(start.plan, start.layers);
  const setUp = await provideSetUp({
    cache: join(layersFolder(), 'set-ups'),
    key,
    onWait: () => printStage('waiting for another lab to save its setup'),
    make: async ({ folder, lock }) => {
      await endLab(await startLab(file, options, { ...start, saveTo: folder }, lock));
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

/** Returns the name of the new lab. */
function createLabFolder({ plan, layers }: Start): string {
  const name = `lab-${randomBytes(3).toString('hex')}`;
  const { folder, packageServers } = labFiles(name);
  mkdirSync(folder, { mode: 0o700 });
  const images = new Set(Object.values(layers).flatMap((each) => each.slice(-1)));
  if (plan.deploy !== undefined)
    writeFileSync(packageServers, [...images].flatMap(listPackageServers).join('\n'));
  return name;
}

/** `lock`: a descriptor that stays open until the lab has ended. */
async function startLab(
  file: string,
  options: UpOptions,
  start: Start,
  lock?: number,
): Promise<LabRecord> {
  const name = createLabFolder(start);
  const files = labFiles(name);
  const [node, ...args] = labProgram;
  const reaper = spawn(node, [...args, 'reap', name], {
    detached: true,
    stdio: ['pipe', 'pipe', openSync(files.log, 'a'), lock ?? 'ignore'],
  });
  // Opened now, because the reaper removes it after a crash.
  const log = openSync(files.log, 'r');
  const { pid, stdin, stdout } = reaper;
  if (!(pid && stdin && stdout))
    throw new LabError('machine-failed', `Could not start \`${node}\``);
  const record: LabRecord = {
    name,
    file: resolve(file),
    seed: options.seed ?? null,
    endsAt: new Date(Date.now() + options.ttl).toISOString(),
    hosts: start.plan.hosts.map((host) => ({
      name: host.name,
      group: host.group,
      address: host.address,
    })),
    reaper: { pid, startTime: statusOf(pid)?.startTime ?? '' },
  };
  writeRecord(record);
  const spec: LabSpec = {
    record,
    ...start,
    timeoutMs: options.timeout,
    keepsFailed: options.keep === true,
  };
  stdin.on('error', () => undefined).write(`${JSON.stringify(spec)}\n`);
  try {
    const failed = await follow(stdout, log);
    if (failed === undefined) return record;
    if (!failed.isKept) await endLab(record);
    throw new LabError(failed.code, failed.message, failed.details);
  } finally {
    stdin.destroy();
    stdout.destroy();
    reaper.unref();
  }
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

async function follow(input: Readable, log: number): Promise<StartFailure | undefined> {
  for await (const line of createInterface({ input })) {
    const progress = JSON.parse(line) as Progress;
    if ('isUp' in progress) return undefined;
    if ('stage' in progress) printStage(progress.stage);
    else return progress.error;
  }
  const details = lastLines(readFileSync(log, 'utf8'));
  return {
    code: 'machine-failed',
    message: 'The lab ended while it was starting',
    details,
    isKept: false,
  };
}

/** What `--json` prints. */
export function describeLab({ name, file, seed, endsAt, hosts }: LabRecord) {
  const { login, scenarioShell } = labFiles(name);
  return {
    lab: name,
    file,
    seed,
    endsAt,
    isolation: 'machine',
    hosts,
    shell: shlex.quote(login(operatorHost)),
    scenarioShell: shlex.quote(scenarioShell),
    record: shlex.join([...labProgram, 'record', '--lab', name]),
  };
}
