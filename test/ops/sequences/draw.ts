// Draws the next step of a sequence with regard to the state, so that a few steps reach deep states.
import {
  archive,
  backUp,
  backups,
  check,
  procedures,
  pruneExportsOn,
  readCommand,
  restoreTo,
} from './commands.ts';

export const releases = ['0.1.0', '0.2.0', '0.3.0'];

/** How much each theme likes the commands and the troubles of each topic. */
const themes = {
  upgrades: { upgrade: 10, backup: 1, nodes: 0.5, restart: 0.5 },
  backups: { upgrade: 0.3, backup: 10, nodes: 0.3, restart: 0.3 },
  restores: { upgrade: 0.1, backup: 10, nodes: 0.1, restart: 0.1 },
  nodes: { upgrade: 0.5, backup: 0.5, nodes: 10, restart: 1 },
  restarts: { upgrade: 1, backup: 0.5, nodes: 3, restart: 10 },
  anything: { upgrade: 1, backup: 1, nodes: 1, restart: 1 },
};

export function drawSetting(dice) {
  return {
    theme: dice.pick(Object.keys(themes)),
    size: dice.pick([3, 3, 4]),
    release: dice.pick(['0.1.0', '0.2.0', '0.2.0']),
  };
}

/**
 * `view` has the `theme`, the `truth`, the `members` as they were last seen, the `ledger`, the `troubles` that last,
 * the `last` command, and what the world `can` do.
 */
export function drawStep(dice, view) {
  if (!view.isDeployed) {
    const words = ['deploy', ...view.members];
    return { ...drawManner(dice, view, words), words };
  }
  const troubles = listTroubles(dice, view).filter(
    ([, { kind, what }]) => kind !== 'trouble' || view.can.cause.includes(what),
  );
  if (dice.chance(view.troubles.length > 0 ? 0.18 : 0.25)) return dice.weigh(troubles);
  if (Object.keys(view.truth.exports).length > 0 && dice.chance(themes[view.theme].backup / 60))
    return { kind: 'prove', prunes: dice.chance(0.5), node: dice.pick(view.members) };
  const words = drawWords(dice, view);
  const { name } = readCommand(words);
  const first = name === 'restore' && dice.chance(0.8) ? [archive] : [];
  return { ...drawManner(dice, view, words), words, first };
}

function drawManner(dice, view, words) {
  if (!procedures.includes(readCommand(words).name)) return { kind: 'run' };
  const point = { task: dice.chance(0.25) ? undefined : dice.fraction(), part: dice.fraction() };
  const other = {
    words: dice.chance(0.35) ? words : drawProcedure(dice, view),
    operator: dice.pick(['alice', 'bob']),
  };
  const way = dice.pick(['on', 'on', 'back']);
  const signal = dice.pick(['SIGINT', 'SIGINT', 'SIGKILL']);
  const flaw = dice.pick(['fails', 'does nothing']);
  return dice.weigh([
    [5, { kind: 'run' }],
    [3, { kind: 'interrupt', point, signal, way, between: dice.chance(0.25) ? other : undefined }],
    [2, { kind: 'overlap', point, other, isRace: dice.chance(0.6) }],
    [
      view.can.spoilTasks ? 2 : 0,
      { kind: 'spoil', spoil: { task: dice.fraction(), flaw, after: dice.below(5) }, way },
    ],
  ]);
}

function drawWords(dice, view) {
  if (view.last && dice.chance(0.13)) return view.last;
  const words = dice.weigh(listCommands(dice, view));
  return dice.chance(0.17) ? mistype(dice, view, words) : words;
}

function drawProcedure(dice, view) {
  const isProcedure = ([, words]) => procedures.includes(readCommand(words).name);
  return dice.weigh(listCommands(dice, view).filter(isProcedure));
}

function listCommands(dice, view) {
  const liking = themes[view.theme];
  const topics = {
    upgrade: listUpgrades(dice, view),
    backup: listBackups(dice, view),
    nodes: listNodeChanges(dice, view),
    restart: listRestarts(dice, view),
  };
  return Object.entries(topics).flatMap(([topic, choices]) => {
    const total = choices.reduce((sum, [weight]) => sum + weight, 0);
    return choices.map(([weight, words]) => [(liking[topic] * weight) / total, words]);
  });
}

function listUpgrades(dice, { truth, members }) {
  const next = releases[releases.indexOf(truth.version) + 1] ?? releases.at(-1);
  const isBegun = members.some((node) => truth.hosts[node].link !== truth.version);
  const run = ['upgrade', 'run', '--to', next];
  const back = dice.chance(0.5) && truth.version ? ['--to', truth.version] : [];
  return [
    [isBegun ? 1 : 4, run],
    [1, [...run, '--only', dice.pick(members)]],
    [1, [...run, '--finalize', '--destination', backups]],
    [isBegun ? 1 : 2, [...run, '--finalize']],
    [isBegun ? 5 : 1, ['upgrade', 'rollback', ...back]],
    [isBegun ? 3 : 0.7, ['upgrade', 'finalize']],
    [0.7, ['backup', 'prune', '--keep-last', '1']],
  ];
}

function listBackups(dice, { theme, truth, members, ledger }) {
  const count = Object.keys(truth.exports).length;
  const { times, restoredTo } = ledger;
  const time = dice.pick(dice.chance(0.6) ? times.slice(-2) : times);
  const eagerness = theme === 'restores' ? 3 : 1;
  const off = members.filter((node) => !truth.hosts[node].isOn);
  const without = off.length > 0 && dice.chance(0.5) ? ['--without', off.join(',')] : [];
  return [
    [count === 0 ? 30 : 4 / count, backUp],
    [1, archive],
    [1, check],
    [1, ['backup', 'prune', '--keep-last', dice.pick(['1', '2'])]],
    [count > 1 ? 2 : 0.2, pruneExportsOn(dice.pick(members))],
    [time ? 3 * eagerness : 0, [...restoreTo(time), ...without]],
    [restoredTo ? 3 * eagerness : 0, [...restoreTo(restoredTo), '--revert']],
    [time ? 0.3 : 0, [...restoreTo(time), '--revert']],
  ];
}

function listNodeChanges(dice, { truth, members, can }) {
  const down = members.find((node) => !truth.hosts[node].process);
  const node = down ?? dice.pick(members);
  const others = Object.keys(truth.hosts).filter((host) => !members.includes(host));
  const spare = dice.pick(others) ?? node;
  return [
    [down ? 0.5 : 3, ['node', 'add', spare]],
    [!down && members.length > 3 ? 4 : 0.5, ['node', 'remove', node]],
    [down && members.length > 3 ? 3 : 0.4, ['node', 'remove', node, '--dead']],
    [down ? 4 : 0.4, ['node', 'replace', node, spare]],
    [down ? 2 : 0.4, ['node', 'rebuild', node]],
    [can.deploy ? 0.3 : 0, ['deploy', ...members]],
  ];
}

function listRestarts(dice, { truth, members }) {
  const down = members.filter((node) => !truth.hosts[node].process);
  return [
    [down.length > 0 ? 6 : 0, ['node', 'restart', dice.pick(down)]],
    [3, ['node', 'restart', dice.pick(members)]],
    [2, ['node', 'restart-all']],
    [2, ['secret', 'rotate']],
  ];
}

/** Replaces one argument by a wrong name, time or release. */
function mistype(dice, { truth }, words) {
  const isRevert = words.includes('--revert');
  const choices = words.flatMap((word, at) => {
    if (words[0] === 'ssh') return [];
    if (/^node-\d+$/.test(word))
      return [words.with(at, dice.pick(['node-33', dice.pick(Object.keys(truth.hosts))]))];
    if (releases.includes(word)) return [words.with(at, dice.pick([...releases, '0.9.0']))];
    if (!/^\d{10}$/.test(word)) return [];
    const offset = dice.pick(isRevert ? [-1, 1, -86_400] : [-86_400, 86_400]);
    return [words.with(at, `${Number(word) + offset}`)];
  });
  return dice.pick(choices) ?? words;
}

function listTroubles(dice, { theme, truth, members, troubles }) {
  const liking = themes[theme];
  const node = dice.pick(members.filter((one) => truth.hosts[one].process)) ?? members[0];
  const down = troubles.filter(({ what }) => what !== 'release').length;
  // A cluster with fewer copies may shrink to two nodes, and no procedure can bring their majority back.
  const canSpare = down === 0 && members.length > 2 && truth.hosts[node].process;
  const onHost = canSpare ? liking.nodes + liking.restart / 2 : 0;
  const newest = Object.keys(truth.exports).toSorted().at(-1);
  const onBackup = newest ? liking.backup : 0;
  const release = releases[releases.indexOf(truth.version) + 1];
  const isUnused = release && truth.hosts[node].isOn && truth.hosts[node].link !== release;
  const isWhole = !troubles.some(({ what }) => what === 'release');
  const trouble = (more) => ({ kind: 'trouble', node, ...more });
  return [
    [onHost, trouble({ what: 'off' })],
    [onHost / 2, trouble({ what: 'stopped' })],
    [onHost / 3, trouble({ what: 'log' })],
    [
      down === 1 && truth.hosts[node].process ? liking.restart / 3 : 0,
      trouble({ what: 'stopped' }),
    ],
    [onBackup, trouble({ what: 'export', snapshot: newest, isEverywhere: dice.chance(0.6) })],
    [truth.archived.includes(node) ? onBackup : 0, trouble({ what: 'segment' })],
    [isUnused && isWhole ? liking.upgrade : 0, trouble({ what: 'release', release })],
    ...troubles.map((one) => [10, { kind: 'mend', trouble: one }]),
    [0.01, { kind: 'run', words: check, first: [] }],
  ];
}
