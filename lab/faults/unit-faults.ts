// Faults that act on the processes or the disk of any systemd service.
import { existsSync, readFileSync } from 'node:fs';
import * as shlex from 'shlex';
import { type Host, runOn, unitOf } from '../file/host.ts';
import type { Service } from '../file/schema.ts';
import { LabError, lastLines } from '../system/error.ts';
import { signalProcess, statusOf } from '../system/processes.ts';
import { waitUntil } from '../system/wait.ts';
import type { HostFault } from './fault.ts';
import { Throttle } from './throttle.ts';

export type Undo = () => Promise<void>;

/** Without a name, the host's first. */
export function findService({ service: unit }: HostFault, host: Host): Service {
  if (host.services.length === 0) throw cannot(host, 'has no `service` in the lab file');
  const found = host.services.find(
    (each) => unit === undefined || unitOf(each) === unitOf({ unit }),
  );
  if (found) return found;
  const known = host.services.map((each) => each.unit).join(', ');
  throw new LabError(
    'usage',
    `Unexpected service \`${unit}\` on \`${host.name}\`, expected one of ${known}`,
  );
}

/** Gives a fault the same name, however its service was spelled. */
export function nameService(fault: HostFault, host: Host): HostFault {
  const { unit } = findService(fault, host);
  const { service: _, ...rest } = fault;
  return host.services.length > 1 ? { ...rest, service: unit } : rest;
}

export async function injectOnHost(fault: HostFault, host: Host): Promise<Undo> {
  const service = findService(fault, host);
  const unit = unitOf(service);
  // Not waiting for it, because the unit may wait for its peers.
  const start = `systemctl reset-failed ${unit} || true; systemctl start --no-block ${unit}`;
  if (fault.kind === 'full-disk') return await fillDisk(host, service, start);
  const pids = await processesOf(host, unit);
  if (pids().length === 0) throw cannot(host, `runs no process of \`${unit}\``);
  if (fault.kind === 'kill') {
    await must(host, `systemctl kill --signal=KILL ${unit}; systemctl stop ${unit}`);
    if (!(await soon(() => pids().length === 0))) throw cannot(host, `still runs \`${unit}\``);
    return async () => (host.machine.isUp ? must(host, start) : undefined);
  }
  const signal = (name: 'STOP' | 'CONT'): void => {
    for (const pid of pids()) signalProcess(pid, `SIG${name}`);
  };
  const throttle = fault.kind === 'slow-node' ? new Throttle(signal, fault.share) : undefined;
  const undo = async (): Promise<void> => (throttle ? throttle.end() : signal('CONT'));
  const isStopped = (): boolean => {
    // Again each time, for a child that was just being forked.
    if (!throttle) signal('STOP');
    return pids().length > 0 && pids().every((pid) => statusOf(pid)?.state === 'T');
  };
  if (await soon(isStopped)) return undo;
  await undo();
  throw cannot(host, `did not stop the processes of \`${unit}\``);
}

async function fillDisk(host: Host, service: Service, start: string): Promise<Undo> {
  const { data, start: isStarted } = service;
  if (data === undefined)
    throw cannot(host, `has no \`service.data\` for \`${service.unit}\` in the lab file`);
  const enter = `cd ${shlex.quote(data)}`;
  await must(
    host,
    // Without its own file system, this would fill the disk of the real host.
    `${enter}; [ "$(df --output=source . | tail -n 1)" = data ] || { echo "$PWD is no longer mounted"; exit 1; }
    [[ $(cat /dev/zero 2>&1 >>filler | tee /dev/stderr) = *'No space left'* ]]`,
  );
  return () => must(host, `${enter}; rm -f filler; ${isStarted ? start : ''}`);
}

/** The kernel lists the members of a control group by the pids that its reader sees. */
async function processesOf(host: Host, unit: string): Promise<() => readonly number[]> {
  const { output: group } = await runOn(host, `systemctl show --value -p ControlGroup ${unit}`);
  const trees = `/proc/${host.machine.leader}/root/sys/fs/cgroup`;
  // Where the host offers only version 1, as in Docker on such a host, systemd has a tree of its own.
  const tree = existsSync(`${trees}/cgroup.procs`) ? trees : `${trees}/systemd`;
  const file = `${tree}${group}/cgroup.procs`;
  return () => {
    try {
      return group === '' ? [] : readFileSync(file, 'utf8').split('\n').map(Number).filter(Boolean);
    } catch {
      // systemd removes the group of a stopped unit.
      return [];
    }
  };
}

function soon(condition: () => boolean): Promise<boolean> {
  return waitUntil(condition, { timeoutMs: 10_000, intervalMs: 3 });
}

async function must(host: Host, script: string): Promise<void> {
  if (!host.machine.isUp) throw cannot(host, 'is off');
  const { failed, output } = await runOn(host, script, { timeoutMs: 120_000 });
  if (failed)
    throw new LabError('fault-failed', `A command failed on \`${host.name}\``, lastLines(output));
}

function cannot({ name }: Host, why: string): LabError {
  return new LabError('fault-failed', `The fault cannot act: \`${name}\` ${why}`);
}
