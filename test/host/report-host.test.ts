// What a host says against a service apart from its logs, and what the screens say about units that do not run.
import { describe, expect, test } from 'vitest';
import { chooseOverviewCode, formatOverview, reachOverview } from '../../host/commands/overview.ts';
import type { HostCode } from '../../host/findings/codes.ts';
import { createFinding } from '../../host/findings/finding.ts';
import { config, type Host, now, process } from './evidence-hosts.ts';
import {
  clients,
  failedUnit,
  filed,
  inspectRunning,
  judge,
  judgeAll,
  logFile,
  said,
  startedAgo,
  status,
  thrice,
} from './report-hosts.ts';

const fault = ['cause-unknown'];

function found(code: HostCode, id = 'db-a') {
  return [createFinding(code, 'critical', { id }, { evidence: ['seen'], command: 'true' })];
}

describe('a full file system', () => {
  const full = 'volume\t100 100 0 10 1 /var/log/db';

  test('is a finding if the service writes there, and its deleted file is named', () => {
    const file = '/var/log/db/old.log (deleted)';
    expect(judge(full, `writes\t${file}`, `held\t2048\t7\tdb\t${file}`).screen).toMatch(
      /2 KiB in \/var\/log\/db\/old.log, which is deleted.*running, but a file system/s,
    );
    expect(judge(full, 'writes\t/srv/db/data').codes).toEqual([]);
  });

  test('does not give away the names of its many small files', () => {
    const { screen } = judge(
      'volume\t100 1 99 4000 4000 /var/tmp/carts',
      `folder\t16000000\t3999\t0\t${now}\t/var/tmp/carts\t4096\tdb\t/var/tmp/carts/k3j5h7`,
      'process\t7 1 5000 1 1000 S db db.service db',
    );
    expect(screen).toMatch(/100% of its inodes.*running, but/s);
    expect(screen).not.toContain('k3j5h7');
  });
});

describe('the packet filter', () => {
  const filter = (hook: string, policy: string, ...rules: readonly string[]) =>
    [
      'table inet site {',
      '\tchain first {',
      `\t\ttype filter hook ${hook} priority 0; policy ${policy};`,
      ...rules.map((rule) => `\t\t${rule}`),
      '\t}',
      '}',
    ].map((line) => `firewall\t${line}`);
  const judgeWith = (facts: readonly string[], ...activity: readonly string[]) =>
    judgeAll({ 'db-a': { facts, activity } });

  test.each([
    ['drops', filter('input', 'accept', 'tcp dport 5000 drop'), 'tcp dport 5000 drop'],
    [
      'redirects',
      filter('prerouting', 'accept', 'tcp dport 5000 redirect to :81'),
      'redirect to :81',
    ],
    ['never accepts', filter('input', 'drop', 'tcp dport 22 accept'), 'policy drop'],
    [
      'rejects',
      ['*filter', ':INPUT ACCEPT', '-A INPUT -p tcp --dport 5000 -j REJECT'].map(
        (line) => `firewall\t${line}`,
      ),
      'REJECT',
    ],
  ])('is a finding without a record if it %s the port', (_, facts, rule) => {
    const { screen } = judgeWith(facts);
    expect(screen).toContain(rule);
    expect(screen).toContain('running, but the packet filter lets no client reach its port 5000');
  });

  test('is only shown if it admits some clients, or if the clients are on the host', () => {
    const some = filter('input', 'accept', 'ip saddr 10.1.0.0/16 accept', 'tcp dport 5000 drop');
    const local = filter('input', 'accept', 'iif "lo" accept', 'tcp dport 5000 drop');
    for (const { screen } of [judgeWith(some), judgeWith(local, clients(3, '127.0.0.1'))])
      expect(screen).toMatch(/Filter.*dport 5000 drop.*^Could not measure/ms);
  });

  test('is the best lead if it stops the port that an error names', () => {
    const { screen } = judgeWith(
      filter('output', 'accept', 'tcp dport 6000 reject'),
      ...thrice('ERROR cannot reach 10.0.0.7:6000: Connection refused'),
    );
    expect(screen).toMatch(/The best lead is ┆ nft inet site first on db-a$/m);
  });
});

describe('a certificate that was replaced', () => {
  const path = '/etc/db/cert.pem';
  const judgeWith = (canReload: string, ...activity: readonly string[]) =>
    judgeAll({
      'db-a': {
        facts: [`uses\t${path}`, `run\tCanReload=${canReload}`, 'run\tMainPID=7'],
        activity: [status(path, 600), ...activity],
      },
    });

  test('is a finding until the service is reloaded', () => {
    expect(judgeWith('yes').screen).toMatch(/cert.pem is newer than the last start or reload/);
    expect(judgeWith('yes', said(60, 'Reloaded db.service.', 'systemd[1]')).codes).toEqual([]);
  });

  test('is none if all workers are newer, or if the service has no reload', () => {
    expect(judgeWith('yes', 'process\t8 7 60 1 1000 S db db.service worker').codes).toEqual([]);
    expect(judgeWith('no').codes).toEqual([]);
  });
});

test('a reload that has failed is a finding, with its error', () => {
  const { screen } = judge(
    'property\tReloadResult=exit-code',
    said(60, 'Reloading db.service...', 'systemd[1]'),
    said(60, '[emerg] unknown directive "prot"'),
  );
  expect(screen).toMatch(/unknown directive "prot".*running, but its last reload has failed/s);
});

describe('another unit that has failed', () => {
  const cache = failedUnit('cache.service', 7_200);

  test('is the best lead if the service needs it, or if its error names it', () => {
    const needing = judgeAll({
      'db-a': { facts: ['run\tRequires=cache.service'], activity: [cache] },
    });
    const naming = judge(cache, ...thrice('ERROR cannot open /run/cache.sock'));
    for (const { screen } of [needing, naming])
      expect(screen).toMatch(/needs has failed.*The best lead is ┆ cache.service on db-a$/ms);
  });

  test('is otherwise no concern of the service', () => {
    expect(judge(cache).screen).toMatch(/^Could not measure/);
  });
});

describe('a denial', () => {
  const selinux = (ago: number, rest: string) =>
    `denial\ttype=AVC msg=audit(${now - ago}.1:9): avc:  denied  { write } for  ${rest} name="data" tcontext=system_u:object_r:var_t:s0 tclass=dir`;
  const own = process(7, 'db.service', '/usr/bin/db');

  test('of SELinux or AppArmor is a finding', () => {
    const apparmor = `denial\t${now - 9}.0 kernel: audit: apparmor="DENIED" operation="open" profile="db" name="/srv/db" pid=99 comm="db"`;
    expect(judge(own, selinux(9, 'pid=7 comm="writer"')).screen).toMatch(
      /SELinux has denied writer: write data.*var_t.*running, but SELinux/s,
    );
    expect(judge(own, apparmor).screen).toMatch(
      /AppArmor has denied db: open \/srv\/db.*running, but/s,
    );
  });

  test.each([
    ['to another program', selinux(9, 'pid=99 comm="backup"')],
    ['that was not enforced', selinux(9, 'pid=7 comm="db" permissive=1')],
    ['of an hour ago', selinux(3_600, 'pid=7 comm="db"')],
  ])('%s is none', (_, row) => {
    expect(judge(own, row).codes).toEqual([]);
  });
});

describe('a health check', () => {
  test('that has failed is quoted', () => {
    const activity = ['health\t1', 'checked\tOOM: writes are refused, password=hunter2'];
    const { screen } = judgeAll({ 'db-a': { activity } }, found('node-not-answering'));
    expect(screen).toMatch(/Check +┆ OOM: writes are refused, password=\[masked\]/);
    expect(screen).not.toContain('the hosts show no cause');
  });

  test('that has passed has measured the service', () => {
    expect(judge('health\t0').screen).toBe('No finding: db.service is running on db-a');
  });
});

describe('a start that has failed', () => {
  const fail = (lines: readonly string[], rest: Host = {}) => {
    const journal = ['systemd[1]: Starting db.service...', ...lines];
    const facts = [
      'run\tActiveState=failed',
      'run\tSubState=failed',
      ...journal.map((line) => `log\t${now - 5}.1 ${line}`),
      `log\t${now - 4}.0 systemd[1]: db.service: Failed with result 'exit-code'.`,
      ...(rest.facts ?? []),
    ];
    return judgeAll({ 'db-a': { ...rest, facts } }, found('service-crashing'));
  };

  test('shows its distinct errors in their order, and not its warnings', () => {
    const { screen, report } = fail([
      'db[7]: [Warning] could not raise a limit',
      'db[7]: [ERROR] line 12 is wrong',
      'db[7]: [ERROR] line 13 is wrong',
      'db[7]: [ERROR] Aborting',
    ]);
    expect(screen).toMatch(/Last error ┆ \[ERROR\] line 12 is wrong\n +┆ \[ERROR\] Aborting\n\n/);
    expect(report.findings[0]?.evidence).toContain('Last error: [ERROR] line 12 is wrong');
    expect(screen.match(/Last error/g)).toHaveLength(1);
  });

  test('shows the lines below a banner', () => {
    expect(fail(['db[7]: *** FATAL ***', 'db[7]: Bad directive at line 9']).screen).toContain(
      '┆ Bad directive at line 9',
    );
  });

  test('shows the error of its log file, and points to that file', () => {
    const { screen } = fail([], { activity: [filed(5, 'FATAL: the lock file is empty')] });
    expect(screen).toMatch(/Last error ┆ .*the lock file is empty/);
    expect(screen).toContain(`See: ssh db-a sudo tail -n 20 ${logFile}`);
  });

  const edited = {
    changed: { [config]: 'port = 5000\npool_size = 9\nfolder = /srv/new' },
    activity: [said(startedAgo, 'Started db.service.', 'systemd[1]')],
  };

  test('blames the line that its error names, and not the package of this week', () => {
    const installed = `installed\t${new Date(1_000 * now).toISOString().slice(0, 10)} 00:00:00 install db:all <none> 2`;
    const { screen } = fail([`db[7]: ERROR in ${config}:1`], { ...edited, facts: [installed] });
    expect(screen).toMatch(/It has: port = 5000.*The best lead is ┆ \/etc\/db\/db.toml on db-a$/ms);
  });

  test('shows the line of an edited file that names a new folder', () => {
    const activity = [...edited.activity, status('/srv/new', 90)];
    expect(
      fail(['db[7]: INFO pool_size is 9', 'db[7]: ERROR no tables'], { ...edited, activity })
        .screen,
    ).toContain('It has: folder = /srv/new');
  });
});

describe('what is no fault of this kind of service', () => {
  const job = (...activity: readonly string[]) =>
    judgeAll(
      {
        'db-a': {
          facts: ['run\tActiveState=inactive'],
          activity: ['property\tType=oneshot', 'property\tRemainAfterExit=no', ...activity],
        },
      },
      found('service-stopped'),
    );

  test('a job that has succeeded is not stopped, unlike one that could not start', () => {
    const unmet = "db.service: Job db.service/start failed with result 'dependency'.";
    expect(job().screen).toMatch(/^Could not measure/);
    expect(job('property\tExecMainExitTimestamp=Mon 2026-01-05 10:00:00 UTC').screen).toBe(
      'No finding: db.service has not failed, and waits for its next run on db-a',
    );
    expect(job(said(5, unmet, 'systemd[1]')).codes).toEqual(['service-stopped']);
  });

  test('a replica may listen on loopback, unless another host is set up to call it', () => {
    const judgeBeside = (settings: string) =>
      judgeAll(
        { 'db-a': { before: { [config]: settings } }, 'db-b': {} },
        found('listens-on-loopback', 'db-b'),
      ).codes;
    expect(judgeBeside('port = 5000')).toEqual([]);
    expect(judgeBeside('peer = "db-b:5000"')).toEqual(['listens-on-loopback']);
  });

  test('hosts may run different units', () => {
    const hosts = {
      'db-a': { facts: ['unit\tproxy.service running'] },
      'db-b': { activity: thrice('ERROR it broke') },
    };
    const { codes, screen } = judgeAll(hosts);
    expect(codes).toEqual(fault);
    expect(screen).not.toContain('proxy.service');
  });
});

describe("the host's screen", () => {
  const overview = (...activity: readonly string[]) =>
    reachOverview({ examined: [inspectRunning('db-a', { activity })], failures: [] });

  test('names a failed unit with its last words, however long ago it failed', () => {
    const words = `failure\tMon ${new Date(1_000 * now).toISOString().replace(/T(.*)\..*/, ' $1 UTC')} backup.service[9]: no such bucket`;
    const seen = overview(failedUnit('backup.service', 86_400), words);
    expect(formatOverview(seen, false)).toMatch(
      /no such bucket\n\nFailed unit on db-a: backup.service$/,
    );
    expect(chooseOverviewCode(seen)).toBe(1);
  });

  test('names a denial', () => {
    const row = `denial\t${now - 9}.0 kernel: apparmor="DENIED" operation="open" profile="x" name="/a" comm="x"`;
    expect(formatOverview(overview(row), false)).toMatch(
      /^Denials on db-a: the policy of AppArmor$/m,
    );
  });

  test('does not vouch for what it could not measure', () => {
    expect(formatOverview(overview('unmeasured\tcpu'), false)).toMatch(
      /^Not checked: the use of the CPUs of db-a .*\nNothing stands out on db-a, as far as it could be measured$/,
    );
  });
});
