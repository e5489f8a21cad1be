// Faults of a node's state: clock, copies, id and seeds.
import { parseDuration } from '../../../cli/duration.ts';
import { type KindOfFault, node, nodes, text } from './kind.ts';
import { readOffset } from './values.ts';

export const stateKinds: readonly KindOfFault[] = [
  {
    kind: 'clock-skew',
    summary: 'skew the wall clock of a node; durations stay correct',
    cleared: 'the clock is correct',
    options: [
      node,
      {
        flags: '--by <duration>',
        description: 'how far ahead; use a minus sign for a clock that is behind: --by=-5m',
        value: '5m',
      },
    ],
    examples: ['--node node-2', '--node node-2 --by=-90s'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'clock-skew',
        host: id,
        byMs: readOffset(text(values, 'by'), '--by'),
      })),
  },
  {
    kind: 'stuck-rebalance',
    summary: 'block the connections over which nodes send whole copies of spaces',
    cleared: 'copies are transferred again',
    options: [{ ...node, value: 'all' }],
    examples: ['', '--node node-1'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({ kind: 'stuck-rebalance', host: id })),
  },
  {
    kind: 'merkle-mismatch',
    summary: 'change one memory in the copy of a node without a log entry, as bit rot does',
    cleared: 'the copy has its original content, unless it was already repaired',
    options: [
      node,
      { flags: '--space <space>', description: 'space whose copy to change', value: 'default' },
    ],
    examples: ['--node node-2', '--node node-2 --space notes'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'merkle-mismatch',
        host: id,
        space: text(values, 'space'),
      })),
  },
  {
    kind: 'lagging-replica',
    summary: 'delay replication to a node',
    cleared: 'the node catches up',
    options: [
      node,
      { flags: '--by <duration>', description: 'length of the delay', value: '500ms' },
    ],
    examples: ['--node node-3', '--node node-3 --by 2s'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'lagging-replica',
        host: id,
        byMs: parseDuration(text(values, 'by'), '--by'),
      })),
  },
  {
    kind: 'duplicate-id',
    summary: 'start a second process with the id of a node at a different address',
    cleared: 'the second process and its data are gone',
    options: [node],
    examples: ['--node node-2'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({ kind: 'duplicate-id', host: id })),
  },
  {
    kind: 'wrong-seeds',
    summary: 'restart a node with a seed list in which no node is reachable',
    cleared: 'the node is restarted with its original list',
    options: [node],
    examples: ['--node node-3'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({ kind: 'wrong-seeds', host: id })),
  },
];
