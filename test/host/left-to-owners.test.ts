// Changes whose revert would open the service up, or undo the work of another team.
import { expect, test } from 'vitest';
import { actsAtOnce } from '../../host/model/change.ts';
import { config, examine, examineFile, failed, logLine } from './hosts.ts';

const listObjections = ({ shown }: ReturnType<typeof examine>) =>
  shown.map(({ objection }) => objection);

test.each([
  ['http_bind = "0.0.0.0:5000"', 'http_bind = "10.0.0.1:5000"'],
  ["listen_addresses = '*'", "listen_addresses = 'localhost'"],
  ['bind = 10.0.0.1', 'bind = 127.0.0.1'],
  ['other = 1', 'other = 1\nbind = 10.0.0.1'],
])('the service does not go back to %s from %s', (before, now) => {
  expect(listObjections(examineFile(config, `${before}\n`, `${now}\n`))).toEqual([
    'the service would listen on more addresses again',
  ]);
});

test.each([
  ['bind = "0.0.0.0:5000"', 'bind = "0.0.0.0:500"'],
  ['bind = 10.0.0.1', 'bind = 10.0.0.11'],
  ['bind = 10.0.0.1', 'bind = 0.0.0.0'],
])('the service goes back to %s from %s', (before, now) => {
  expect(listObjections(examineFile(config, `${before}\n`, `${now}\n`))).toEqual([null]);
});

test('a setting of the table `security` stays', () => {
  const examined = examineFile(config, '[security]\nburst = 200\n', '[security]\nburst = 2\n');
  expect(listObjections(examined)).toEqual(['it guards access']);
});

test.each(['/etc/systemd/system/service.d/50-baseline.conf', '/etc/systemd/system.conf'])(
  'a line of %s stays, because other services have it too',
  (path) => {
    const now = {
      files: { [path]: '[Service]\nMemoryDenyWriteExecute=yes\n' },
      facts: [...failed, logLine('mprotect failed: Permission denied')],
    };
    expect(examine({ files: { [path]: '[Service]\n' } }, now).shown).toMatchObject([
      { objection: 'it applies to other services too', command: 'sudo systemctl edit db' },
    ]);
  },
);

test('a route stays if the private file of a network manager has changed with it', () => {
  const path = '/etc/netplan/50-site.yaml';
  const route = 'route\t-4 blackhole 10.0.0.2';
  const { shown } = examine(
    {},
    { facts: [route], files: { [path]: { access: 'root:root:600', content: 'a' } } },
  );
  expect(shown.find(({ object }) => object === 'routes')?.objection).toContain(
    `${path} has changed too`,
  );
  expect(listObjections(examine({}, { facts: [route] }))).toEqual([null]);
});

test.each([
  [['systemctl stop db.service'], true, true],
  [['ip neighbour replace 10.0.0.2 dev eth0'], false, true],
  [['restore_file /etc/hosts'], false, true],
  [['set_access /var/lib/db db:db:700 root:root:700'], true, true],
  [['restore_file /etc/db/db.toml'], true, false],
  [["set_link /etc/systemd/system/multi-user.target.wants/db.service '' a"], false, false],
])('whether %j acts at once', (commands, needsRestart, expected) => {
  expect(actsAtOnce(commands, needsRestart)).toBe(expected);
});
