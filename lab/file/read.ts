// Reads a lab file, and the files that it names, into a plan.
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Furnishing } from '../lived-in/furnish.ts';
import { drawHabits, type Habits } from '../lived-in/habits.ts';
import { LabError } from '../system/error.ts';
import { drawNames, shuffle } from './draw.ts';
import { unitOf } from './host.ts';
import { monitoringFiles } from './monitoring-files.ts';
import {
  addressOf,
  type LabPlan,
  monitoringHost,
  operatorHost,
  type PlannedFile,
  type PlannedHost,
  type Variables,
} from './plan.ts';
import { type Contents, type LabFile, labFileSchema, mostHosts, type Service } from './schema.ts';
import { asText, type KeyPath, whyUnreadable, YamlFile } from './yaml-file.ts';

export type ReadOptions = {
  readonly seed?: number | undefined;
  /** By group, instead of the file's. */
  readonly counts?: ReadonlyMap<string, number> | undefined;
  /** Gets each setting that the lab leaves out. */
  readonly onNote?: (note: string) => void;
};

type HostEntry = Contents & Partial<LabFile['hosts'][string] & LabFile['operator']>;
type Groups = ReadonlyMap<string, readonly string[]>;

export function readLab(path: string, options: ReadOptions = {}): LabPlan {
  const source = open(path);
  const file = source.parse(labFileSchema);
  const groups = drawGroups(source, file, options);
  const lists = (prefix: string, seed?: number): Variables =>
    Object.fromEntries(
      [...groups].map(([group, names]) => [
        `${prefix}_${group.toUpperCase().replaceAll('-', '_')}`,
        shuffle(seed, names).join(' '),
      ]),
    );
  const hosts: PlannedHost[] = [];
  const add = (
    at: KeyPath,
    { packages, files, setup, service, livedIn, programs }: HostEntry,
    more: readonly PlannedFile[] = [],
  ): void => {
    const group = String(at.at(-1));
    for (const [index, name] of (groups.get(group) ?? [group]).entries()) {
      const address = addressOf(10 + hosts.length);
      const own = { LAB_HOST: name, LAB_ADDRESS: address, LAB_INDEX: `${index + 1}` };
      const variables = { ...own, ...lists('LAB_HOSTS') };
      const read = Object.entries(files).map(([to, from]) =>
        readFile(source, [...at, 'files', to], from, variables),
      );
      hosts.push({
        name,
        group,
        address,
        packages,
        ...(programs && { programs }),
        setup,
        service,
        variables,
        ...(livedIn && {
          furnishing: planFurnishing(file, service, drawHabits(options.seed, name)),
        }),
        files: [...more, ...read],
      });
    }
  };
  add([operatorHost], file.operator);
  for (const [name, group] of Object.entries(file.hosts)) add(['hosts', name], group);
  if (file.monitoring)
    add(
      [monitoringHost],
      file.monitoring,
      monitoringFiles(source, file.monitoring, groups, options.onNote),
    );
  const variables = { ...lists('LAB_HOSTS'), ...lists('LAB_SHUFFLED', options.seed) };
  return { hosts, ready: file.ready, variables };
}

/** The ports of all groups are open, because a spare host may become a member. */
function planFurnishing(
  { hosts, monitoring }: LabFile,
  service: Service | undefined,
  habits: Habits,
): Furnishing {
  const served = Object.values(hosts).flatMap((group) => group.service?.ports ?? []);
  const scraped = Object.values(monitoring?.targets ?? {})
    .flat()
    .map((target) => Number(target.split(':')[1]));
  return {
    ...habits,
    unit: service && unitOf(service),
    tcp: [...new Set([...served, ...scraped])],
    udp: [],
    volume: service?.data,
  };
}

function open(path: string): YamlFile {
  try {
    return new YamlFile(path, readFileSync(path));
  } catch (error) {
    if (error instanceof LabError) throw error;
    throw new LabError('usage', `Cannot read the lab file \`${path}\`: ${whyUnreadable(error)}`);
  }
}

function drawGroups(source: YamlFile, { hosts }: LabFile, { seed, counts }: ReadOptions): Groups {
  for (const group of counts?.keys() ?? [])
    if (!Object.hasOwn(hosts, group) || hosts[group]?.names)
      throw new LabError(
        'usage',
        `Unexpected \`--count ${group}\`, expected a group without \`names\``,
      );
  const reserved = [operatorHost, monitoringHost, 'localhost'];
  const groups = new Map<string, readonly string[]>();
  const all: string[] = [];
  for (const [group, { count = 1, names: fixed }] of Object.entries(hosts)) {
    const names = fixed ?? drawNames(seed, group, [counts?.get(group) ?? count].flat());
    all.push(...names);
    const taken =
      [group, ...names].find((name) => reserved.includes(name)) ??
      all.find((name, index) => all.indexOf(name) < index);
    if (taken) throw source.mistake(['hosts', group], `Another host has the name \`${taken}\``);
    groups.set(group, names);
  }
  if (all.length > 0 && all.length <= mostHosts) return groups;
  throw source.mistake(['hosts'], `Unexpected ${all.length} hosts, expected 1 to ${mostHosts}`);
}

function readFile(source: YamlFile, at: KeyPath, from: string, variables: Variables): PlannedFile {
  const bytes = source.readBeside(at, from);
  const text = asText(bytes)?.replaceAll(/\$\{(LAB_\w+)\}/g, (written, name: string) => {
    const value = variables[name];
    if (value !== undefined) return value;
    const known = Object.keys(variables).join(', ');
    throw source.mistake(at, `Unexpected \`${written}\` in \`${from}\`, expected one of ${known}`);
  });
  if (text === undefined && bytes.toString('latin1').replaceAll('\0', '').includes('${LAB_'))
    throw source.mistake(at, `Unexpected encoding of \`${from}\`, expected UTF-8`);
  const absolute = resolve(source.beside(from));
  return {
    path: String(at.at(-1)),
    isExecutable: (statSync(absolute).mode & 0o100) !== 0,
    ...(text === undefined ? { copyOf: absolute } : { text }),
  };
}
