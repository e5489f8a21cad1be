import { describe, expect, test } from 'vitest';
import { describeFailure, type Failure, Refusal } from '../../../ops/cli/failure.ts';
import { type Participation, permitStop } from '../../../ops/procedures/restart/permission.ts';
import {
  confirmRestart,
  needsSurvey,
  planRestart,
  type RestartOutcome,
  type RestartRequest,
  type RestartState,
  restartRules,
} from '../../../ops/procedures/restart/rules.ts';
import {
  copyTo,
  diskWith,
  held,
  running,
  stopped,
  voters,
  withMajority,
  withoutMajority,
} from './restart-disks.ts';

const request: RestartRequest = {
  node: 'a',
  reboot: false,
  wait: true,
  dryRun: false,
  startsNewer: true,
  acceptsLoss: false,
};

function serving(unreachable: readonly string[] = [], isDrained = false): Participation {
  const groups = [{ name: 'the catalog', holders: voters, unreachable, lagging: [] }];
  return { kind: 'serving', groups, unreliable: new Map(), isDrained };
}

const healthy: RestartState = {
  enabled: 'enabled',
  participation: serving(),
  halfRestore: null,
  configErrors: [],
  disk: diskWith([copyTo(10)]),
  survey: null,
  restartedAt: null,
  hasOwnDrain: false,
};
const down = { participation: { kind: 'absent', presence: 'down' }, disk: null } as const;
const needed = { participation: serving(['c']) };
const behind = {
  ...down,
  survey: withoutMajority(stopped('a', 10), running('b', 10), stopped('c', 50)),
};

function plan(state: Partial<RestartState> = {}, asked: Partial<RestartRequest> = {}) {
  return planRestart({ ...request, ...asked }, { ...healthy, ...state });
}

function refusalOf(...words: Parameters<typeof plan>): string {
  try {
    return `not refused: ${plan(...words).title}`;
  } catch (error) {
    return describeFailure(error as Failure);
  }
}

describe('the permission to stop a node', () => {
  const unseen = {
    kind: 'unseen',
    voters,
    unheard: ['running', 'down', 'frozen'],
    isMajorityClaimed: false,
    reasons: ['no answer'],
  } as const;

  test.each<[Participation, string, boolean]>([
    [{ kind: 'alone' }, 'it is the only node of its cluster', false],
    [{ kind: 'uninitialized' }, 'it is not initialized', false],
    [{ kind: 'absent', presence: 'frozen' }, 'it is frozen', true],
    [{ kind: 'outside' }, 'it is not part of a majority', true],
    [{ kind: 'expired' }, 'the certificates have expired', true],
    [serving(), 'the others keep every majority', false],
    [unseen, 'there is no majority to lose', true],
  ])('is given for %j', (participation, reason, readsDisks) => {
    expect(permitStop('a', participation)).toBe(reason);
    expect(needsSurvey(participation)).toBe(readsDisks);
  });

  test.each<Participation>([
    { kind: 'unknown', reasons: ['no answer'] },
    { ...unseen, isMajorityClaimed: true },
    { ...unseen, unheard: ['running', 'unreachable', 'down'] },
    { ...unseen, unheard: ['running', 'running', 'down'] },
    { ...unseen, voters: ['a', 'b'] },
    { ...unseen, voters: ['b', 'c', 'd'] },
  ])('is refused if a majority may exist unseen: %j', (participation) => {
    expect(refusalOf({ participation })).toMatch(
      /^refused: cannot tell whether the cluster needs a, which is running\n {2}no answer\n/,
    );
  });

  test('is refused if a majority needs the node', () => {
    expect(refusalOf(needed)).toMatch(
      /^refused: stopping a would cost the majority of the catalog: c is down or cut off\n {2}a keeps running.*\nhint: bring/,
    );
  });
});

describe('the plan', () => {
  test('drains a serving node, looks again, and ends the drain', () => {
    expect(plan()).toEqual({
      title: 'restart a',
      tasks: [
        { kind: 'restart', node: 'a', what: 'Restart a', drains: true, confirms: true },
        { kind: 'undrain', node: 'a', what: 'End the drain of a' },
      ],
      notes: [],
      summary: {
        text: 'a can be restarted: the others keep every majority',
        json: {
          node: 'a',
          restarted: false,
          reboot: false,
          reason: 'the others keep every majority',
          notes: [],
        },
      },
    });
    expect(plan({}, { reboot: true })).toMatchObject({
      title: 'reboot a',
      tasks: [{ what: 'Reboot the host of a' }, {}],
    });
  });

  test('drains neither a node that is down nor one that it does not wait for', () => {
    for (const { tasks } of [plan(down), plan({}, { wait: false })])
      expect(tasks).toMatchObject([{ kind: 'restart', drains: false, confirms: false }]);
  });

  test("ends the drain of an earlier restart, and leaves somebody else's", () => {
    expect(plan({ ...down, hasOwnDrain: true }).tasks.at(-1)?.kind).toBe('undrain');
    const participation = serving([], true);
    expect(plan({ participation }).notes).toEqual(['a was drained before, and stays drained']);
    expect(plan({ participation, hasOwnDrain: true }).notes).toEqual([]);
  });

  test('starts a newer node first, and looks again before the older one', () => {
    expect(plan(behind)).toMatchObject({
      tasks: [
        { kind: 'start', node: 'c', what: 'Start c' },
        { kind: 'restart', node: 'a', confirms: true },
      ],
      notes: ['c has newer writes than a, so it is started first'],
    });
  });

  test('refuses a service that would not come back', () => {
    for (const enabled of ['masked', 'masked-runtime'])
      expect(refusalOf({ enabled })).toMatch(`refused: the service of a is ${enabled}`);
    expect(refusalOf({ enabled: 'disabled' }, { reboot: true })).toMatch(
      /^refused: .* is disabled/,
    );
    for (const enabled of ['disabled', null])
      expect(refusalOf({ enabled })).toMatch(/^not refused/);
  });

  test("refuses during somebody else's restore", () => {
    const state = { ...down, halfRestore: { what: 'a restore is half done', hint: 'finish it' } };
    expect(refusalOf(state)).toBe('refused: a restore is half done\nhint: finish it\n');
    expect(refusalOf(state, { during: 'restore' })).toMatch(/^not refused/);
  });

  test('refuses to stop a node that could not start again', () => {
    const disk = { kind: 'damaged', reason: 'Records are missing.' } as const;
    for (const asked of [{}, { wait: false }, { dryRun: true }, { acceptsLoss: true }])
      expect(refusalOf({ disk }, asked)).toMatch(
        /^refused: a is running, and could not start again from its disk\n {2}Records are missing.\nhint: .*`engram-ops node rebuild a`/,
      );
    expect(refusalOf({ configErrors: ['Unexpected key'] })).toMatch(
      /^refused: a is running, and would not start with its configuration\n {2}Unexpected key\n/,
    );
  });

  test('says when it could not read the disk', () => {
    const disk = { kind: 'unknown', reason: 'an older release' } as const;
    for (const participation of [serving(), { kind: 'alone' } as const])
      expect(plan({ disk, participation }).notes).toEqual([
        'not measured: whether a can start again from its disk (an older release)',
      ]);
    expect(plan({ disk, participation: { kind: 'uninitialized' } }).notes).toEqual([]);
  });

  test('leaves a needed node alone that systemd has just restarted, and never says that it may be stopped', () => {
    const state = { ...needed, restartedAt: '03:00' };
    expect(plan(state).tasks).toEqual([]);
    expect(plan({ ...state, hasOwnDrain: true }).tasks).toMatchObject([{ kind: 'undrain' }]);
    for (const asked of [{ dryRun: true }, { reboot: true }])
      expect(refusalOf(state, asked)).toMatch(/^refused: stopping a/);
  });
});

describe('the look just before the restart', () => {
  test('refuses if another node has failed, or the newer one has not come up', () => {
    expect(() => confirmRestart(request, healthy)).not.toThrow();
    expect(() => confirmRestart(request, { ...healthy, ...needed })).toThrow(Refusal);
    expect(() => confirmRestart(request, behind)).toThrow('would form a majority');
  });

  test('goes on without a newer node that has nothing committed of its own', () => {
    const survey = withoutMajority(stopped('a', 10), running('b', 10), held('c', 11));
    expect(() => confirmRestart(request, { ...down, survey })).not.toThrow();
  });
});

test('the marks are those of a repair, on every node that is started', () => {
  expect(restartRules(request).work({ ...healthy, ...behind })).toEqual({
    why: 'restart a',
    nodes: ['a', 'c'],
    others: ['a'],
    isRepair: true,
  });
  const listMarked = (reboot: boolean, wait: boolean) =>
    restartRules({ ...request, reboot, wait }).work(healthy).nodes;
  expect([listMarked(true, true), listMarked(false, false), listMarked(true, false)]).toEqual([
    ['a'],
    ['a'],
    [],
  ]);
});

describe('the result', () => {
  function verify(seen: Partial<RestartOutcome>, wait = true, state: Partial<RestartState> = {}) {
    const outcome = { absence: null, hasOwnDrain: false, notes: [], ...seen };
    const rules = restartRules({ ...request, wait });
    return rules.verify(outcome, { ...healthy, ...state }, plan(state, { wait }));
  }

  test('is that the node has restarted only if it is up', () => {
    const reason = 'the others keep every majority';
    expect(verify({})).toEqual({
      answer: 'yes',
      result: {
        text: 'a restarted',
        json: { node: 'a', restarted: true, reboot: false, reason, notes: [] },
      },
    });
    expect(verify({ absence: 'it has exited' })).toEqual({
      answer: 'no',
      seen: ['a is not up: it has exited'],
    });
  });

  test('is only that it was asked to start, if the command has not waited for its answer', () => {
    expect(verify({}, false)).toMatchObject({
      result: { text: 'a was asked to start\na restarted' },
    });
    expect(verify({ absence: 'it has exited' }, false)).toMatchObject({
      answer: 'yes',
      result: {
        text: 'a was asked to start',
        json: { restarted: false, notes: ['a is not up: it has exited'] },
      },
    });
  });

  test('has the notes of the plan and of the run, and names a drain that is left', () => {
    expect(verify({ notes: ['slow'], hasOwnDrain: true }, true, behind)).toMatchObject({
      result: {
        json: {
          notes: [
            expect.stringMatching(/^c has newer/),
            'slow',
            expect.stringMatching(/^a is still drained/),
          ],
        },
      },
    });
  });

  test('says that it was systemd that has restarted the node', () => {
    expect(verify({}, true, { ...needed, restartedAt: '03:00' })).toMatchObject({
      result: {
        json: {
          reason: 'systemd has restarted it already',
          notes: [expect.stringMatching(/^systemd restarted a at 03:00/)],
        },
      },
    });
  });
});

test('the advice after a stop says which node may be out of service', () => {
  const { advise } = restartRules(request);
  const tasks = [...plan(behind).tasks, ...plan().tasks, undefined];
  expect(tasks.map((task) => advise(healthy, task).state)).toEqual([
    'c may be starting, and a has not been touched',
    'a may be out of service',
    'a may be out of service, and may still be drained',
    'a has been asked to start, and may still be drained',
    'a has been asked to start, and may still be drained',
  ]);
  for (const task of tasks)
    expect(advise(healthy, task).ways).toContain('`engram-ops node restart a` again');
});

test('a disabled host that the serving cluster does not count is not started', () => {
  const survey = withMajority(
    ...voters.map((node) => running(node, copyTo(10, { group: '_catalog' }))),
    stopped('d', { kind: 'empty' }),
  );
  const spare = { ...down, enabled: 'disabled', survey };
  expect(refusalOf(spare, { node: 'd' })).toContain('refused: d is not a node of this cluster');
  expect(refusalOf({ ...spare, enabled: 'enabled' }, { node: 'd' })).toContain('not refused');
});

test('a node that was removed while it was off is not started', () => {
  const catalogOf = (members: readonly string[]) =>
    copyTo(10, { group: '_catalog', voters: members });
  const survey = withMajority(
    ...voters.map((node) => running(node, catalogOf(voters))),
    stopped('d', catalogOf(['a', 'b', 'd'])),
  );
  expect(refusalOf({ ...down, survey }, { node: 'd' })).toContain(
    'refused: d is not a node of this cluster',
  );
});
