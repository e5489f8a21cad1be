// Reads a workload in the format of YCSB's core workload: lines of `property=value`. Pure.
import { Failure } from '../cli/failure.ts';
import { readNumber } from '../cli/number.ts';

/** The options of `load run` that the file sets. */
export type WorkloadOptions = Partial<
  Record<'keys' | 'reads' | 'inserts' | 'distribution' | 'valueBytes' | 'rate' | 'for', string>
>;

const unsupported = ['scanproportion', 'readmodifywriteproportion'];
/** A memory has one text, and an open loop has no threads. */
const withoutEffect = ['workload', 'readallfields', 'writeallfields', 'threadcount', 'insertorder'];
/** Known, so that a workload with scans is refused for those. */
const ofScans = ['minscanlength', 'maxscanlength', 'scanlengthdistribution'];
const supported = [
  ...['recordcount', 'readproportion', 'updateproportion', 'insertproportion'],
  ...['requestdistribution', 'fieldcount', 'fieldlength'],
  ...['target', 'maxexecutiontime', 'operationcount'],
];

/** `rate`: operations per second if the file has no `target`, or if the command line overrides it. */
export function parseWorkload(
  text: string,
  file: string,
  rate: { readonly value: string; readonly isGiven: boolean },
): WorkloadOptions {
  const properties = readProperties(text, file);
  const number = (name: string, usual: number, most: number): number =>
    readNumber(properties.get(name) ?? String(usual), `\`${name}\` in ${file}:`, 0, most);
  for (const name of unsupported)
    if (number(name, 0, 1) > 0)
      throw new Failure('usage', `${file}: \`${name}\` is not supported; set it to 0`);
  // The defaults are YCSB's, and the proportions are weights, as there.
  const reads = number('readproportion', 0.95, 100);
  const inserts = number('insertproportion', 0, 100);
  const all = reads + inserts + number('updateproportion', 0.05, 100);
  if (all === 0) throw new Failure('usage', `${file}: all proportions are 0`);
  const target = (rate.isGiven ? 0 : number('target', 0, 1e6)) || Number(rate.value);
  const ends = [number('maxexecutiontime', 0, 1e6), number('operationcount', 0, 1e12) / target];
  const seconds = Math.min(...ends.filter((end) => end > 0));
  return {
    keys: String(number('recordcount', 1_000, 1e7)),
    reads: String(reads / all),
    inserts: String(inserts / all),
    distribution: (properties.get('requestdistribution') ?? 'uniform').toLowerCase(),
    valueBytes: String(number('fieldcount', 10, 1e4) * number('fieldlength', 100, 1e4)),
    rate: String(target),
    ...(Number.isFinite(seconds) ? { for: `${Math.ceil(seconds * 1_000)}ms` } : {}),
  };
}

function readProperties(text: string, file: string): ReadonlyMap<string, string> {
  const properties = new Map<string, string>();
  for (const [index, line] of text.split(/\r\n|\r|\n/).entries()) {
    if (/^\s*(?:[#!]|$)/.test(line)) continue;
    const [, word = '', value = ''] = /^(\w+)\s*[=:\s]\s*(.*)$/.exec(line.trim()) ?? [];
    const name = word.toLowerCase();
    if (![...supported, ...unsupported, ...withoutEffect, ...ofScans].includes(name))
      throw new Failure(
        'usage',
        `${file}:${index + 1}: Unexpected ${JSON.stringify(line.slice(0, 60))}, expected \`property=value\``,
        { hint: `the properties are ${supported.join(', ')}` },
      );
    properties.set(name, value);
  }
  if (properties.size === 0) throw new Failure('usage', `${file} sets no property of a workload`);
  return properties;
}
