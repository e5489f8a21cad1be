import { expect, test } from 'vitest';
import { config, dropIn, examine, examineFile } from './hosts.ts';

test('comments, layout and the order of settings are no change', () => {
  expect(examineFile(config, 'a = 1\nb = 2\n', '# why\nb=2 # two\n\na = 1\n').shown).toEqual([]);
});

test.each([
  [
    "a colleague's directive",
    dropIn,
    '[Service]\n',
    '[Service]\n# mine\nNice=1\nLimitNOFILE=20\n',
    '[Service]\n# mine\nNice=1\n',
  ],
  [
    'another new table',
    config,
    'a = 1\n',
    'a = 1\n[pool]\nsize = 0\n[log]\nlevel = "info"\n',
    'a = 1\n[log]\nlevel = "info"\n',
  ],
  [
    'a list of several lines',
    config,
    'seeds = [\n "a",\n]\nb = 1\n',
    'seeds = [\n "x",\n]\nb = 1\n',
    'seeds = [\n "a",\n]\nb = 1\n',
  ],
  [
    'the settings below a misspelt header',
    config,
    '[net]\na = 1\nb = 2\n',
    '[nte]\na = 1\nb = 2\n',
    '[net]\na = 1\nb = 2\n',
  ],
  ['the first of two equal lines', config, 'a = 1\n', 'a = 1\na = 1\n', 'a = 1\n'],
  [
    'line breaks and encoding',
    config,
    '# \xe9\r\na = 1\r\n',
    '# \xe9\r\na = 2\r\n',
    '# \xe9\r\na = 1\r\n',
  ],
  [
    'another name on the line',
    '/etc/hosts',
    '10.0.0.2 db-b\n',
    '10.0.0.9 tape db-b\n',
    '10.0.0.9 tape\n10.0.0.2 db-b\n',
  ],
])('a revert keeps %s', (_, path, before, now, result) => {
  expect(examineFile(path, before, now).steps).toEqual([result]);
});

test.each([
  [config, 'auth_mode = "none"\n', 'auth_mode = "keys"\n'],
  [config, 'data_dir = "/srv/old"\n', 'data_dir = "/srv/new"\n'],
  [config, 'url = "http://a"\n', 'url = "https://a"\n'],
  [config, 'url = "pg://u:old@a"\n', 'url = "pg://u:new@a"\n'],
  [config, 'a = 1\nb = 2\nc = 3\n', 'require_tls = true\n'],
  [dropIn, '[Service]\n', '[Service]\nEnvironment=DB_POOL=1 DB_AUTH=on\n'],
  [dropIn, '[Service]\n', '[Service]\nExecStart=\nExecStart=/bin/db --client-cert-auth\n'],
  [dropIn, '[Service]\n', '[Service]\nIPAddressDeny=any\n'],
  ['/etc/cron.d/watch', '', '* * * * * root systemctl restart db\n'],
])('in %s, only the owner may go back to %j from %j', (path, before, now) => {
  expect(examineFile(path, before, now)).toMatchObject({ offered: [], asked: expect.any(String) });
});

const [good, bad] = [
  { files: { [config]: 'rate = 900\n' } },
  { files: { [config]: 'rate = 1\n' } },
];

test('a change that got into records is found, unless planned work came after it', () => {
  expect(examine(good, bad, bad, bad).steps).toEqual(['rate = 900\n']);
  expect(examine(good, { ...bad, isPlanned: true }, bad).offered).toEqual([]);
});

test('a correction is not offered as the cause', () => {
  expect(examine(good, bad, good).offered).toEqual([]);
});

test('a setting that the running process has not read is not offered', () => {
  expect(examine(good, { ...bad, facts: ['run\tInvocationID=1000'] }).offered).toEqual([]);
});

test('the error picks one of two settings', () => {
  const files = { [config]: 'rate = 1\npool_size = x\n' };
  expect(examine(good, { files, facts: ['log\t1001.0 db[1]: invalid pool_size'] }).offered).toEqual(
    ['pool_size'],
  );
});

test('only a route that packets to a peer take is removed, and not one that others share', () => {
  const add = (...routes: string[]) =>
    examine({}, { facts: routes.map((route) => `route\t-4 ${route}`) });
  expect(
    add('blackhole 10.0.0.0/8', 'prohibit 10.0.0.2 table 7', 'blackhole 10.0.0.2').steps,
  ).toEqual(['ip -4 route del blackhole 10.0.0.2']);
  expect(add('10.0.0.0/29 dev docker0').asked).toContain("other people's traffic");
});

test('a stopped unit is a change, and a failed one is not', () => {
  const find = (state: string) =>
    examine({}, { facts: ['run\tLoadState=loaded', `run\tActiveState=${state}`] }).offered;
  expect([find('inactive'), find('failed')]).toEqual([['stopped'], []]);
});

test.each([
  ...[
    'hunter',
    'login = hunter',
    'rocommunity hunter',
    'bob:hunter',
    'hunter==',
    '0 1 * * * root mysql -phunter',
    'url: https://chat/hunter',
  ].map((line) => ['/etc/other.conf', line]),
  ...[
    'password = "a hunter"',
    'url = "pg://u:hunter@a"',
    'url = "http://a/?k=hunter"',
    'x = { token = "hunter" }',
    'a = 1 # hunter',
    'api_keys = [\n"hunter",\n]',
  ].map((line) => [config, line]),
  ...[
    'Environment=MAIL=hunter',
    'Environment="DB_PASSWORD=hunter"',
    'ExecStart=/bin/db --token hunter',
    'ExecStartPre=/bin/login hunter',
  ].map((line) => [dropIn, `[Service]\n${line}`]),
])('in %s, the secret of %j is not shown', (path = '', line = '') => {
  const { shown } = examineFile(path, '', line);
  expect(shown).toHaveLength(1);
  expect(JSON.stringify(shown)).not.toContain('hunter');
});

test("sudo's log gives the author, without the arguments", () => {
  const facts = [
    `sudo\t1000.5 sudo[7]:    alice : PWD=/ ; USER=root ; COMMAND=/usr/bin/sed -i s/a/hunter/ ${config}`,
  ];
  expect(examine(good, { ...bad, facts }).shown[0]?.who).toBe('alice (sudo sed)');
});

test('a kernel parameter is taken back live and in its file, and the next line stays', () => {
  const files = { '/etc/sysctl.d/site.conf': 'net.core.somaxconn = 1\nvm.swappiness = 1\n' };
  const { steps, offered } = examine(
    { facts: ['sysctl\tnet/core/somaxconn:4096', 'sysctl\tvm/swappiness:60'] },
    { facts: ['sysctl\tnet/core/somaxconn:1', 'sysctl\tvm/swappiness:1'], files },
  );
  expect(offered).toHaveLength(1);
  expect(steps).toEqual(['vm.swappiness = 1\n', 'echo 4096 >/proc/sys/net/core/somaxconn']);
});

test('nothing is offered that would start the service without its data', () => {
  const before = { facts: ['data\t/srv/db', 'file\t/srv/db\td\t700\tdb\tdb\t1\t-'] };
  const now = { facts: ['active\t3', 'run\tLoadState=loaded', 'run\tActiveState=inactive'] };
  expect(examine(before, now).offered).toEqual([]);
});

test('a line of high priority outweighs those that only echo the settings', () => {
  const fatal = '1001.2 db[1]: --pool-size is too small';
  const facts = [
    'run\tSubState=failed',
    'log\t1001.1 db[1]: using DB_COLOUR=red',
    `log\t${fatal}`,
    `severe\t${fatal}`,
  ];
  const files = { [config]: 'rate = 900\nDB_COLOUR=red\nDB_POOL_SIZE=0\n' };
  expect(examine(good, { files, facts }).offered).toEqual(['DB_POOL_SIZE']);
});

test('the line that explains an exit counts, although its effect is logged after it', () => {
  const lines = ['1001.2 db[1]: --pool-size is too small', '1001.3 db[1]: request cancelled'];
  const facts = [
    'run\tSubState=failed',
    ...lines.flatMap((line) => [`log\t${line}`, `severe\t${line}`]),
  ];
  const files = { [config]: 'rate = 900\nDB_COLOUR=red\nDB_POOL_SIZE=0\n' };
  expect(examine(good, { files, facts }).offered).toEqual(['DB_POOL_SIZE']);
});
