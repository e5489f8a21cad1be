// Type of a fault kind, and the options that several kinds share.
import type { ClusterFault, ClusterRecord, FaultKind } from '../../../testbed/index.ts';
import { readNodes } from './values.ts';

/** Option values by long name. */
export type OptionValues = Readonly<Record<string, string | boolean | undefined>>;

export type FaultOption = {
  /** Flags in the syntax of commander. */
  readonly flags: string;
  readonly description: string;
  /** Absent: the option is required, unless it is a boolean flag. */
  readonly value?: string;
};

export type KindOfFault = {
  readonly kind: FaultKind;
  /** What the fault does, as a verb phrase. */
  readonly summary: string;
  /** What ends when the fault is cleared. */
  readonly cleared: string;
  readonly options: readonly FaultOption[];
  /** Arguments after the kind. */
  readonly examples: readonly [string, ...string[]];
  readonly read: (values: OptionValues, record: ClusterRecord) => readonly ClusterFault[];
};

export const node: FaultOption = {
  flags: '--node <nodes>',
  description: 'nodes separated by commas, or all',
};

/** The value of an option; empty if it was not given. */
export const text = (values: OptionValues, name: string): string => String(values[name] ?? '');

/** The nodes given with `--node`. */
export const nodes = (values: OptionValues, record: ClusterRecord): readonly string[] =>
  readNodes(record, text(values, 'node'));
