// Faults of the links between nodes.
import { parseDuration } from '../../../cli/duration.ts';
import type { ClusterRecord } from '../../../testbed/index.ts';
import {
  type FaultOption,
  type KindOfFault,
  node,
  nodes,
  type OptionValues,
  text,
} from './kind.ts';
import { readDirections, readShare, readSides } from './values.ts';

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
const directions = (values: OptionValues, record: ClusterRecord) =>
  readDirections(record, {
    from: text(values, 'from'),
    to: text(values, 'to'),
    both: values['both'] === true,
  });

export const linkKinds: readonly KindOfFault[] = [
  {
    kind: 'partition',
    summary: 'cut every link between nodes of different sides',
    cleared: 'the links work again',
    options: [sides],
    examples: ['--sides node-1,node-2/node-3', '--sides node-1/node-2/node-3 --for 30s'],
    read: (values, record) => [
      { kind: 'partition', sides: readSides(record, text(values, 'sides')) },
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
    read: (values, record) => [
      {
        kind: 'flap',
        sides: readSides(record, text(values, 'sides')),
        periodMs: parseDuration(text(values, 'period'), '--period'),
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
    read: (values, record) =>
      directions(values, record).map((direction) => ({
        kind: 'drop',
        ...direction,
        share: readShare(text(values, 'share'), '--share'),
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
    read: (values, record) =>
      directions(values, record).map((direction) => ({
        kind: 'delay',
        ...direction,
        byMs: parseDuration(text(values, 'by'), '--by'),
        jitterMs: values['jitter'] === '0' ? 0 : parseDuration(text(values, 'jitter'), '--jitter'),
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
    read: (values, record) =>
      directions(values, record).map((direction) => ({
        kind: 'duplicate',
        ...direction,
        share: readShare(text(values, 'share'), '--share'),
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
    read: (values, record) =>
      directions(values, record).map((direction) => ({
        kind: 'reorder',
        ...direction,
        share: readShare(text(values, 'share'), '--share'),
        byMs: parseDuration(text(values, 'by'), '--by'),
      })),
  },
  {
    kind: 'blocked-tcp',
    summary: 'block the connections between a node and the others, which still see it alive',
    cleared: 'the connections work again',
    options: [node],
    examples: ['--node node-3', '--node all --for 15s'],
    read: (values, record) =>
      nodes(values, record).map((id) => ({ kind: 'blocked-tcp', host: id })),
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
    read: (values, record) =>
      nodes(values, record).map((id) => ({
        kind: 'slow-tcp',
        host: id,
        byMs: parseDuration(text(values, 'by'), '--by'),
      })),
  },
];
