import { describe, expect, test } from 'vitest';
import { chooseReader } from '../../../../ops/procedures/backup/nodes.ts';
import {
  chooseEpoch,
  type RestoreState,
  restoreRules,
} from '../../../../ops/procedures/backup/restore.ts';
import type { NodeData, RestoreRequest } from '../../../../ops/procedures/backup/state.ts';
import {
  countAll,
  countOn,
  empty,
  fresh,
  interrupted,
  makeBackup,
  makeHosts,
  makeNode,
  makeNodes,
  makeRestore,
  measure,
  moment,
  nodes,
  otherInterrupted,
  refusalOf,
  request,
  restoredBy,
  targetMs,
  unmarked,
} from './world.ts';

function observe(more: Partial<RestoreState> = {}): RestoreState {
  return { ...makeHosts(), backup: makeBackup(), trials: [], counts: countAll(0), ...more };
}

function plan(
  more: Partial<RestoreState> = {},
  wanted: Partial<RestoreRequest> = {},
  past = unmarked,
) {
  return restoreRules({ ...request, ...wanted }).plan(observe(more), past);
}

const refuse = (...given: Parameters<typeof plan>) => refusalOf(() => plan(...given));
const restored = makeNodes(restoredBy());
const two = makeNodes().slice(0, 2);

describe('the plan', () => {
  test('stops, archives, restores and starts all nodes, under marks that outlast a failure', () => {
    expect(plan()).toEqual({
      title: `restore the cluster to ${moment}`,
      tasks: [
        { kind: 'stop', nodes, what: expect.stringContaining('The outage begins') },
        { kind: 'archive', nodes, what: expect.stringContaining('Archive') },
        {
          kind: 'restore',
          nodes,
          snapshot: 'snap_1',
          cutMs: targetMs - 3_600_000,
          epoch: 1,
          what: expect.stringContaining('from snap_1 and the logs, as epoch 1'),
        },
        { kind: 'start', nodes, isWhole: true, what: expect.stringContaining('until they serve') },
      ],
      notes: ['Writes that will be lost: none so far'],
    });
    const work = restoreRules(request).work(observe());
    expect(work).toMatchObject({
      why: 'restore to 1767607200',
      kind: 'restore',
      replaces: ['restore'],
      nodes,
      keepsMarks: true,
      changesHosts: true,
    });
  });

  test('needs no logs for the moment of the snapshot itself', () => {
    expect(plan({ backup: makeBackup({ cutMs: targetMs }) }).tasks[2]?.what).toContain(
      'from snap_1, as',
    );
  });

  test('restores hosts that have lost their data, and archives only the logs that exist', () => {
    const { tasks } = plan({ hosts: makeNodes(empty, {}, { isSwapping: true }) });
    expect(tasks.map((task) => task.nodes)).toEqual([nodes, ['db-b'], nodes, nodes]);
  });

  test('says what it has passed over, and what stands in for damaged files', () => {
    const passedOver = [{ snapshot: 'snap_2', reason: 'a file is cut short' }];
    const backup = makeBackup(
      { missingNodes: ['db-c'] },
      { passedOver, faults: ['1', '2', '3', '4'] },
    );
    expect(plan({ backup }).notes.slice(0, -1)).toEqual([
      'Not usable: snap_2, because a file is cut short',
      'Damaged: 1',
      'Damaged: 2',
      'Damaged: 3',
      '… and 1 more',
      'snap_1 has no export from db-c',
      'The restore uses the older snapshot snap_1',
      'The files of the other nodes stand in for the damaged ones',
    ]);
  });
});

describe('the writes that will be lost', () => {
  test('count once for each space, with its longest copy, the largest loss first', () => {
    const counts = [countOn('db-a', 9), countOn('db-b', 7), countOn('db-c', 1, '_catalog')];
    expect(plan({ counts }).notes).toEqual([
      'Writes that will be lost, besides any that arrive from now on:',
      '  9 writes to shop, from A to B',
      '  1 change of spaces, nodes or settings, from A to B',
    ]);
  });

  test('name the first changes of spaces, nodes and settings', () => {
    const changes = ['create-space shop', 'add-node d', 'a', 'b', 'c', 'd', 'e'];
    const groups = [{ group: '_catalog', writes: 7, firstAt: 'A', lastAt: 'B', changes }];
    expect(plan({ counts: [{ node: 'db-a', groups }] }).notes.at(-1)).toBe(
      '  7 changes of spaces, nodes or settings, from A to B: create-space shop, add-node d, a, b, c, and 2 more',
    );
  });

  test('are listed for each history when the nodes are in two', () => {
    const counts = [countOn('db-a', 2), countOn('db-b', 2), countOn('db-c', 40)];
    expect(
      plan({ counts, hosts: makeNodes(restoredBy(), restoredBy(), {}) }).notes.slice(1),
    ).toEqual([
      '  2 writes to shop, from A to B, on db-a and db-b',
      '  40 writes to shop, from A to B, on db-c',
    ]);
  });

  test.each([
    [0, ['Writes that will be lost, as far as they could be counted: none']],
    [
      3,
      [
        'Writes that will be lost, as far as they could be counted:',
        '  3 writes to shop, from A to B',
      ],
    ],
  ])('are never called complete if a node could not count, with %d found', (writes, lines) => {
    const counts = [countOn('db-a', writes), { ...countOn('db-b', 0), gap: 'no log' }];
    expect(plan({ counts }).notes).toEqual([...lines, 'There may be more on db-b: no log']);
  });
});

describe('a refusal has the hint that fits its cause', () => {
  const short = { problem: 'The logs end early', reachMs: targetMs - 1_000 };
  const trial = (line: string, hint?: string) => ({
    trials: [{ node: 'db-b', lines: [line], hint }],
  });
  test.each<[string, Partial<RestoreState>, RegExp]>([
    ['a future time', { nowMs: targetMs - 1 }, /in the future.*\nhint: check its time zone/],
    [
      'a host that is off',
      { unreachable: [{ node: 'db-c', reason: 'timed out' }] },
      /read db-c\ndb-c: timed out\nhint: .*--without/,
    ],
    ['no host', { hosts: [] }, /leaves no node\nhint: name only/],
    [
      'two clusters',
      { hosts: makeNodes({}, empty, { clusterId: 'c2' }) },
      /different clusters\ndb-a: c1\ndb-b: none\ndb-c: c2\nhint: .*ENGRAM_CLUSTER_ID/,
    ],
    [
      'no snapshot',
      {
        backup: makeBackup({}, { chosen: undefined, passedOver: [{ snapshot: 's', reason: 'r' }] }),
      },
      /no suitable snapshot.*\nNot usable: s, because r\nhint: .*backup list/,
    ],
    [
      'a former node',
      { backup: makeBackup({ nodes: [...nodes, 'db-d'] }) },
      /also includes db-d.*\nhint: .*--without/,
    ],
    [
      'logs that are not archived yet',
      { backup: makeBackup(short) },
      /do not reach.*\nThe logs end early\n.*to 2026-01-05T09:59:59.000Z\nhint: run `engram-ops backup archive --destination file:\/\/\/b/,
    ],
    [
      'damaged logs',
      { backup: makeBackup({ ...short, areLogsBroken: true }) },
      /hint: .*copies again/,
    ],
    [
      'no backup since the last restore',
      { backup: makeBackup({ ...short, isPresent: false }) },
      /hint: snap_1 was taken before the last restore/,
    ],
    [
      'a full disk',
      trial('needs 9 bytes', 'grow the volume'),
      /would fail on db-b\nneeds 9 bytes\nhint: grow the volume$/,
    ],
    ['a failure without advice', trial('Permission denied'), /hint: fix that on db-b/],
    [
      'a node that has joined later',
      { ...trial('in any words', 'rename'), backup: makeBackup({ holders: ['db-a', 'db-c'] }) },
      /hint: db-b held no data.*--without/,
    ],
  ])('%s', (_, state, expected) => {
    expect(refuse(state)).toMatch(expected);
  });

  test('the data of another cluster than the pinned one', () => {
    expect(refuse({}, { clusterId: 'c2' })).toMatch(
      /db-a has the data of cluster c1, and yours is c2\nhint: check/,
    );
    expect(plan({ nowMs: targetMs }, { clusterId: 'c1' }).tasks).toHaveLength(4);
  });
});

describe('--without', () => {
  test('leaves a node out of the marks and the tasks, and says so', () => {
    const wanted = { without: ['db-c'] };
    const { tasks, notes } = plan({ hosts: two }, wanted);
    expect(tasks[3]).toMatchObject({
      nodes: ['db-a', 'db-b'],
      isWhole: false,
      what: expect.stringContaining('see each other'),
    });
    expect(notes).toEqual([
      expect.stringContaining('Left out: db-c'),
      expect.stringContaining('as far as they could be counted'),
      'There may be more on db-c: a node that is left out is not read',
    ]);
    expect(restoreRules({ ...request, ...wanted }).work(observe()).nodes).toEqual(['db-a', 'db-b']);
  });

  test('warns if half of the nodes remain', () => {
    const state = { hosts: two, members: [...nodes, 'db-d'] };
    expect(plan(state, { without: ['db-c', 'db-d'] }).notes[1]).toContain('no majority');
  });

  test('takes a node that only the snapshot knows, and a node that is called none', () => {
    const backup = makeBackup({ nodes: [...nodes, 'db-d'] });
    expect(plan({ backup }, { without: ['db-d'] }).notes[0]).toContain('Left out: db-d');
    expect(plan({ members: [...nodes, 'none'] }).notes[0]).toContain('Left out: none');
  });

  test.each([[makeNodes()], [restored]])(
    'refuses a name that is no node, and a node that runs',
    (hosts) => {
      expect(refuse({ hosts }, { without: ['db-x'] })).toMatch(
        /db-x in --without is no node.*\nhint: its nodes are db-a, db-b and db-c/,
      );
      expect(refuse({ hosts, runningLeftOut: ['db-c'] }, { without: ['db-c'] })).toMatch(
        /db-c, where Engram still runs\nhint: .*switch its host off/,
      );
    },
  );
});

describe('the same restore a second time', () => {
  const written = { hosts: restored, backup: undefined, counts: countAll(1) };

  test.each([unmarked, otherInterrupted, { ...unmarked, isMarked: true }])(
    'is refused after writes',
    (past) => {
      expect(refuse(written, {}, past)).toMatch(
        /already, and has taken writes since\n1 writes to shop.*\nhint: .*one second earlier/,
      );
    },
  );

  test.each([[[]], [[countOn('db-a', 0), { ...countOn('db-b', 0), gap: 'no log' }]]])(
    'is refused if the writes were not counted',
    (counts) => {
      expect(refuse({ ...written, counts })).toContain('may have taken writes');
    },
  );

  test('has nothing to do if nothing was written, except to start stopped nodes', () => {
    expect(plan({ hosts: restored })).toMatchObject({
      tasks: [],
      notes: [expect.stringMatching(/^Nothing to do.*nothing was written/)],
    });
    const hosts = makeNodes(restoredBy(), restoredBy(), { ...restoredBy(), isRunning: false });
    expect(plan({ hosts })).toMatchObject({
      tasks: [{ kind: 'start' }],
      notes: [expect.stringContaining('nothing was written')],
    });
  });

  test('finishes an interrupted call, and says that the writes since stay', () => {
    const finish = plan(written, {}, interrupted);
    expect(finish).toMatchObject({
      tasks: [{ kind: 'start' }],
      notes: [expect.stringContaining('any writes since then stay')],
    });
    expect(restoreRules(request).verify(measure(restored), observe(written), finish)).toMatchObject(
      {
        result: {
          text: expect.stringMatching(/^Any writes since .* are kept\nThe cluster is restored/),
        },
      },
    );
  });

  test('finishes without marks if a node has never started', () => {
    const hosts = makeNodes(restoredBy(), restoredBy(), { ...restoredBy(), ...fresh });
    expect(plan({ ...written, hosts }).tasks).toMatchObject([{ kind: 'start' }]);
  });

  test('is recognized although a node was rebuilt since', () => {
    const hosts = makeNodes({ ...restoredBy(), restores: [] }, restoredBy(), restoredBy());
    expect(refuse({ ...written, hosts })).toContain('already');
  });

  test.each<[string, readonly NodeData[]]>([
    ['one node lacks it', makeNodes(restoredBy(), restoredBy(), {})],
    [
      'one node is between two renames',
      makeNodes(restoredBy(), restoredBy(), { ...restoredBy(), isSwapping: true }),
    ],
    [
      'it was to another moment',
      makeNodes(restoredBy(makeRestore({ momentMs: targetMs + 1_000 }))),
    ],
  ])('restores all nodes if %s', (_, hosts) => {
    expect(plan({ hosts }).tasks[2]).toMatchObject({ kind: 'restore', nodes, epoch: 2 });
  });
});

test.each<[string, readonly NodeData[], number, number]>([
  ['a node without data gets the epoch of the others', makeNodes({ epoch: 2 }, empty, empty), 0, 3],
  ['the archive remembers what the hosts have lost', makeNodes(empty), 4, 5],
  [
    'the epoch of a restore that was taken back is not used again',
    makeNodes({ reverted: [makeRestore({ epoch: 3 })] }),
    0,
    4,
  ],
  [
    'an interrupted restore keeps its epoch',
    makeNodes({ ...restoredBy(), ...fresh }, {}, {}),
    0,
    1,
  ],
  [
    'a node that was started too early makes all begin again',
    makeNodes({ ...restoredBy(), ...fresh }, restoredBy(), {}),
    0,
    2,
  ],
  [
    'so does another snapshot',
    makeNodes({ ...restoredBy(makeRestore({ snapshot: 'snap_0' })), ...fresh }, {}, {}),
    0,
    2,
  ],
  [
    'so does another moment',
    makeNodes({ ...restoredBy(makeRestore({ momentMs: 1 })), ...fresh }, {}, {}),
    0,
    2,
  ],
])('%s', (_, hosts, highestEpoch, epoch) => {
  expect(chooseEpoch(request, hosts, makeBackup({}, { highestEpoch }))).toBe(epoch);
});

test.each<[readonly NodeData[], string]>([
  [makeNodes(restoredBy(), {}, {}), 'db-b'],
  [makeNodes({}, restoredBy(), empty), 'db-b'],
  [makeNodes(empty, empty, restoredBy()), 'db-c'],
  [makeNodes(empty), 'db-a'],
])(
  'the backups are judged by a node in the history that most are in, or else in the newest',
  (hosts, node) => {
    expect(chooseReader(hosts)?.node).toBe(node);
  },
);

describe('the result', () => {
  const verify = (outcomes: ReturnType<typeof measure>) =>
    restoreRules(request).verify(outcomes, observe({ counts: countAll(5) }), plan());
  const withLast = (more: object) =>
    measure(restored).map((one, at) => (at === 2 ? { ...one, ...more } : one));

  test('is measured on every node', () => {
    expect(verify(measure(restored))).toEqual({
      answer: 'yes',
      result: {
        text: `The cluster is restored to ${moment}`,
        json: { target: targetMs / 1_000, nodes, reverted: false },
      },
    });
  });

  test.each([
    [withLast({ runsIn: undefined }), 'db-c does not answer'],
    [withLast({ data: undefined }), 'the data of db-c could not be read'],
    [withLast({ runsIn: '0' }), 'db-c runs in epoch 0, but its data directory has 1-ab'],
    [withLast({ runsIn: '0', data: makeNode('db-c') }), 'db-c is in epoch 0, expected 1'],
    [
      measure(makeNodes(restoredBy(), restoredBy(), { ...restoredBy(), history: '1-cd' })),
      'the nodes run in different epochs: 1-ab, 1-cd',
    ],
    [
      measure(makeNodes(restoredBy(makeRestore({ momentMs: 1 })))),
      `epoch 1 is not that of a restore to ${moment}`,
    ],
  ])('is no if a node is not in the history of this very restore: %#', (outcomes, seen) => {
    expect(verify(outcomes)).toEqual({ answer: 'no', seen: [seen] });
  });
});

test('a stop at any point says the state, and both ways out', () => {
  const advice = [...plan().tasks, undefined].map((task) =>
    restoreRules(request).advise(observe(), task),
  );
  expect(advice.map(({ state }) => state)).toEqual(
    [
      'Some or all nodes are stopped',
      'has changed no data',
      'Start none by hand',
      'All nodes have the restored data',
      'not confirmed',
    ].map((part) => expect.stringContaining(part)),
  );
  for (const { ways } of advice) expect(ways).toMatch(/again.*--revert/);
});
