// Whose a change is, and of which kind.
import { expect, test } from 'vitest';
import type { ChangeSubject } from '../../host/model/change.ts';
import { config, dropIn, examine, examineFile, failed, logLine, type State } from './hosts.ts';

const have = (...facts: readonly string[]): State => ({ facts });

test.each<[string, ChangeSubject]>([
  [config, 'settings'],
  [dropIn, 'unit'],
  ['/etc/db/node.key', 'secret'],
  ['/etc/resolv.conf', 'names'],
  ['/etc/systemd/system/mail.service', 'other-unit'],
  ['/etc/mail.conf', 'other-file'],
])('an edit of %s has the subject %s', (path, subject) => {
  const { changes } = examineFile(path, 'nameserver a\n', 'nameserver b\n');
  expect(changes).toMatchObject([{ subject, path }]);
});

test.each<[string, string, ChangeSubject, string]>([
  ['limit\tNOFILE 1024 1024', 'limit\tNOFILE 20 20', 'unit', 'limit NOFILE'],
  ['cgroup\t/a/pids.max:max', 'cgroup\t/a/pids.max:3', 'unit', 'limit pids.max'],
  ['', 'run\tLoadState=masked', 'unit', 'masked'],
  ['', 'unit\tmail.service running', 'other-unit', 'started'],
  ['unit\tchrony.service running', '', 'other-unit', 'stopped'],
  ['', 'listener\ttcp *:5000 nc', 'port', 'opened by nc'],
  ['', 'neighbour\t10.0.0.2 dev eth0 PERMANENT', 'route', 'neighbour to peers'],
  ['', 'rule\t-4 priority 1 from all to 10.9.0.0/16 prohibit', 'route', 'rule to others'],
  ['sysctl\tvm/swappiness:60', 'sysctl\tvm/swappiness:1', 'kernel', 'kernel parameter'],
  ['kernel\t6.1', 'kernel\t6.2', 'kernel', 'release'],
  ['mount\t/etc ext4 rw', 'mount\t/etc ext4 ro', 'mount', 'remounted'],
  ['package\tdb 1', 'package\tdb 2', 'package', 'package'],
  ['account\tuid=1(db)', 'account\tuid=2(db)', 'account', "the service's account"],
])('from %j to %j, the subject is %s', (before, now, subject, what) => {
  const { changes } = examine(have(before), have(now, 'run\tInvocationID=1000'));
  expect(changes).toMatchObject([{ subject, what }]);
});

test("a file is the service's own although the record did not know that", () => {
  const path = '/etc/db/sites-available/default';
  const write = (name: string) => ({ [path]: `server {\n\t${name} 80 default_server;\n}\n` });
  const facts = [...failed, `config\t${path}`, logLine(`unknown directive "lisen" in ${path}:2`)];
  expect(examine({ files: write('listen') }, { files: write('lisen'), facts })).toMatchObject({
    shown: [{ diff: ['- listen 80 default_server;', '+ lisen 80 default_server;'] }],
    steps: [write('listen')[path]],
  });
});

test('a file that the record did not look for is only new if it is younger than the record', () => {
  const path = '/usr/local/etc/db/sites/shop';
  const find = (changedAt: number) =>
    examine({}, { facts: [`config\t${path}`], files: { [path]: { text: 'a 1\n', changedAt } } });
  expect([find(900).shown.length, find(1_001).shown.length]).toEqual([0, 1]);
});

test("the recorder's own files are never a change, with or without a record", () => {
  const path = '/usr/local/lib/runbook-changes/db.sh';
  const second = { text: 'CONFIG=/etc/db\n', access: 'root:root:600' };
  expect(examineFile(path, 'CONFIG=\n', second).shown).toEqual([]);
  expect(examineFile(path, second).shown).toEqual([]);
});
