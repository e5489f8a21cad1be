// Disk faults of a node, and power loss.
import { parseDuration } from '../../../cli/duration.ts';
import { type KindOfFault, node, nodes, text } from './kind.ts';
import { readBytes } from './values.ts';

export const diskKinds: readonly KindOfFault[] = [
  {
    kind: 'slow-disk',
    summary: 'slow down every write and every sync of a node',
    cleared: 'the disk has its normal speed',
    options: [
      node,
      {
        flags: '--by <duration>',
        description: 'additional time per write or sync',
        value: '100ms',
      },
    ],
    examples: ['--node node-2', '--node node-2 --by 500ms'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'slow-disk',
        host: id,
        byMs: parseDuration(text(values, 'by'), '--by'),
      })),
  },
  {
    kind: 'full-disk',
    summary: 'fill the disk of a node: writes fail with ENOSPC and the node exits',
    cleared: 'there is free space again, and a node that exited is started',
    options: [
      node,
      {
        flags: '--left <bytes>',
        description: 'free space that is left, such as 64KiB',
        value: '0',
      },
    ],
    examples: ['--node node-2', '--node node-2 --left 64KiB'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'full-disk',
        host: id,
        bytesLeft: readBytes(text(values, 'left'), '--left'),
      })),
  },
  {
    kind: 'torn-write',
    summary: 'cut the power of a node in the middle of its next write to the log',
    cleared: 'the node is started',
    options: [node],
    examples: ['--node node-2'],
    read: (values, record) => nodes(values, record).map((id) => ({ kind: 'torn-write', host: id })),
  },
  {
    kind: 'power-loss',
    summary:
      'cut the power of a node: it stops and loses everything that it has written but not synced',
    cleared: 'the node is started',
    options: [node],
    examples: ['--node node-2', '--node all'],
    read: (values, record) => nodes(values, record).map((id) => ({ kind: 'power-loss', host: id })),
  },
  {
    kind: 'failing-fsync',
    summary:
      'make every sync of a node fail with EIO: the node acknowledges no more writes and exits',
    cleared: 'syncs succeed, and a node that exited is started',
    options: [node],
    examples: ['--node node-2'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({ kind: 'failing-fsync', host: id })),
  },
];
