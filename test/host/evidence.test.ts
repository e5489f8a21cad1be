// What the screen of evidence shows for each kind of trouble, and what it leaves out.
import { describe, expect, test } from 'vitest';
import {
  checkPreconditions,
  type FixPrecondition,
  findHostPrecondition,
} from '../../host/evidence/preconditions.ts';
import { describeBestLead } from '../../host/evidence/screen.ts';
import { createFinding } from '../../host/findings/finding.ts';
import { config, gather, type Host, job, logged, now, process, show } from './evidence-hosts.ts';

const misconfigured: Host = {
  before: { [config]: 'data_root = "/var/lib/db"' },
  changed: { [config]: 'data_root = "{{ home }}/data"' },
  error: 'cannot create data_root: read-only file system',
};

describe('the screen', () => {
  test('has the last error and the change of a failing host, and nothing of a healthy one', () => {
    const screen = show({ 'db-a': {}, 'db-b': misconfigured });
    expect(screen).toMatch(
      /^db-b: db\.service is in the state failed\n {2}Last error ┆ cannot create data_root/,
    );
    expect(screen).toContain('┆ + data_root = "{{ home }}/data"');
    expect(screen).not.toContain('db-a');
  });

  test('shows a cause that several hosts share once', () => {
    const screen = show({ 'db-a': misconfigured, 'db-b': misconfigured, 'db-c': misconfigured });
    expect(screen).toMatch(/^db-a, db-b, db-c: /);
    expect(screen.match(/Last error|Changed/g)).toEqual(['Last error', 'Changed']);
  });

  test('leaves out a change that has no connection to the service', () => {
    const host = { error: 'it broke', changed: { '/etc/motd': 'Welcome' } };
    expect(show({ 'db-a': host, 'db-b': {} })).not.toContain('motd');
    expect(describeBestLead(gather({ 'db-a': host }))).toContain('the last error on db-a');
  });

  test('keeps to its lines, and drops the weakest leads first', () => {
    const units = Array.from({ length: 30 }, (_, at) => `growth\tcpu:unit-${at}.service\t200000`);
    const screen = show({ 'db-a': { ...misconfigured, activity: units } }, 10);
    expect(screen.split('\n')).toHaveLength(10);
    expect(screen).toContain('{{ home }}');
  });

  test('quotes a log unchanged behind the mark, except for secrets and control characters', () => {
    const screen = show({
      'db-a': { error: 'refused: No problem found, password=hunter2 \u001b[2J' },
    });
    expect(screen).toContain('┆ refused: No problem found, password=[masked]');
    expect(screen).not.toContain('\u001b');
  });

  test('never prints the command line of another program', () => {
    const activity = [
      ...job({ '/etc/cron.d/dump': '* * * * * root dump -pTopSecret; systemctl restart db' }),
      logged(5, 'CRON', 'cron.service', '(root) CMD (dump -pTopSecret; systemctl restart db)'),
      process(9, 'cron.service', 'dump -pTopSecret'),
      'growth\tcpu:cron.service\t900000',
    ];
    const screen = show({ 'db-a': { error: 'it broke', activity } }, Infinity);
    expect(screen).toContain('/etc/cron.d/dump');
    expect(screen).not.toContain('TopSecret');
  });
});

describe('producers', () => {
  const agent = {
    '/etc/systemd/system/agent.service':
      'Description=Secrets (owner: ops@example.com)\nExecStart=/usr/local/sbin/agent',
    '/usr/local/sbin/agent':
      '#!/bin/sh\n. /etc/agent.conf\ncp "/cache/$NAME" /etc/db/cluster-secret',
    '/etc/agent.conf': 'NAME=2',
  };

  test('the job that writes a broken file is named, with its owner and its changed setting', () => {
    const screen = show({
      'db-a': {
        before: { '/etc/agent.conf': 'NAME=1' },
        changed: { '/etc/agent.conf': 'NAME=2' },
        error: 'the secret in /etc/db/cluster-secret is too short',
        activity: [...job(agent), process(9, 'agent.service', '/bin/sh /usr/local/sbin/agent')],
      },
    });
    expect(screen).toContain(
      'agent.service (Secrets (owner: ops@example.com)) works on /etc/db/cluster-secret',
    );
    expect(screen).toContain('/etc/agent.conf has changed: - NAME=1  + NAME=2');
  });

  test('a job that only reads about the service is not shown', () => {
    const report = job({
      '/etc/cron.d/report': '0 3 * * * root systemctl show db >>/var/log/report',
    });
    expect(show({ 'db-a': { error: 'it broke', activity: report } })).not.toContain('report');
  });

  test('a growing folder is shown with the job on another host that asks for it', () => {
    const full = [
      'volume\t100 90 10 1000 10 /var/lib/db',
      `folder\t80\t40\t20\t${now - 3}\t/var/lib/db/snapshots\t2\tdb\t/var/lib/db/snapshots/7`,
    ];
    const cron = job({ '/etc/cron.d/hourly': '* */1 * * * root curl localhost/backup/snapshot' });
    const screen = show({ 'db-a': { activity: full }, 'db-b': { activity: cron } });
    expect(screen).toMatch(/90% full\. \/var\/lib\/db\/snapshots .* still growing/);
    expect(screen).toContain('/etc/cron.d/hourly (* */1 * * *) on db-b');
  });

  test('a neighbor that uses the CPU is named, and our own commands are not', () => {
    const activity = ['growth\tcpu:backup.service\t900000', 'growth\tcpu:ssh.service\t900000'];
    const screen = show({ 'db-a': { activity } });
    expect(screen).toContain('backup.service uses 90% of a CPU');
    expect(screen).not.toContain('ssh.service');
  });

  test('the unit that holds the port is named', () => {
    const listener =
      'connections\t1\tLISTEN\tin\t5000\t0.0.0.0\tagent.service\tagent\t0\t0\t0\t0\t0';
    expect(show({ 'db-a': { error: 'address in use', activity: [listener] } })).toContain(
      'TCP 5000 is held by agent.service',
    );
  });
});

describe('trouble that comes and goes', () => {
  const restartAt = (secondsAgo: number) => [
    logged(secondsAgo + 1, 'CRON', 'cron.service', '(root) CMD (systemctl restart db)'),
    logged(secondsAgo, 'systemd', 'db.service', 'Stopping db.service...'),
    logged(secondsAgo - 1, 'systemd', 'db.service', 'Started db.service.'),
  ];
  const watcher = { '/etc/cron.d/watcher': '* * * * * root systemctl restart db' };
  const listRelapses = (activity: readonly string[]) => gather({ 'db-a': { activity } }).relapses;

  test('a running service that a job keeps restarting is no all-clear', () => {
    expect(listRelapses([...job(watcher), ...restartAt(90), ...restartAt(30)])).toEqual([
      { host: 'db-a', job: '/etc/cron.d/watcher', starts: 2 },
    ]);
  });

  test.each([
    [
      'has stayed away for twice its pause',
      [...job(watcher), ...restartAt(260), ...restartAt(200)],
    ],
    ['was corrected since', [...job(watcher, now - 10), ...restartAt(90), ...restartAt(30)]],
    ['was removed', [...restartAt(90), ...restartAt(30)]],
  ])('it is over if the job %s', (_, activity) => {
    expect(listRelapses(activity)).toEqual([]);
  });

  const hook = { '/etc/logrotate.d/db': 'postrotate\nsystemctl kill -s HUP db\nendscript' };
  const stopping = logged(61, 'systemd', 'db.service', 'Stopping db.service...');
  const endedOnce = [
    logged(60, 'systemd', 'db.service', 'db.service: Deactivated successfully.'),
    logged(10, 'systemd', 'db.service', 'Started db.service.'),
  ];

  test('one end by a signal is no all-clear while a new job sends signals', () => {
    const activity = [...job(hook, now - 100), ...endedOnce];
    expect(gather({ 'db-a': { activity, changed: hook } }).relapses).toMatchObject([
      { job: '/etc/logrotate.d/db', isSuspected: true },
    ]);
  });

  test.each([
    ['the job is old', { activity: [...job(hook, now - 100), ...endedOnce] }],
    [
      'somebody has stopped the service',
      { activity: [...job(hook, now - 100), stopping, ...endedOnce], changed: hook },
    ],
  ])('one end is over if %s', (_, host) => {
    expect(gather({ 'db-a': host }).relapses).toEqual([]);
  });
});

describe('a finding gets a fix only if it explains the evidence', () => {
  const weigh = (
    code: string,
    hosts: Record<string, Host>,
    findPrecondition = findHostPrecondition,
  ) => {
    const found = createFinding(
      code,
      'critical',
      { id: 'db-a' },
      { evidence: ['seen'], command: 'true' },
    );
    return checkPreconditions([found], gather(hosts), findPrecondition);
  };
  const listCodes = (...args: Parameters<typeof weigh>) =>
    weigh(...args).findings.map(({ code }) => code);

  test('a change that points elsewhere makes it a lead', () => {
    const { findings, evidence } = weigh('data-directory-read-only', { 'db-a': misconfigured });
    expect(findings).toMatchObject([{ code: 'cause-unknown', node: 'db-a', severity: 'critical' }]);
    expect(evidence.leads).toContainEqual(
      expect.objectContaining({ label: 'Symptom', text: 'seen' }),
    );
  });

  test('without such a change, or with one on another host, it stands', () => {
    const hosts = { 'db-a': { error: 'read-only file system' }, 'db-b': misconfigured };
    expect(listCodes('data-directory-read-only', hosts)).toEqual(['data-directory-read-only']);
  });

  test('the network is blamed only while no program on any host takes it', () => {
    const crowd =
      'connections\t900\tESTAB\tout\t80\t10.9.9.9\tcrawler.service\tcrawler\t0\t0\t0\t0\t0';
    const busy = { activity: [crowd, process(9, 'crawler.service', 'crawler')] };
    expect(listCodes('tcp-blocked', { 'db-a': {}, 'db-b': {} })).toEqual(['tcp-blocked']);
    expect(listCodes('tcp-blocked', { 'db-a': {}, 'db-b': busy })).toEqual(['cause-unknown']);
  });

  test('an edit whose earlier text is unknown overrules it only if an error names its line', () => {
    const edited: Host = {
      isUnrecorded: true,
      changed: { [config]: 'peer_port = 9' },
      activity: [`said\tjournal\t${now - 900}.0 systemd[1]: Started db.service.`],
    };
    const named = { ...edited, error: 'ERROR nothing listens at peer_port' };
    expect(gather({ 'db-a': { ...edited, error: 'it broke' } }).leads[0]?.object).toBe(config);
    expect(listCodes('tcp-blocked', { 'db-a': { ...edited, error: 'it broke' } })).toEqual([
      'tcp-blocked',
    ]);
    expect(listCodes('tcp-blocked', { 'db-a': named })).toEqual(['cause-unknown']);
  });

  test('a release that has not changed is not copied', () => {
    const hosts = { 'db-a': { error: 'a library is missing' } };
    expect(listCodes('program-not-executable', hosts)).toEqual(['cause-unknown']);
  });

  test('the host that has changed is the suspect, even if most hosts have', () => {
    const secret = '/etc/db/cluster-secret';
    const changed = { before: { [secret]: 'a' }, changed: { [secret]: 'b' }, error: 'it broke' };
    const preconditions = (): FixPrecondition => ({ corrects: ['secret'], blamesOddHost: true });
    expect(
      listCodes('differs', { 'db-a': {}, 'db-b': changed, 'db-c': changed }, preconditions),
    ).toEqual(['cause-unknown']);
    expect(
      listCodes('differs', { 'db-a': changed, 'db-b': {}, 'db-c': {} }, preconditions),
    ).toEqual(['differs']);
  });
});
