// Faults of a node's process: it is stopped, or gets too little processor time.

import { type KindOfFault, node, nodes, text } from './kind.ts';
import { readShare } from './values.ts';

export const processKinds: readonly KindOfFault[] = [
  {
    kind: 'kill',
    summary: 'kill a node with SIGKILL',
    cleared: 'the node is started',
    options: [node],
    examples: ['--node node-2', '--node node-2 --for 10s'],
    read: (values, record) => nodes(values, record).map((id) => ({ kind: 'kill', host: id })),
  },
  {
    kind: 'pause',
    summary: 'freeze a node with SIGSTOP: it keeps its sockets, but does not answer',
    cleared: 'the node continues',
    options: [node],
    examples: ['--node node-2', '--node node-2 --for 10s'],
    read: (values, record) => nodes(values, record).map((id) => ({ kind: 'pause', host: id })),
  },
  {
    kind: 'slow-node',
    summary: 'let a node run for only a share of the time',
    cleared: 'the node runs all the time',
    options: [
      node,
      {
        flags: '--share <share>',
        description: 'share of the time that the node runs',
        value: '30%',
      },
    ],
    examples: ['--node node-3', '--node node-3 --share 10%'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'slow-node',
        host: id,
        share: readShare(text(values, 'share'), '--share'),
      })),
  },
];
