// Leads from the connections of the service: who holds its port, who calls it, and how its peers are reached.
import type { Entry } from '../compare/rank.ts';
import type { Connections } from '../model/activity.ts';
import { groupBy, mentions } from '../model/change.ts';
import { describeEdits, describeRuns, listEdits } from './actors.ts';
import { describeJob, describeRunner } from './jobs.ts';
import { type Lead, strengths } from './lead.ts';
import { isOtherUnit, nameAddress, type Scene } from './scene.ts';
import { joinNames } from './words.ts';

/** One client seldom needs more connections to one host. */
const manyConnections = 40;
const lossyShare = 0.03;
/** With fewer bytes, one lost packet would be a large share. */
const sampleBytes = 20_000;

export function listTrafficLeads(
  scene: Scene,
  scenes: readonly Scene[],
  entries: readonly Entry[],
): readonly Lead[] {
  return [
    ...findLocalClients(scene, entries),
    ...findCrowdingClients(scene, scenes),
    ...findLossyPaths(scene, scenes),
  ];
}

function sumOf(all: readonly Connections[], field: 'count' | 'sent' | 'resent'): number {
  return all.reduce((sum, one) => sum + one[field], 0);
}

function describeHolder({ jobs, activity }: Scene, { unit, program }: Connections): string {
  const own = activity.processes.filter(
    (one) => one.unit === unit && one.command.includes(program),
  );
  return describeRunner(jobs, unit, own);
}

export function findPortHolders(scene: Scene): readonly Lead[] {
  if (scene.isHealthy) return [];
  const { connections } = scene.activity;
  // Without a record, only the error says which port the service wants.
  const refusals = scene.context.error
    .split('\n')
    .filter((line) => /in use|EADDRINUSE/i.test(line));
  const isWanted = (port: number) =>
    scene.ports.includes(port) ||
    refusals.some((line) => new RegExp(`(?::|port )${port}\\b(?![:.]\\d)`).test(line));
  return connections
    .filter(
      ({ state, port, unit }) => state === 'LISTEN' && isWanted(port) && unit !== scene.ownUnit,
    )
    .map((listener) => ({
      hosts: [scene.host],
      label: 'Port',
      object: listener.unit,
      text: `TCP ${listener.port} is held by ${describeHolder(scene, listener)}`,
      details: [],
      strength: strengths.direct,
      subject: 'port',
      covers: [listener.unit, `port:${listener.port}`],
    }));
}

/** Finds the jobs of this host that call the service, here or elsewhere. Short calls leave no connection, so scripts count too. */
function findLocalClients(scene: Scene, entries: readonly Entry[]): readonly Lead[] {
  const own = entries.filter(({ findings }) => findings.some(({ host }) => host === scene.host));
  const calls = scene.activity.connections.filter(
    ({ direction, port, unit }) =>
      direction === 'out' && scene.ports.includes(port) && isOtherUnit(scene, unit),
  );
  // A script calls through the programs that it starts.
  const callers = scene.activity.processes
    .filter(({ pid }) => scene.activity.service.callers.includes(pid))
    .flatMap(({ pid, parent }) => [pid, parent]);
  return scene.jobs.flatMap((job): readonly Lead[] => {
    const count = sumOf(
      calls.filter(({ unit }) => unit === job.name),
      'count',
    );
    const namesPort = job.code.some((line) =>
      scene.ports.some((port) => mentions(line, String(port))),
    );
    const isCalling = job.processes.some(({ pid }) => callers.includes(pid));
    if (count === 0 && !namesPort && !isCalling) return [];
    const edits = listEdits(job, own);
    const hasRun = job.processes.length > 0 || job.runs.length > 0;
    // A service that runs all the time is connected all the time, but a scheduled job is so only while it works or waits.
    const isHeavy = count >= manyConnections || (isCalling && job.schedule !== undefined);
    const signs = [hasRun, edits.length > 0, isHeavy].filter(Boolean).length;
    const grades = [strengths.faint, strengths.possible, strengths.tied, strengths.fitting];
    const open = count > 1 ? `, with ${count} connections` : '';
    return [
      {
        hosts: [scene.host],
        label: 'Client',
        object: job.name,
        text: `${describeJob(job)} calls the service${open}${describeRuns(job, scene)}`,
        details: describeEdits(job, edits, scene),
        strength: grades[signs] ?? strengths.fitting,
        subject: 'client',
        isRunning: job.processes.length > 0,
        covers: count >= manyConnections ? [job.name, ...job.files] : job.files,
      },
    ];
  });
}

function findCrowdingClients(scene: Scene, scenes: readonly Scene[]): readonly Lead[] {
  const incoming = scene.activity.connections.filter(
    ({ direction, port, state }) =>
      direction === 'in' && scene.ports.includes(port) && state !== 'LISTEN',
  );
  return [...groupBy(incoming, ({ address }) => address)].flatMap(
    ([address, all]): readonly Lead[] => {
      const open = sumOf(
        all.filter(({ state }) => state !== 'TIME-WAIT'),
        'count',
      );
      // On an inspected host, the program is known, and gets a lead of its own.
      if (open < manyConnections || nameAddress(address, scenes) !== address) return [];
      const text = `${address} has ${open} connections to the service`;
      return [
        {
          hosts: [scene.host],
          label: 'Client',
          object: address,
          text,
          details: [],
          strength: strengths.tied,
          subject: 'client',
        },
      ];
    },
  );
}

/** A host that has trouble with all of its peers is the likelier end of the trouble. */
function findLossyPaths(scene: Scene, scenes: readonly Scene[]): readonly Lead[] {
  const toPeers = scene.activity.connections.filter(
    ({ unit, state, address }) =>
      unit === scene.ownUnit && state === 'ESTAB' && nameAddress(address, scenes) !== address,
  );
  const peers = [...groupBy(toPeers, ({ address }) => nameAddress(address, scenes))].filter(
    ([name]) => name !== scene.host,
  );
  const lossy = peers.filter(
    ([, all]) =>
      sumOf(all, 'sent') >= sampleBytes && sumOf(all, 'resent') >= lossyShare * sumOf(all, 'sent'),
  );
  if (lossy.length === 0) return [];
  const lost = lossy.flatMap(([, all]) => all);
  const percent = Math.round((100 * sumOf(lost, 'resent')) / sumOf(lost, 'sent'));
  return [
    {
      hosts: [scene.host],
      label: 'Network',
      object: 'the loss of packets',
      identity: `the loss of packets of ${scene.host}`,
      text: `The network loses packets to ${joinNames(lossy.map(([name]) => name))}: ${percent}% were sent again`,
      details: [],
      strength: lossy.length === peers.length ? strengths.tied : strengths.faint,
      subject: 'path',
    },
  ];
}
