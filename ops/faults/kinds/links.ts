// Faults of the links between nodes.
import { parseDuration } from '../../duration.ts';
import type { ClusterRecord } from '../../state/record.ts';
import { readDirections, readShare, readSides } from '../words.ts';
import { type FaultOption, type KindOfFault, node, nodes, text, type Words } from './kind.ts';

const sides: FaultOption = {
  flags: '--sides <sides>',
  description: 'nodes separated by commas, sides by `/`; a node on no side reaches all nodes',
};
const from: FaultOption = {
  flags: '--from <nodes>',
  description: 'senders: nodes separated by commas, or all',
};
const to: FaultOption = {
  flags: '--to <nodes>',
  description: 'receivers: nodes separated by commas, or all',
};
const both: FaultOption = { flags: '--both', description: 'affect the opposite direction too' };
const directions = (words: Words, record: ClusterRecord) =>
  readDirections(record, {
    from: text(words, 'from'),
    to: text(words, 'to'),
    both: words['both'] === true,
  });

export const linkKinds: readonly KindOfFault[] = [
  {
    kind: 'partition',
    summary: 'cut every link between nodes of different sides',
    cleared: 'the links work again',
    options: [sides],
    examples: ['--sides node-1,node-2/node-3', '--sides node-1/node-2/node-3 --for 30s'],
    read: (words, record) => [
      { kind: 'partition', sides: readSides(record, text(words, 'sides')) },
    ],
  },
  {
    kind: 'flap',
    summary: 'cut the links between sides and restore them, again and again',
    cleared: 'the links work again',
    options: [
      sides,
      {
        flags: '--period <duration>',
        description: 'length of one cycle; the links are cut for half of it',
        value: '4s',
      },
    ],
    examples: ['--sides node-1,node-2/node-3 --period 4s'],
    read: (words, record) => [
      {
        kind: 'flap',
        sides: readSides(record, text(words, 'sides')),
        periodMs: parseDuration(text(words, 'period'), '--period'),
      },
    ],
  },
  {
    kind: 'drop',
    summary: 'drop traffic from one node to another',
    cleared: 'nothing is dropped',
    options: [
      from,
      to,
      both,
      { flags: '--share <share>', description: 'share of packets to drop', value: '100%' },
    ],
    examples: ['--from node-2 --to node-1', '--from all --to all --share 20%'],
    read: (words, record) =>
      directions(words, record).map((direction) => ({
        kind: 'drop',
        ...direction,
        share: readShare(text(words, 'share'), '--share'),
      })),
  },
  {
    kind: 'delay',
    summary: 'delay traffic from one node to another',
    cleared: 'the traffic is no longer delayed',
    options: [
      from,
      to,
      both,
      { flags: '--by <duration>', description: 'length of the delay', value: '100ms' },
      {
        flags: '--jitter <duration>',
        description: 'additional random delay of up to this time',
        value: '0',
      },
    ],
    examples: [
      '--from node-1 --to node-2 --by 200ms',
      '--from node-1 --to all --both --jitter 50ms',
    ],
    read: (words, record) =>
      directions(words, record).map((direction) => ({
        kind: 'delay',
        ...direction,
        byMs: parseDuration(text(words, 'by'), '--by'),
        jitterMs: words['jitter'] === '0' ? 0 : parseDuration(text(words, 'jitter'), '--jitter'),
      })),
  },
  {
    kind: 'duplicate',
    summary: 'duplicate messages from one node to another',
    cleared: 'each message arrives once',
    options: [
      from,
      to,
      both,
      { flags: '--share <share>', description: 'share of messages to duplicate', value: '50%' },
    ],
    examples: ['--from node-1 --to all', '--from all --to all --share 100%'],
    read: (words, record) =>
      directions(words, record).map((direction) => ({
        kind: 'duplicate',
        ...direction,
        share: readShare(text(words, 'share'), '--share'),
      })),
  },
  {
    kind: 'reorder',
    summary: 'hold messages back so that later ones overtake them',
    cleared: 'messages arrive in order',
    options: [
      from,
      to,
      both,
      {
        flags: '--share <share>',
        description: 'share of messages to hold back',
        value: '30%',
      },
      { flags: '--by <duration>', description: 'how long to hold them back', value: '50ms' },
    ],
    examples: ['--from node-1 --to node-2', '--from all --to all --share 50% --by 20ms'],
    read: (words, record) =>
      directions(words, record).map((direction) => ({
        kind: 'reorder',
        ...direction,
        share: readShare(text(words, 'share'), '--share'),
        byMs: parseDuration(text(words, 'by'), '--by'),
      })),
  },
  {
    kind: 'blocked-tcp',
    summary: 'block the connections between a node and the others, which still see it alive',
    cleared: 'the connections work again',
    options: [node],
    examples: ['--node node-3', '--node all --for 15s'],
    read: (words, record) => nodes(words, record).map((id) => ({ kind: 'blocked-tcp', node: id })),
  },
  {
    kind: 'slow-tcp',
    summary: 'delay the requests between a node and the others, but not the failure detector',
    cleared: 'requests are no longer delayed',
    options: [
      node,
      { flags: '--by <duration>', description: 'length of the delay', value: '120ms' },
    ],
    examples: ['--node node-3', '--node node-3 --by 300ms'],
    read: (words, record) =>
      nodes(words, record).map((id) => ({
        kind: 'slow-tcp',
        node: id,
        byMs: parseDuration(text(words, 'by'), '--by'),
      })),
  },
];
