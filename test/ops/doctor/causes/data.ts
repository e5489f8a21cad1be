import { type Cause, onHost } from './cause.ts';

const data = '/var/lib/engram/data';
const keep = `systemctl stop engram; cp -a ${data} /root/data`;
const putBack = `systemctl stop engram; rm -rf ${data}; mv /root/data ${data}`;
/** Moves the data to a volume of its own. */
const volume = (options: string) =>
  `${keep}; mount -t tmpfs -o ${options} data ${data}; cp -a /root/data/. ${data}; rm -rf ${data}/reserve`;
const unmount = `systemctl stop engram; cp -a ${data}/node.json ${data}/wal /root/data; umount -l ${data}; ${putBack}`;

/** The node goes on writing to its segment, whose new name says that the first records are missing. */
const [segment, renamed] = [1, 9].map((record) => `${data}/wal/wal-000000000000000${record}.log`);
const hideLog = `mv ${segment} ${renamed}`;
const returnLog = `mv ${renamed} ${segment}`;

const foundOwnCluster = `${keep}; rm -r ${data}; edit 's/^enabled = true/enabled = false/'; restart
until grep -qs '"cluster_id":"' ${data}/node.json; do :; done; restore`;

const earlierCluster = onHost(
  'the data of a cluster that the stopped host had before',
  ['data-of-another-cluster', 'service-stopped'],
  /belongs to cluster \w{8}, that of node-1, node-3 to/,
  `${foundOwnCluster}; systemctl stop engram`,
  putBack,
);

const damageLog = `${keep}; echo damage | dd of="$(ls ${data}/wal/* | head -n 1)" bs=1 seek=100 conv=notrunc status=none; restart`;

export const dataCauses: readonly Cause[] = [
  onHost(
    'the data directory was copied as root',
    'data-directory-owner',
    /engram cannot use \S+data: owner root/,
    `${keep}; rm -r ${data}; cp -r /root/data ${data}; restart`,
    putBack,
  ),
  onHost(
    '`chmod 400` of the log',
    'data-directory-mode',
    /wal-0+1\.log: owner engram, mode 400/,
    `chmod 400 ${data}/wal/*; restart`,
    `chmod 600 ${data}/wal/*`,
  ),
  onHost(
    'a volume that is mounted read-only',
    'data-directory-read-only',
    /data is mounted read-only/,
    `${volume('size=64m')}; mount -o remount,ro ${data}; restart`,
    unmount,
  ),
  onHost(
    'a data directory outside of what the unit allows',
    'data-directory-read-only',
    /the unit does not let/,
    `systemctl stop engram; cp -a ${data} /srv/data; edit 's#${data}#/srv/data#'; restart`,
    'rm -r /srv/data',
  ),
  onHost(
    'a volume in fstab that is not mounted',
    ['data-volume-not-mounted', 'service-stopped'],
    /volume for \/var\/lib\/engram/,
    `systemctl stop engram; echo '/dev/vdb /var/lib/engram ext4 nofail 0 2' >>/etc/fstab`,
    `sed -i '$d' /etc/fstab`,
  ),
  onHost(
    'a dump beside the data',
    'disk-filling-up',
    /56 MiB in \S+\/dump.sql/,
    `${volume('size=64m')}; fallocate -l 56m ${data}/dump.sql; restart`,
    unmount,
  ),
  onHost(
    'a deleted file that a process holds open',
    'disk-full',
    /trace.log, deleted but held open by tail/,
    `${volume('size=32m')}; cat /dev/zero >${data}/trace.log 2>/dev/null || true
systemd-run -q --unit=follower tail -f ${data}/trace.log
until ls -l /proc/"$(systemctl show follower -p MainPID --value)"/fd | grep -q trace.log; do :; done
rm ${data}/trace.log; restart`,
    `systemctl stop follower; ${unmount}`,
  ),
  onHost(
    'many empty files',
    'inodes-exhausted',
    /\d+ files in \S+\/spool/,
    `${volume('size=64m,nr_inodes=200')}; mkdir ${data}/spool; cd ${data}/spool; touch $(seq 200) 2>/dev/null || true; restart`,
    unmount,
  ),
  {
    ...onHost('the disk of another node', 'data-of-another-node', /data of node-1/, '', putBack),
    make: `on node-2 <<<'${keep}'
ssh node-1 sudo tar -C ${data} -c node.json | ssh node-2 sudo tar -C ${data} -x
on node-2 <<<restart`,
  },
  {
    ...onHost(
      'a node runs as a cluster of its own',
      [],
      /node-2: accepts writes, in another cluster/,
      foundOwnCluster,
      putBack,
    ),
    reports: ['split-brain cluster'],
  },
  earlierCluster,
  {
    name: 'two clusters, of which none is pinned',
    reports: ['cluster-ids-differ cluster'],
    shows: /is on node-1, node-3/,
    make: `engram-ops config unset ENGRAM_CLUSTER_ID\n${earlierCluster.make}`,
    end: `${earlierCluster.end}\nretry engram-ops config pin`,
  },
  onHost(
    'bytes of the log were overwritten',
    'log-damaged',
    /Unexpected damage in/,
    damageLog,
    putBack,
  ),
  {
    name: 'a log is damaged while another node is stopped',
    reports: ['service-stopped node-3', 'rebuild-unsafe node-2', 'majority-lost cluster'],
    shows: /may hold the last copy/,
    make: `on node-3 <<<'systemctl stop engram'; on node-2 <<'END'\n${damageLog}\nEND`,
    end: `on node-3 <<<restart; on node-2 <<<'${putBack}; restore'`,
  },
  {
    name: 'the log of a running node was renamed',
    reports: ['log-damaged node-2'],
    shows: /could not start again from its disk/,
    make: `on node-2 <<<'${hideLog}'`,
    end: `on node-2 <<<'${returnLog}'`,
  },
  {
    name: 'the logs of two running nodes were renamed',
    reports: ['disks-damaged cluster'],
    shows: /could not start again from the disk: node-2, node-3/,
    make: `for n in 2 3; do on node-$n <<<'${hideLog}'; done`,
    end: `for n in 2 3; do on node-$n <<<'${returnLog}'; done`,
  },
  {
    ...onHost(
      'one node has the identity of a restore',
      [],
      /node-2: in cluster epoch 1/,
      `${keep}; sed -i 's/"cluster_epoch":0,"recovery":""/"cluster_epoch":1,"recovery":"0a1b2c3d"/' ${data}/node.json`,
      putBack,
    ),
    reports: ['histories-differ cluster', 'service-stopped node-2'],
  },
];
