// `runbook-doctor --measure`: one resource of a host, what uses it, and whether the usual alerts would fire.
import { InvalidArgumentError } from 'commander';
import { beginExamination } from '../collect/examination.ts';
import { readTwice } from '../collect/gauges.ts';
import { readHosts } from '../collect/transcript.ts';
import { type Gauge, type Measure, readGauge, resources } from '../evidence/gauges.ts';
import { type Lead, rankLeads } from '../evidence/lead.ts';
import { findHeavyUnits, listLargestUsers } from '../evidence/load.ts';
import { createScenes, type Scene } from '../evidence/scene.ts';
import { formatEvidence, listLeadsJson, screenLines } from '../evidence/screen.ts';
import { listFillers } from '../evidence/space.ts';
import { quoteWords } from '../model/change.ts';
import { ChangesError } from '../model/error.ts';
import { quoteText } from '../model/mask.ts';
import type { Run } from '../shell/ssh.ts';
import { requireAnswer } from './doctor.ts';
import { noUnit } from './overview.ts';

export type Measured = {
  readonly host: string;
  readonly resource: Measure['resource'];
  readonly gauge: Gauge;
  readonly leads: readonly Lead[];
  /** Such as `Most CPU on web-1: indexer.service`, and what could not be looked at. */
  readonly remarks: readonly string[];
};

/** For each resource: its name in the last line, and what its users are ranked by. */
const terms: Readonly<Record<Measure['resource'], { name: string; uses: readonly string[] }>> = {
  space: { name: 'space', uses: [] },
  inodes: { name: 'inodes', uses: [] },
  cpu: { name: 'CPU', uses: ['CPU'] },
  memory: { name: 'memory', uses: ['memory', 'reads'] },
  disk: { name: 'disk bandwidth', uses: ['writes', 'reads'] },
  connections: { name: 'room for connections', uses: [] },
};

export function parseMeasure(text: string): Measure {
  const [, word, object = ''] = /^([a-z]+)(?::(.*))?$/.exec(text) ?? [];
  const resource = resources.find((known) => known === word);
  const isVolume = resource === 'space' || resource === 'inodes';
  if (isVolume && object.startsWith('/'))
    return { resource, object: object.replace(/(?<=.)\/+$/, '') };
  if (resource === 'disk') return { resource, object: object.replace(/^\/dev\//, '') };
  if (resource && !isVolume && object === '') return { resource, object };
  throw new InvalidArgumentError(
    'Expected cpu, memory, connections, disk, or such as disk:sda, space:/var or inodes:/var',
  );
}

export function measureHosts(
  hosts: readonly string[],
  measure: Measure,
  run: Run,
): Promise<readonly Measured[]> {
  return Promise.all(hosts.map((host) => measureHost(host, measure, run)));
}

async function measureHost(host: string, measure: Measure, run: Run): Promise<Measured> {
  const { resource, object } = measure;
  const scene = await examineHost(host, object, run);
  const leads = listUsers(scene, measure);
  // The examination is over by now, so its own load is not measured.
  const gauge = readGauge(measure, await readTwice(run, host, measure));
  if (gauge === undefined)
    throw new ChangesError(
      'could-not',
      `${host}: ${quoteText(`${resource} ${object}`.trim())} could not be measured`,
      resource === 'disk' ? `\`ssh ${host} lsblk\` lists its disks` : undefined,
    );
  const remarks = [
    ...scene.activity.gaps.map(({ what, why }) => `Not checked: ${what} of ${host} (${why})`),
    ...listLargestUsers(scene)
      .filter((user) => terms[resource].uses.includes(user.resource))
      .map((user) => `Most ${user.resource} on ${host}: ${quoteText(user.unit)}`),
  ];
  return { host, resource, gauge, leads: rankLeads(leads), remarks };
}

async function examineHost(host: string, mountPoint: string, run: Run): Promise<Scene> {
  const script = `WANTED_VOLUME=${quoteWords(mountPoint)}`;
  const addition = { script, command: 'true', variables: [], option: '' };
  const transcript = await beginExamination({ unit: noUnit, run }, host, 'whole', addition).whole();
  const results = readHosts([transcript]);
  requireAnswer(results);
  const [scene] = createScenes({ hosts: [host], unit: noUnit }, results.examined);
  if (scene === undefined) throw new Error('A host that has answered has a scene');
  return scene;
}

function listUsers(scene: Scene, { resource, object }: Measure): readonly Lead[] {
  if (resource === 'connections') return [];
  if (resource !== 'space' && resource !== 'inodes') return findHeavyUnits(scene);
  const volume = scene.storage.volumes.find(({ mountPoint }) => mountPoint === object);
  if (volume) return listFillers({ volume, lacksBytes: resource === 'space' }, scene, [scene]);
  // The folder of an unmounted volume would pass for one with much room.
  throw new ChangesError(
    'could-not',
    `${scene.host} has no file system at ${quoteText(object)} that answers and can be written to`,
    `\`ssh ${scene.host} findmnt --real\` lists its mounts`,
  );
}

function formatConclusion({ host, resource, gauge }: Measured): string {
  const few = resource === 'inodes' ? 'Few' : 'Little';
  const word = { short: 'Short of', little: few, enough: 'Enough' }[gauge.level];
  const object = gauge.object === '' ? '' : `: ${quoteText(gauge.object)}`;
  return `${word} ${terms[resource].name} on ${host}${object}`;
}

export function formatMeasured(measured: Measured, isWhole: boolean): string {
  const { host, gauge, leads, remarks } = measured;
  const room = isWhole ? Infinity : screenLines - remarks.length - 4;
  const shown = formatEvidence({ unit: '', states: [], leads, relapses: [], recorded: [] }, room);
  const parts = [
    [`${host}: ${quoteText(gauge.text)}.`],
    shown,
    [...remarks, formatConclusion(measured)],
  ];
  return parts
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

export function formatMeasuredJson(all: readonly Measured[]): object {
  return {
    ok: all.every(({ gauge }) => gauge.level === 'enough'),
    nodes: all.map(({ host }) => host),
    measurements: all.map(({ host, resource, gauge }) => ({ node: host, resource, ...gauge })),
    leads: listLeadsJson(all.flatMap(({ leads }) => leads)),
  };
}
