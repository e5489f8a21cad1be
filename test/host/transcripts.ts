// Turns the rows of a made-up host into what its examination would have printed, and reads that with the real parser.
import { readHost, type Transcript } from '../../host/collect/transcript.ts';
import type { Host } from '../../host/model/host.ts';

export function toSections(outputs: Readonly<Record<string, readonly string[]>>) {
  return new Map(Object.entries(outputs).map(([name, lines]) => [name, { lines, code: 0 }]));
}

export function transcribe(
  host: string,
  outputs: Readonly<Record<string, readonly string[]>>,
): Transcript {
  const between = [Date.now(), Date.now()] as const;
  return { host, sections: toSections(outputs), between, ending: { kind: 'ended', said: '' } };
}

/** Rows of these kinds stand for a line of another section than the survey. */
const sectionsByKind: Readonly<Record<string, string>> = {
  log: 'log',
  property: 'unit',
  volume: 'volumes',
  checked: 'health-check',
};

/**
 * Sorts the rows of a host into its sections. `health CODE` is the result of a health check, and `active CODE` what a
 * host without one reports in its place. The first of them counts.
 */
export function sortRows(rows: readonly string[]): Record<string, readonly string[]> {
  const empty = ['log', 'volumes', 'sockets', 'counters', 'fillers:1', 'survey'];
  const outputs: Record<string, string[]> = Object.fromEntries(empty.map((name) => [name, []]));
  const add = (name: string, ...lines: string[]) => {
    outputs[name] = [...(outputs[name] ?? []), ...lines];
  };
  add('unit', 'LoadState=loaded');
  for (const row of rows) {
    const [kind = '', text = ''] = row.split(/\t(.*)/s);
    const section = sectionsByKind[kind];
    if (section !== undefined) add(section, text);
    else if (kind === 'health' || kind === 'active') add('health', text);
    else add(kind === 'folder' || kind === 'held' ? 'fillers:1' : 'survey', row);
    if (kind === 'health') add('health-check');
  }
  return outputs;
}

export function readRows(host: string, rows: readonly string[], depth: 'survey' | 'whole'): Host {
  const read = readHost(transcribe(host, sortRows(rows)), depth);
  if ('reason' in read) throw new Error(`The made-up host cannot be read: ${read.reason}`);
  return read;
}
