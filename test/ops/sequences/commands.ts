// The commands of a sequence: the words that an operator types after `engram-ops`, and what they ask for.

export const backups = 'file:///mnt/backups';

const names = {
  'upgrade run': 'upgrade',
  'upgrade rollback': 'rollback',
  'upgrade finalize': 'finalize',
  'backup run': 'backup',
  'backup archive': 'archive',
  'backup check': 'check',
  'backup prune': 'prune',
  'backup restore': 'restore',
  'secret rotate': 'rotate',
  'node restart': 'restart',
  'node restart-all': 'restart-all',
  'node add': 'add',
  'node remove': 'remove',
  'node replace': 'replace',
  'node rebuild': 'rebuild',
};

/** The commands that have a plan, and take marks. */
export const procedures = [
  ...['upgrade', 'rollback', 'finalize', 'prune', 'restore', 'revert', 'rotate', 'deploy'],
  ...['restart', 'restart-all', 'add', 'remove', 'replace', 'rebuild'],
];

const switches = ['finalize', 'revert', 'dead', 'dry-run', 'no-prune', 'cancel', 'all'];

export function readCommand(words) {
  const options = {};
  const plain = [];
  for (let at = 0; at < words.length; at++) {
    const option = /^--(.+)/.exec(words[at])?.[1];
    if (option === undefined) plain.push(words[at]);
    else options[option] = switches.includes(option) || words[++at];
  }
  if (plain[0] === 'deploy') return { words, name: 'deploy', nodes: plain.slice(1), options };
  if (plain[0] === 'ssh') return { words, name: 'prune-exports', nodes: [plain[1]], options };
  const verb = plain.slice(0, 2).join(' ');
  const name = options.revert ? 'revert' : (names[verb] ?? verb);
  return { words, name, nodes: plain.slice(2), options };
}

export const backUp = ['backup', 'run', '--destination', backups];
export const archive = ['backup', 'archive', '--destination', backups];
export const check = ['backup', 'check', '--source', backups];

export function restoreTo(time) {
  return ['backup', 'restore', '--source', backups, '--to', `${time}`];
}

export function pruneExportsOn(node) {
  const rule = ['--keep-last', '1', '--older-than', '0d'];
  return ['ssh', node, 'sudo', 'engram', 'backup', 'prune', '--source', backups, ...rule];
}
