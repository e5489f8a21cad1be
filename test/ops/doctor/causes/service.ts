import { type Cause, inPassing, onHost } from './cause.ts';

const unit = '/etc/systemd/system/engram.service';
const release = '/opt/engram/current';

export const serviceCauses: readonly Cause[] = [
  onHost('`systemctl stop`', 'service-stopped', /has not failed/, 'systemctl stop engram'),
  {
    name: 'a colleague has marked and stopped a node',
    reports: ['under-maintenance node-2'],
    shows: /node-2 by .* until .*: disk/,
    make: "engram-ops maintenance begin node-2 --why disk; on node-2 <<<'systemctl stop engram'",
    end: 'engram-ops maintenance end node-2 --why disk; on node-2 <<<restore',
  },
  inPassing(
    '`systemctl disable`',
    'service-disabled',
    /boots/,
    'systemctl -q disable engram',
    'systemctl -q enable engram',
  ),
  onHost(
    'a start that waits for a job without an end',
    'start-blocked',
    /queued.*waiting for wait.service/,
    `systemctl stop engram; systemd-run -q --no-block --unit wait -p Type=oneshot -p Before=engram.service sleep infinity
systemctl start --no-block engram`,
    'systemctl stop wait',
  ),
  inPassing(
    'units that wait for each other at boot',
    'start-blocked',
    /At boot, .*late.service.* wait for each other/,
    `printf '%s\\n' '[Unit]' After=multi-user.target Before=engram.service '[Service]' ExecStart=/bin/true '[Install]' RequiredBy=multi-user.target >/etc/systemd/system/late.service
systemctl -q enable late`,
    'systemctl -q disable late; rm /etc/systemd/system/late.service; systemctl daemon-reload',
  ),
  inPassing(
    'an edit of the unit without a reload',
    'unit-not-reloaded',
    /changed on disk/,
    `echo '# edited' >>${unit}`,
    'systemctl daemon-reload',
  ),
  onHost(
    'a masked unit',
    'service-masked',
    /masked/,
    `systemctl stop engram; mv ${unit} /root; systemctl -q mask engram`,
    `rm ${unit}; mv /root/engram.service ${unit}`,
  ),
  onHost(
    'a deleted unit',
    'service-missing',
    /no unit/,
    `systemctl stop engram; mv ${unit} /root; systemctl daemon-reload`,
    `mv /root/engram.service ${unit}`,
  ),
  onHost(
    'a drop-in with an option that does not exist',
    'service-crashing',
    /Last error: .*--verbose/,
    `drop_in ExecStart= 'ExecStart=${release}/engram start --verbose --config /etc/engram/engram.toml'`,
  ),
  onHost(
    'a process that is killed again and again',
    'service-crashing',
    /failed 2 times.*9\/KILL/,
    `drop_in RestartSec=0; for _ in 1 2; do served; kill -KILL "$(pid)"; done; served`,
  ),
  onHost(
    'a heap that is too small',
    'out-of-memory',
    /out of memory/,
    'drop_in LimitCORE=0 Environment=NODE_OPTIONS=--max-old-space-size=10',
  ),
  onHost(
    '`LimitNOFILE=20` in a drop-in',
    'service-limited',
    /20 open files[\s\S]*local.conf/,
    'drop_in LimitNOFILE=20',
  ),
  inPassing('SIGSTOP', 'process-frozen', /suspended/, 'kill -STOP "$(pid)"', 'kill -CONT "$(pid)"'),
  onHost(
    '`chmod -x` of the program',
    'program-not-executable',
    /Permission denied/,
    `chmod -x ${release}/engram; restart`,
    `chmod +x ${release}/engram`,
  ),
  inPassing(
    'a truncated file of the release',
    'release-damaged',
    /0\.3\.0\/engram-ops/,
    `cp -p ${release}/engram-ops /root; truncate -s 9 ${release}/engram-ops`,
    `mv /root/engram-ops ${release}`,
  ),
  inPassing(
    'another build under the same version',
    'release-differs',
    /different checksums than the one on node-1, node-3/,
    `cd /opt/engram/releases; cp -p 0.3.0/SHA256SUMS /root; echo fix >0.3.0/patch; sha256sum 0.3.0/patch >>0.3.0/SHA256SUMS`,
    `mv /root/SHA256SUMS ${release}; rm ${release}/patch`,
  ),
  onHost(
    'a rollback after the upgrade was finalized',
    'release-incompatible',
    /finalized at `?0\.3\.0/,
    `ln -sfn releases/0.2.0 ${release}; restart`,
    `ln -sfn releases/0.3.0 ${release}`,
  ),
];
