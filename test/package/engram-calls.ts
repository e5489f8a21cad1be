// One cluster's life in which every command has a turn.
import type { Call } from './oldest-node.ts';

export const alone: readonly Call[] = [
  [
    'engram-ops config set ENGRAM_CA_FILE /dev/null; engram-ops config show; engram-ops config unset ENGRAM_CA_FILE',
    '/dev/null',
  ],
  ['engram-ops config pin', 'CLUSTER_NODES is not set', 2],
  ['engram-ops version check --from 0.1.0 --to 0.2.0', '0.2.0'],
  ['runbook-changes revert hosts-3fa91c db-a --unit db', 'Expected --node or --dry-run', 2],
  ['engram-ops deploy db-a db-a --dry-run', 'three different hosts', 2],
  ['engram-ops train', 'need a checkout', 2],
  [
    'engram key create --file keys.json --name ops --scope admin; engram key list --file keys.json',
    'admin',
  ],
  [
    'engram-ops cluster up --nodes 3 --spare 1 --version 0.1.0 --keys --tls --monitoring --ttl 20m',
    'node-3',
  ],
  ['engram-ops cluster list; engram-ops cluster status', 'node-3'],
  ['engram-ops cluster exec -- node --version', 'v26.0.0'],
];

const onNode = (line: string) => `ssh node-3 "sudo ${line}"`;
const snapshot = "$(engram-ops backup list | grep -o 'snap_[0-9_]*' | sort | tail -n 1)";
const [backups, archive] = ['file:///mnt/backups/all', 'file:///mnt/backups/wal'];
const load = '--keys 20 --spaces 1';
/** Beside other tests, a measurement rightly ends as inconclusive. */
const measure = (line: string) => `${line} || [ $? = 3 ]`;
const healthy = "timeout 90 sh -c 'until engram-ops health; do :; done'";

export const inCluster: readonly Call[] = [
  ['engram-ops spaces create notes', 'notes'],
  [healthy, 'healthy'],
  ['engram-ops diagnostics; engram-ops traffic --for 1s; engram-ops consistency check', 'node-1'],
  [
    'engram-ops load write --space notes --history h.jsonl --for 2s; engram-ops history verify h.jsonl',
    'ACKNOWLEDGED',
  ],
  [`engram-ops load fill ${load}`, '20'],
  [
    `${measure(`engram-ops load run ${load} --rate 20 --for 1s --warm-up 1s --shard 0/1 --json > part.json`)}; ${measure('engram-ops load merge part.json')}`,
    /p99/i,
  ],
  [
    measure(`engram-ops load ramp ${load} --from 10 --to 10 --step 1s --warm-up 1s --max-p99 10s`),
    'KEPT UP',
  ],
  ['engram-ops load agent < /dev/null', 'gets its order from', 2],
  [healthy, 'healthy'],
  ['engram-ops preflight --min-free 1MiB', 'tools on this host'],
  ['engram-ops doctor --first --bundle bundle.json', 'No problem found'],
  ['engram-ops conformance', 'pages have what'],
  [
    'engram-ops api GET /cluster/members; engram-ops node list; engram-ops node show node-1',
    'node-1',
  ],
  ['engram-ops alert check EngramMajorityLost --within 1m', 'The condition is over'],
  ['engram-ops alert wait EngramWatchdog --within 2m; engram-ops alert list', 'EngramWatchdog'],
  ['engram-ops capacity plan --current-load --growth 2', 'nodes'],
  [
    'engram-ops replication status; engram-ops replication lag; engram-ops replication repair --wait',
    'notes',
  ],
  ['engram-ops replication set-ack quorum; engram-ops replication set-batch 100', '100'],
  [
    'engram-ops partition status; engram-ops partition check-recovery --history h.jsonl',
    'Nothing was lost',
  ],
  ['engram-ops partition freeze node-1 2>&1 || true', 'serves the clients'],
  ['engram-ops partition unfreeze node-1', 'No longer frozen'],
  ['engram-ops swim ping node-1', 'node-1'],
  [
    'engram-ops gossip sync; engram-ops gossip health; engram-ops convergence wait; engram-ops convergence status',
    'node-1',
  ],
  [
    'engram-ops divergence list; engram-ops conflict list; engram-ops conflict resolve --strategy merge --dry-run',
    'conflict',
  ],
  ['engram-ops spaces promote notes --to node-2', 'node-2'],
  ['engram-ops backup snapshot --wait', 'snap_'],
  [
    `ID=${snapshot}; engram-ops backup wait $ID; engram-ops backup status $ID; engram-ops backup verify --snapshot $ID`,
    'snap_',
  ],
  [
    'engram-ops backup check-restore --target-time $(date +%s) --history h.jsonl',
    'node-1 was never restored',
    1,
  ],
  [`engram-ops backup run --destination ${backups}`, 'snap_'],
  [
    onNode(`engram backup export --snapshot ${snapshot} --destination file:///mnt/backups/one`),
    'snap_',
  ],
  [
    onNode(
      `engram backup verify --source ${backups} && sudo engram backup list --source ${backups} && sudo engram backup prune --source ${backups} --keep-last 1 --older-than 1d`,
    ),
    'snap_',
  ],
  [
    onNode(
      `engram wal-backup --to ${archive} && sudo engram wal-replay --archive ${archive} --to $(date +%s) --dry-run`,
    ),
    /notes +\d+ entries/,
  ],
  [onNode('engram data && sudo engram ping node-1'), 'node-3'],
  ['engram-ops validate run --only safe-writes', 'safe-writes'],
  [
    "engram-ops validate answer waived $(engram-ops validate status | grep -oP '^(unanswered|not checked) +\\K\\S+') --by tester --note 'Not part of this test'",
    'waived',
  ],
  ['engram-ops validate status', 'waived'],
  ['engram-ops validate sign --by tester', 'signed by tester'],
  ['engram-ops validate verify', 'tester'],
  ['engram-ops node drain node-1 --retry; engram-ops node undrain node-1', 'node-1'],
  [
    'engram-ops changes install; engram-ops changes uninstall; engram-ops changes record',
    'recorded 0 of',
  ],
  [
    'engram-ops changes list; engram-ops changes revert hosts-3fa91c --dry-run',
    /Nothing to try.*unchanged:/s,
  ],
  ['engram-ops changes undo hosts-3fa91c --node node-1', 'no systemd', 3],
  ['engram-ops node address node-1; engram-ops ssh node-1 echo hello', 'hello'],
  [
    'engram-ops maintenance begin --all --why test; engram-ops maintenance list; engram-ops maintenance end --all --why test; engram-ops maintenance check --all',
    'no maintenance found',
  ],
  [
    'engram-ops node config set node-1 log.level warn; engram-ops node config get node-1 log.level; engram-ops node config revert node-1 log.level; engram-ops node config unset node-1 log.level',
    'reverted',
  ],
  ['engram-ops node edit node-1 /etc/engram/notes --append text', 'changed'],
  ['engram-ops node allow-peers node-1 --revert', 'unchanged'],
  ['engram-ops node disk node-1', 'data directory'],
  [`engram-ops backup choose --source ${backups}`, 'with epoch 1'],
  [
    'engram-ops key create app --scope admin --save a.key; engram-ops key replace app --save b.key; ID=$(cut -d _ -f 3 a.key); engram-ops key limit $ID 5; engram-ops key revoke $ID; engram-ops key sync; engram-ops key list',
    /5\/5 +revoked/,
  ],
  ['engram-ops certificate renew node-1 --secrets none', 'cannot sign', 1],
  ['engram-ops certificate revert node-1', 'not from the last renewal', 1],
  // These four need real hosts, where scenarios run them. Here they get as far as their first look.
  ['engram-ops secret status', 'not known on test hosts', 3],
  ['engram-ops secret copy node-1 --dry-run', 'not known on test hosts', 3],
  ['engram-ops secret rotate --dry-run', 'engram-secrets does not exist', 1],
  ['engram-ops node repair-permissions node-1', 'not the name of a known user', 3],
  ['engram-ops node rebuild node-1', 'has all its copies'],
  ['engram-ops node replace node-1 node-4 --dry-run', 'node-1 is alive', 1],
  ['engram-ops node restart-all', 'All nodes have restarted'],
  ['engram-ops node restart node-1', 'node-1 restarted'],
  ['engram-ops node reload node-1 --dry-run', 'can be reloaded'],
  ['engram-ops node add node-4', 'node-4'],
  [`engram-ops backup archive --destination ${backups}`, 'copied'],
  [
    'engram-ops rebalance start; engram-ops rebalance wait; engram-ops rebalance status; engram-ops balance check',
    'node-4',
  ],
  ['engram-ops node remove node-4 --dry-run', 'Plan: remove node-4'],
  ['engram-ops rebalance retry', 'No move has failed'],
  ['engram-ops node decommission node-4', 'has left'],
  ['engram-ops node shutdown node-4', '`node-4` is `left`', 3],
  ['engram-ops spaces check-promotion --node node-4', 'every primary is alive'],
  ['engram-ops node forget node-1', 'alive', 3],
  [
    'engram-ops upgrade run --to 0.2.0; engram-ops upgrade finalize; engram-ops upgrade wait; engram-ops upgrade status',
    '0.2.0',
  ],
  ['engram-ops upgrade rollback', 'which is final', 1],
  [`engram-ops backup run --destination ${backups}`, 'snap_'],
  [`engram-ops backup check --source ${backups}`, 'recent enough'],
  [
    `engram-ops backup restore --source ${backups} --to $(date +%s) --dry-run`,
    'archived logs do not reach',
    1,
  ],
  [onNode(`engram backup check --source ${backups}`), 'snap_'],
  [onNode('engram backup prune-local --keep-last 10'), /snapshot/],
  ['engram-ops backup prune --keep-last 1', /removed \d snapshots/],
  [
    'engram-ops node pause node-3; engram-ops node resume node-3; engram-ops node kill node-3; engram-ops node start node-3; engram-ops node stop node-3',
    'node-3',
  ],
  [
    onNode(`engram config check && sudo engram restore --source ${backups} --snapshot ${snapshot}`),
    'snap_',
  ],
  ['engram-ops node boot node-3', 'Only machines', 3],
];

const faults = [
  'merkle-mismatch --node node-2 --space notes',
  ...['partition', 'flap'].map((kind) => `${kind} --sides node-1/node-2`),
  ...['drop', 'delay', 'duplicate', 'reorder'].map((kind) => `${kind} --from node-1 --to node-2`),
  ...`blocked-tcp slow-tcp pause slow-node slow-disk full-disk clock-skew stuck-rebalance lagging-replica
    duplicate-id wrong-seeds kill power-loss torn-write failing-fsync`
    .split(/\s+/)
    .map((kind) => `${kind} --node node-2`),
];

export const atTheEnd: readonly Call[] = [
  ...faults.map(
    (fault): Call => [
      `engram-ops fault inject ${fault}; engram-ops fault clear --all`,
      fault.replace(/ .*/, ''),
    ],
  ),
  ['engram-ops fault list', /no fault/i],
  ['engram-ops cluster down', 'Stopped'],
];

export const inLab: readonly Call[] = [
  ['XDG_CACHE_HOME=$RUNBOOK_LAB_CACHE/../.. engram-ops cluster prepare', 'Machines are ready'],
  ['runbook-lab check lab.yml', /runs without it.*is valid/s],
  // A shell script, which uses no Node. `test/containers/` runs it.
  ['runbook-lab container --help', 'privileged'],
  // It would build images for minutes. `npm run verify -- --kubernetes` runs it.
  ['runbook-lab kubernetes --help', 'sandbox'],
  ['runbook-lab prepare lab.yml', 'cached'],
  ['runbook-lab up lab.yml --monitoring; runbook-lab list', 'app-1'],
  ['runbook-lab shell monitoring -- curl -s localhost:9090/api/v1/rules', '"team":"x"'],
  [
    'runbook-lab fault inject pause --host app-1; runbook-lab fault list; runbook-lab fault clear --all',
    'pause',
  ],
  [`runbook-lab record | jq '.hosts["app-1"].objects | length > 0'`, 'true'],
  ['runbook-lab down; runbook-lab list', 'no lab'],
];
