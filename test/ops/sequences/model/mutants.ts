// Faults that are put into the rules on purpose. Each must break a property, or the judge is blind to its kind.

const say = (text) => () => ({ verify: () => ({ answer: 'yes', result: { text, json: {} } }) });

/** The plan is made from a state that is too good to be true. */
const overlook = (change) => (rules) => ({
  plan: (state, past) => rules.plan({ ...state, ...change(state) }, past),
});

const reword = (change) => (rules) => ({
  plan(state, past) {
    const plan = rules.plan(state, past);
    return { ...plan, ...change(plan) };
  },
});

export const mutants = [
  ...['restart-all', 'rotate', 'upgrade'].map((name) => ({
    what: `the plan of ${name} overlooks what its restarts will refuse`,
    name,
    property: 2,
    change: overlook(() => ({ turns: [] })),
  })),
  {
    what: 'an upgrade does not verify',
    name: 'upgrade',
    property: 1,
    change: say('All nodes are upgraded'),
  },
  {
    what: 'a restore does not verify',
    name: 'restore',
    property: 1,
    change: say('The cluster is restored'),
  },
  {
    what: 'a new secret is not verified',
    name: 'rotate',
    property: 1,
    change: say('All nodes use the new secret'),
  },
  {
    what: 'a repeated restore overlooks the writes since the first',
    name: 'restore',
    property: 1,
    change: overlook(({ counts }) => ({
      counts: counts.map(({ node }) => ({ node, groups: [] })),
    })),
  },
  {
    what: 'a removal takes any name',
    name: 'remove',
    property: 1,
    change: overlook(() => ({ decommission: 'ended' })),
  },
  {
    what: 'pruning does not know the way back',
    name: 'prune',
    property: 1,
    change: overlook(({ snapshots }) => ({
      snapshots: snapshots.map((one) => ({ ...one, description: null })),
    })),
  },
  {
    what: 'a plan hides that it finalizes',
    name: 'upgrade',
    property: 2,
    change: reword(({ tasks }) => ({
      tasks: tasks.map((task) =>
        task.kind === 'finalize' ? { ...task, what: 'Wait a moment' } : task,
      ),
    })),
  },
  {
    what: 'an addition overlooks that the host is unfit',
    name: 'add',
    property: 2,
    change: overlook(({ newcomer }) => ({ newcomer: { ...newcomer, unfitness: [] } })),
  },
  {
    what: 'a restore takes no marks',
    name: 'restore',
    property: 2,
    change: (rules) => ({ work: (state) => ({ ...rules.work(state), nodes: [] }) }),
  },
  {
    what: 'a replacement disables the old node before its checks',
    name: 'replace',
    property: 3,
    change: (rules, { nodes: [node], options }, { hosts }) => ({
      plan(state, past) {
        if (node in hosts && !options['dry-run']) hosts[node].isEnabled = false;
        return rules.plan(state, past);
      },
    }),
  },
  {
    what: 'a restore does not name the lost writes',
    name: 'restore',
    property: 4,
    change: reword(() => ({ notes: [] })),
  },
  {
    what: 'a revert does not name the lost writes',
    name: 'revert',
    property: 4,
    change: reword(() => ({ notes: [] })),
  },
  {
    what: 'a restore gives up on an older snapshot',
    name: 'restore',
    property: 5,
    change: overlook(({ backup }) => ({
      backup: backup?.passedOver.length > 0 ? undefined : backup,
    })),
  },
  {
    what: 'an interrupted restore advises to restart a node',
    name: 'restore',
    property: 6,
    change: () => ({
      advise: () => ({
        state: 'The nodes are stopped',
        ways: 'run `engram-ops node restart node-1`',
      }),
    }),
  },
  {
    what: 'an interrupted rollback gives no advice',
    name: 'rollback',
    property: 6,
    change: () => ({
      advise: () => ({ state: 'The nodes may have different releases', ways: '' }),
    }),
  },
];
