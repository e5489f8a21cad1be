// The service listens on the port 5000 of 10.0.0.1, and reaches its peer 10.0.0.2 by eth0.
import { describe, expect, test } from 'vitest';
import { ties } from '../../host/model/change.ts';
import { examineFacts } from './hosts.ts';

describe('a link', () => {
  const changeLink = (device: string, from: string, to: string) =>
    examineFacts('link', [`${device} ${from}`], [`${device} ${to}`]);

  test('is set back only if it leads to the peers', () => {
    const [from, to] = ['mtu 1500 up arp on', 'mtu 1500 up arp off'];
    expect(changeLink('eth0', from, to).steps).toEqual(['ip link set dev eth0 mtu 1500 up arp on']);
    expect(changeLink('eth1', from, to)).toMatchObject({
      offered: [],
      changes: [{ tie: ties.none }],
    });
  });

  test('keeps its MTU, which is shown with a command for its owner', () => {
    expect(changeLink('eth0', 'mtu 1500 up', 'mtu 9000 up')).toMatchObject({
      offered: [],
      changes: [{ tie: ties.likely, remedy: { command: 'sudo ip link set dev eth0 mtu 1500 up' } }],
    });
  });
});

test.each([
  ['10.0.0.2/24 dev eth0', ties.blocking],
  ['10.0.0.9/24 dev docker0', ties.blocking],
  ['10.0.0.9/24 dev eth0', ties.none],
  ['172.17.0.1/16 dev docker0', ties.none],
])('the new address %s has the tie %d, and is never taken away', (address, tie) => {
  expect(examineFacts('address', [], [address])).toMatchObject({
    offered: [],
    changes: [{ tie, remedy: { command: `sudo ip address del ${address}` } }],
  });
});

describe('shaping', () => {
  const writeClass = (rate: string, match: string, fallback = '0') => [
    `eth0 qdisc htb 5: root r2q 10 default ${fallback}`,
    `eth0 class htb 5:40 root leaf 40: prio 0 rate ${rate} ceil ${rate}`,
    'eth0 filter parent 5: protocol ip pref 4 u32 chain 0 fh 800::800 *flowid 5:40 not_in_hw',
    `eth0 match ${match}`,
  ];
  const narrow = (match: string, fallback?: string) =>
    examineFacts(
      'shaping',
      writeClass('50Mbit', match, fallback),
      writeClass('4Kbit', match, fallback),
    );
  const restoreClass =
    'tc class replace dev eth0 parent 5: classid 5:40 htb prio 0 rate 50Mbit ceil 50Mbit';

  test('a new limiter is deleted, and can be set again', () => {
    const limiter = 'eth0 qdisc tbf 9: root rate 5Mbit burst 32Kb lat 400ms';
    const run = 'tc qdisc del dev eth0 root handle 9:';
    const undo = 'tc qdisc replace dev eth0 root handle 9: tbf rate 5Mbit burst 32Kb latency 400ms';
    expect(examineFacts('shaping', [], [limiter]).changes).toMatchObject([
      { tie: ties.likely, remedy: { steps: [{ run, undo }] } },
    ]);
  });

  test("a limiter on another device is somebody else's", () => {
    expect(examineFacts('shaping', [], ['eth1 qdisc netem 1: root delay 1s']).offered).toEqual([]);
  });

  test.each([
    ['its port', '00001388/0000ffff at 20', '0', [restoreClass]],
    ['its peer', '0a000002/ffffffff at 16', '0', [restoreClass]],
    ['another port, as the default', '00000016/0000ffff at 20', '0x40', [restoreClass]],
    ['another port', '00000016/0000ffff at 20', '0', []],
    ['an address whose digits contain its port', '0a138802/ffffffff at 16', '0', []],
  ])('a narrowed class for %s is restored or not', (_, match, fallback, steps) => {
    expect(narrow(match, fallback).steps).toEqual(steps);
  });

  test.each([
    ['a class', writeClass('4Kbit', '00001388/0000ffff at 20')],
    ['a qdisc that cannot be set again', ['eth0 qdisc cake 1: root bandwidth 1Mbit']],
  ])('%s is not deleted', (_, lines) => {
    expect(examineFacts('shaping', [], lines).asked).toContain('other traffic may share it');
  });
});
