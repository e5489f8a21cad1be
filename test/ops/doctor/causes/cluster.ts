// Causes that only the cluster as a whole shows. `fault inject` is for clocks, disks and bits, which machines share.
import { type Cause, filter, noFilter, onTheWay } from './cause.ts';

const clear = 'engram-ops fault clear --all';
const writer = (space: string) =>
  `rm -f history; setsid engram-ops load write --space ${space} --rate 20 --for 3m --history history >/dev/null 2>&1 & echo $! >writer`;
const endWriter = 'kill "$(cat writer)"';
const behind = (nodes: string) => `engram-ops fault inject clock-skew --node ${nodes} --by=-3h`;
const each = (nodes: string, script: string) =>
  `for node in ${nodes}; do on $node <<'END'\n${script}\nEND\ndone`;

const three = 'node-1 node-2 node-3';

/** On three nodes. */
export const clusterCauses: readonly Cause[] = [
  {
    name: 'a slow disk',
    reports: ['disk-slow node-3'],
    shows: /takes \d+ ms/,
    make: `${writer('space-0')}; engram-ops fault inject slow-disk --node node-3 --by 400ms`,
    end: `${clear}; ${endWriter}`,
  },
  {
    name: 'a rate limit on every node refuses the operator',
    reports: ['cause-unknown cluster'],
    shows: /refuses requests/,
    make: each(
      three,
      `sed -i '/^auth_mode/a rate_limiting = true\\nrate_limits.requests_per_second = 1\\nrate_limits.burst = 2' /etc/engram/engram.toml; restart; served`,
    ),
    end: each(three, 'restore'),
  },
  {
    name: 'a flipped bit',
    reports: ['copies-differ cluster'],
    shows: /space-0/,
    // Otherwise the next round of gossip repairs the copy before anyone can look.
    make: `${each(three, `printf '[cluster.gossip]\\ninterval = "1h"\\n' >>/etc/engram/engram.toml; restart; served`)}
retry engram-ops convergence status; engram-ops fault inject merkle-mismatch --node node-3 --space space-0`,
    end: `${clear}; ${each(three, 'restore')}`,
  },
  {
    name: 'a node is set to keep one copy',
    reports: ['single-copy cluster', 'config-differs node-2'],
    shows: /factor` is 0 on node-2/,
    make: each(
      'node-2',
      `printf '[cluster.replication]\\nfactor = 0\\n' >>/etc/engram/engram.toml; restart; served`,
    ),
    end: each('node-2', 'restore'),
  },
  {
    name: 'two of three nodes are stopped',
    reports: ['service-stopped node-2', 'service-stopped node-3', 'majority-lost cluster'],
    shows: /stopped/,
    make: each('node-2 node-3', 'systemctl stop engram'),
    end: '',
  },
  {
    name: 'no node answers, and the operator has named one',
    reports: ['service-stopped node-1', 'service-stopped node-2', 'service-stopped node-3'],
    shows: /stopped/,
    make: `cp .config/engram-ops.env settings; engram-ops config set CLUSTER_NODES node-1; on node-1 <<<'systemctl stop engram'`,
    end: `mv settings .config/engram-ops.env; ${each(three, 'restart')}`,
  },
  {
    name: 'a host is off the network',
    reports: ['host-unreachable node-2', 'copies-missing cluster'],
    shows: /no answer/,
    // The share stands for the console, at which a person brings the link up again.
    make: `ssh node-2 sudo systemd-run -q --on-active=200ms --timer-property=AccuracySec=1ms -p RuntimeMaxSec=180 -p "'ExecStopPost=ip link set host0 up'" \\
  sh -c "'ip link set host0 down; until rm /mnt/backups/plugged; do sleep 0.1; done'"`,
    end: 'ssh node-1 sudo touch /mnt/backups/plugged; retry ssh node-2 true',
  },
  {
    name: 'a forgotten order to refuse writes',
    reports: ['read-only-forced node-2'],
    shows: /ordered/,
    make: `engram-ops api POST /cluster/force-minority-mode --node node-2 --body '{}'`,
    end: 'engram-ops api DELETE /cluster/force-minority-mode --node node-2',
  },
  {
    name: 'a clock that is 41 s behind',
    reports: ['clock-skew node-2'],
    shows: /4[0-2] s behind/,
    make: 'engram-ops fault inject clock-skew --node node-2 --by=-41s',
    end: clear,
  },
  {
    name: 'a drained node is stopped',
    reports: ['node-drained node-2'],
    shows: /drained for \d+ s, and does not answer/,
    make: `engram-ops node drain node-2; on node-2 <<<'systemctl stop engram'`,
    end: `on node-2 <<<'restart; served'; retry engram-ops node undrain node-2`,
  },
  {
    name: 'a drain and a consolidation of three hours ago',
    reports: ['config-differs node-2', 'consolidation-stale node-2', 'drain-forgotten node-2'],
    shows: /3 h ago/,
    make: `on node-2 <<<'printf "[consolidation]\\ninterval = \\"4h\\"\\n" >>/etc/engram/engram.toml'
${behind('node-2')}; on node-2 <<<'restart; served'; retry engram-ops node drain node-2; ${clear}`,
    end: 'engram-ops node undrain node-2; on node-2 <<<restore',
  },
  {
    name: 'new nodes with other names, before they are initialized',
    reports: ['cluster-not-initialized cluster'],
    shows: /db-1, db-2, db-3/,
    make: `${each(three, `systemctl stop engram; rm -r /var/lib/engram/data; edit '/^node_id/s/node-/db-/'`)}
${each(three, 'restart')}`,
    end: `retry engram-ops api POST /cluster/initialize --body '{}'
engram-ops config unset ENGRAM_CLUSTER_ID; retry engram-ops config pin`,
  },
  {
    name: 'the operator has pinned another cluster',
    reports: ['cluster-unexpected cluster'],
    shows: /ENGRAM_CLUSTER_ID is another-cluster/,
    make: 'engram-ops config set ENGRAM_CLUSTER_ID another-cluster',
    end: 'engram-ops config unset ENGRAM_CLUSTER_ID; engram-ops config pin',
  },
  {
    name: 'a node is stopped whose id is not the name of its host',
    reports: ['service-stopped db-3'],
    shows: /stopped/,
    make: `on node-3 <<<'systemctl stop engram'`,
    end: 'on node-3 <<<restart',
  },
];

const probeKey = 'cp /root/engram/api_keys.json /etc/engram/api_keys.json';
const five = 'node-1 node-2 node-3 node-4 node-5';
const fromPrometheus = filter('ip saddr 10.0.1.1 tcp dport 7432 reject with tcp reset');

/** On five nodes with monitoring and plain HTTP, of which the operator has named one. */
export const largeClusterCauses: readonly Cause[] = [
  {
    name: 'a firewall shuts out the monitoring',
    reports: ['probe-failing node-2', 'scrape-failing node-2'],
    shows: /no HTTP answer/,
    make: `on node-2 <<'END'\n${fromPrometheus}\nEND`,
    end: `on node-2 <<<'${noFilter}'`,
  },
  {
    name: 'the nodes do not know the key of the probes',
    reports: [1, 2, 3, 4, 5].map((number) => `probe-key-refused node-${number}` as const),
    shows: /401/,
    make: `cp .config/engram-ops.env settings
engram-ops config set ENGRAM_API_KEY "$(ssh node-1 engram key create --file new.json --name new --scope admin | grep -o 'engram_key_[[:alnum:]_-]*' | head -n 1)"
for node in ${five}; do ssh node-1 cat new.json | ssh $node sudo tee /etc/engram/api_keys.json; done`,
    end: `mv settings .config/engram-ops.env; ${each(five, probeKey)}`,
  },
  {
    name: 'Prometheus has moved',
    reports: ['prometheus-unreachable cluster'],
    shows: /connection refused/,
    make: 'engram-ops config set PROMETHEUS_URL http://10.0.1.1:9091',
    end: 'engram-ops config set PROMETHEUS_URL http://10.0.1.1:9090',
  },
  {
    name: 'a replica gets its writes late',
    reports: ['replication-lag node-5'],
    shows: /behind/,
    make: `space=$(engram-ops api GET /cluster/spaces | jq -er 'first(.spaces[] | select(.replicas | index("node-5"))).id')
engram-ops fault inject lagging-replica --node node-5 --by 9s; ${writer('$space')}`,
    end: `${clear}; ${endWriter}`,
  },
  {
    name: 'the nodes miss one that every host reaches',
    reports: ['node-missing node-4'],
    shows: /cannot be reached by/,
    // Pings of `doctor` come from another port.
    ...onTheWay(5, '10.0.1.13', 'udp sport 7946 udp dport 7946 udp dport set 9'),
  },
  {
    name: 'two copies of a space are down',
    reports: ['service-stopped node-4', 'service-stopped node-5', 'space-without-quorum cluster'],
    shows: /stopped/,
    make: `retry engram-ops health; engram-ops spaces create $(seq -f more-%g 12)
for node in node-4 node-5; do on $node <<<'systemctl stop engram' & done; wait`,
    end: `${each('node-4 node-5', 'restart')}\nretry engram-ops health`,
  },
];

const freeNode = `$(engram-ops api GET /cluster/spaces | jq -r '[range(1; 6) | "node-\\(.)"] - [.spaces[] | select(.id == "space-0") | .primary_node, .replicas[]] | .[0]')`;
const link = (version: string) =>
  `ln -sfn releases/${version} /opt/engram/current; restart; served`;

/** Before any node has been away: its return starts a rebalance of its own, which the fault would block instead. */
export const moveCauses: readonly Cause[] = [
  {
    name: 'a copy is being moved',
    reports: ['rebalance-in-progress cluster'],
    shows: /space-0 from/,
    make: `engram-ops fault inject stuck-rebalance; retry engram-ops spaces promote space-0 --to "${freeNode}"`,
    end: '',
  },
  {
    name: 'its transfer stays blocked',
    reports: ['rebalance-stuck cluster'],
    shows: /space-0 from/,
    make: '',
    end: `${clear}; engram-ops rebalance retry; engram-ops rebalance wait`,
  },
];

/** Later on the same cluster, whose nodes run 0.2.0. */
export const plannedWorkCauses: readonly Cause[] = [
  {
    name: 'one node has the new release',
    reports: ['upgrade-in-progress cluster'],
    shows: /0\.3\.0: node-2/,
    make: `on node-2 <<<'${link('0.3.0')}'`,
    end: '',
  },
  {
    name: 'it has had it for three hours',
    reports: ['upgrade-unfinished cluster'],
    shows: /for 3 h/,
    make: `${behind('node-2,node-3')}\n${each('node-2 node-3', 'restart; served')}\n${clear}`,
    end: `on node-2 <<<'${link('0.2.0')}'; on node-3 <<<restart`,
  },
];

/** They take node-5 out of that cluster. */
export const removalCauses: readonly Cause[] = [
  {
    name: 'a decommissioned node is still in the settings',
    reports: ['node-removed node-5'],
    shows: /does not count it/,
    make: 'engram-ops node decommission node-5; engram-ops config set CLUSTER_NODES node-1,node-5',
    end: '',
  },
  {
    name: 'a new node has the wrong port in its seeds',
    reports: ['node-not-joined node-5'],
    shows: /not part of the cluster/,
    make: `on node-5 <<<"rm -r /var/lib/engram/data; edit 's/7946/7947/g'; restart"`,
    end: `on node-5 <<<'systemctl stop engram'`,
  },
  {
    name: 'a node was added to the cluster, and not to Prometheus',
    reports: ['node-not-monitored node-6'],
    shows: /no alert covers it/,
    make: `on node-6 <<<"ln -sfn $(ssh node-1 readlink /opt/engram/current) /opt/engram/current"
ssh node-1 sudo tar -C /etc/engram -c api_keys.json cluster-secret | ssh node-6 sudo tar -C /etc/engram -x
engram-ops config set CLUSTER_NODES node-1; engram-ops node add node-6`,
    end: '',
  },
];
