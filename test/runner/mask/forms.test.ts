// Without a list of secrets, a value is masked for the name before it or for its form.
import { expect, test } from 'vitest';
import gitleaks from '../../../runner/mask/gitleaks-rules.json' with { type: 'json' };
import { Masker } from '../../../runner/mask/masker.ts';
import { maskForms } from '../../../runner/mask/secrets.ts';

const secrets = [
  ['password=#', 'hunter2'],
  ['DB_PASSWORD=#', 'hunter22'],
  ['"api_key": "#"', 'a hunter22'],
  ['cluster_secret = "#"', 'hunter22'],
  ['Authorization: Bearer #', 'hunter22'],
  ['Authorization: Bearer #', 'abc.def-123'],
  ['postgres://app:#@db', 'hunter22'],
  ['https://#@git.example', 'hunter22'],
  ['open #', 'engram_key_abc123'],
  ['open #', `engram_key_${'aB'.repeat(12)}_${'c'.repeat(32)}`],
  ['open #', 'qXzRtkPwmNvbLsJhgFdcYtrWqpZxKmnB'],
  ['open #', 'bm90IGEgcmVhbCBr+XksIG9ubHkgYSB0'],
  ['session=#', '0a1b2c3d4e5f6a7b8c9d0e1f'],
  ['open #', 'glpat-abcdefghij-klmnopqrst'],
  ['client --token #', 'hunter22'],
  ['client --db-password #', 'hunter22'],
  ['MYSQL_PWD=#', 'hunter22'],
  ['root 81 mysqldump -u backup -p# shop', 'hunter22'],
  ['sshpass -p # ssh -p 22 db-a', 'hunter22'],
  ['docker login -u app -p #', 'hunter22'],
  ['redis-cli -h db-a -a # ping', 'hunter22'],
  ['ldapsearch -x -w #', 'hunter22'],
  ['curl -fsSu admin:# https://search.example', 'hunter22'],
  ['etcdctl --user=root:# member list', 'hunter22'],
  ['openssl rsa -passin pass:#', 'hunter22'],
  ['exporter app:#@tcp(db:3306)/shop', 'hunter22'],
  ['- name: DB_PASSWORD\n  value: #', 'hunter22'],
  ['{"name":"API_TOKEN","value":"#"}', 'hunter22'],
  ["ALTER USER app WITH PASSWORD '#'", "hunter22 ''two''"],
  ["create user app identified with caching_sha2_password by '#'", 'hunter22'],
  ['{\\"password\\":\\"#\\"}', 'hunter22'],
  ['<password>#</password>', 'hunter22'],
  ['key #', 'Zk3_hunter22-Q9xLw7TbV1mN8pRs4YcH6jD0'],
  ['key #', 'bm90IGEgcmVhbCBrZXksIG9ubHkgYSB0ZXN0IQ=='],
  ['open(/var/lib/php/sessions/sess_#, O_RDWR)', 'm5hunter2j0uc1kgo52il0hr4k'],
  ['masterauth #', 'hunter22'],
  ['#', '-----BEGIN PRIVATE KEY-----\nhunter22\n-----END PRIVATE KEY-----'],
  ['db.example:5432:shop:app:#', 'swordfish'],
  ['*:*:*:app:#', 'hun\\:ter 22'],
  ['/home/app/.pgpass:db:25060:shop:app:#', 'hunter22'],
  ['machine db.example login app password #', 'swordfish'],
  ['machine db.example\n  login app\n  password #', 'swordfish'],
  ['https://hooks.slack.com/services/#', 'T0000AAAA/B0000BBBB/madeup43madeup43madeup43'],
  ['https://discord.com/api/webhooks/#', '123456789012345678/made-up_43madeup43'],
  ['https://chat.example/hooks/#', 'xk3madeup43madeup43madeup4'],
  [
    'https://shop.webhook.office.com/webhookb2/#',
    'a1b2c3d4-0000-4000-8000-a1b2c3d4e5f6@a/IncomingWebhook/b',
  ],
  ['https://chat.googleapis.com/v1/spaces/A/messages?token=#&alt=json', 'madeup43'],
  ['https://store.example/a?X-Amz-Signature=#&X-Amz-Expires=60', 'ab12'.repeat(16)],
  ['ALERT_WEBHOOK_URL=#', 'https://chat.example/in/madeup43madeup'],
  ['NEW_KEY=#', 'ab12'.repeat(8)],
  ['STRIPE_KEY=#', 'hunter22'],
  ['PASS=#', 'swordfish'],
  ['Uid=app;Password=#;Database=shop', 'two words'],
  ['password: |\n  #', 'swordfish'],
  ['| db_password | # |', 'swordfish'],
  ['Unseal Key 1: #', 'madeup43+madeup43/madeup'],
  ['API_KEY_PROD=#', 'Made.up-43'],
  ['https://discord.com/api/webhooks/#', '1234/MadeupMadeupMadeup'],
  ['SMTP_PW=#', 'swordfish'],
  ['ADMIN_PIN=#', '4821'],
  ['{"pinCode": "#"}', '482193'],
  ['otp: #', '482193'],
  ['PGPASSWORD=# psql -h db', 'swordfish'],
  ['export DB_PASS="#"', 'two words'],
  ['DB_PASSWORD_STAGING=#', 'hunter22'],
  ['DB_PASSWORD=#', '$2x;a"b&c'],
  ['DB_PASSWORD=#', '123456'],
  ['AWS_SECRET_ACCESS_KEY=#', '/k3JalrXUtnFEMI/K7MDENG'],
  ['Server=db;Uid=app;Pwd=#;Database=shop', 'swordfish'],
  ['DRIVER=x;PWD=#;', 'swordfish'],
  ['AccountKey=#;EndpointSuffix=example', 'madeup43=='],
  ['spring.datasource.password: #', 'correct horse battery'],
  ['clientSecret: #', 'swordfish'],
  ['//registry.example/:_authToken=#', 'swordfish'],
  ["define('DB_PASSWORD', '#');", 'swordfish'],
  ['  auth_pass #', 'swordfish'],
  ['A temporary password is generated for root@localhost: #', 'hunter22'],
  ['Expected `ok`, found `DB_PASSWORD=#`', 'swordfish'],
  ['\x1b[01;31mPASSWORD\x1b[m\x1b[K=#', 'swordfish'],
  ['app:#:19000:0:99999:7:::', '$6$saltsalt$madeup43madeup43madeup43'],
  ['DATABASE_URL=postgres://app:#@db/shop', 'Made4/UpPw1'],
  ['VAULT_SECRET_ID=#', '20d652a5-9a23-4956-864c-2c6263893b61'],
  ['SecretID:     #', '20d652a5-9a23-4956-864c-2c6263893b61'],
  ['secret_id    #', '20d652a5-9a23-4956-864c-2c6263893b61'],
  ['JWT_SECRET=#', 'correct-horse-battery'],
  ['SECRET=#', 'swordfish'],
  ['cannot renew token: #', 'madeup43madeup'],
  ['failed to set password: #', 'swordfish'],
  ['cannot connect with token: #', 'swordfish'],
] as const;

/** A browser does not load the rules for these. */
const furtherSecrets = [
  ['user default on ># ~* +@all', 'swordfish'],
  ['redis-cli ACL SETUSER app on ~* ">#"', 'swordfish'],
  ['1) "requirepass"\n2) "#"', 'two words'],
  ['requirepass\n#', 'swordfish'],
  ['rocommunity # 10.0.0.0/8', 'swordfish'],
  ['rabbitmqctl -n a@db change_password app #', 'swordfish'],
  ['"Type": "SecureString",\n  "Value": "#",', 'swordfish'],
  ['Type: SecureString\n  Value: #', 'swordfish'],
  ['/shop/db\tSecureString\t#\t3', 'swordfish'],
  ['"app" "md5#"', 'ab12'.repeat(8)],
  ['app *#', 'AB12'.repeat(10)],
  ['open #', `glcbt-64_${'madeup43'.repeat(2)}made`],
  ['open (#)', `gloas-${'madeup43'.repeat(8)}`],
  ['open #,', `GR1348941${'madeup43'.repeat(2)}made`],
  ['open #,', `dapi${'ab12'.repeat(8)}`],
  ['open #', `LTAI${'Madeup43'.repeat(2)}made`],
  ['+----+----+\n| user | Password |\n+----+----+\n| app | # |\n+----+----+', 'swordfish'],
  ['user\tpassword\napp\t#\n', 'swordfish'],
  ['TOKEN                     TTL\n#   23h\n', 'abcdef.0123456789abcdef'],
] as const;

test.each(secrets)('in %j, only %j is masked, every time', (line, secret) => {
  const text = `${line}\n${line}`;
  const masked = text.replaceAll('#', '[masked]');
  expect(maskForms(text.replaceAll('#', secret))).toBe(masked);
  expect(maskForms(masked)).toBe(masked);
});

const masker = new Masker();

test.each([...secrets, ...furtherSecrets])('in %j, the runner masks only %j', (line, secret) => {
  const text = `${line}\n${line}`;
  const masked = text.replaceAll('#', '[masked]');
  expect(masker.mask(text.replaceAll('#', secret))).toBe(masked);
  expect(masker.mask(masked)).toBe(masked);
});

test('each rule of gitleaks is a valid pattern', () => {
  for (const { pattern, exceptions } of gitleaks.rules)
    for (const source of [pattern, ...exceptions]) expect('').not.toMatch(new RegExp(source));
});

test.each([
  'tls_key = "/etc/db/node.key"',
  '/etc/x/cluster-secret',
  '/etc/x/cluster-secret: too short',
  'secret_file = "/etc/x"',
  'the cluster secret is too short',
  'secret file /etc/x: permission denied',
  'Cannot read the cluster secret: permission denied',
  "Cannot read the cluster secret: EACCES: permission denied, open '/etc/x'",
  'api_key_path, tls_key_file, api_key_sha256 and API_KEY_HEADER',
  'require_token = true',
  'db-2.eu-central-1.storage.internal.example.com:7432',
  'PrometheusTSDBCompactionsFailingOften',
  'ExecMainStartTimestampMonotonic=1234567890',
  '='.repeat(40),
  'Bearer $KEY',
  'mysql -u app -p shop | ssh -p2222 db-a',
  'mysqldump -P3306 -p"$DB_PASSWORD"',
  'docker run -u 1000:1000 -p 80:80 shop:1.2@sha256',
  'curl -u "admin:$KEY" https://search.example',
  '- name: DB_PASSWORD\n  valueFrom:',
  'client --password --verbose',
  'ReplicationFallsBehindOnMoreThanOneNode',
  '20d652a5-9a23-4956-864c-2c6263893b61',
  '/var/lib/db/data/snapshots/snap_20260105T031200Z',
  `${'0123456789abcdef'.repeat(4)}  backup.tar`,
  'commit 4094aace65176afb222d446db8d87056bf1554a4',
  `shop@sha256:${'0123456789abcdef'.repeat(4)}`,
  'SHA256:uNiVztksCsDhcc0u9e8BujQXVUpKZIDTMczCvj3tD2s',
  'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl',
  '-----BEGIN CERTIFICATE-----\nMIIBszCCAVmgAwIBAgIUQ9xLw7TbV1mN8pRs4YcH6jD0Zk3w\n-----END CERTIFICATE-----',
  'cluster_id: qXzRtkPwmNvbLsJhgFdcYtrWqpZxKmnB',
  '"cluster_uuid": "MkU3OEVBNTcwNTJENDM2Qk", "cluster_id": 14841639068965178418',
  '/tmp/runbook-aB3dE9/work/xY7zQ2/kL9mN4pQ8/data',
  '-max_connections = 100\n+max_connections = 200',
  '+password_encryption = scram-sha-256',
  'PasswordAuthentication no',
  'password requisite pam_deny.so',
  'deploy ALL=(ALL) NOPASSWD: /bin/systemctl',
  'passwd: files systemd',
  'PWD=/some/folder OLDPWD=/X1',
  'ssh_key: ~/.ssh/id_ed25519',
  'ssl_key = server.key',
  'tokens: 1500, max_tokens=4096, token_count: 12, token: 7, token_ttl=1h',
  'primary_key=id sort_key=created_2026 key=orders-2026',
  'old key: Xvkxx1ovLh0VQGbYLiqJSZnQ, OLD_KEY=Xvkxx1ovLh0VQGbYLiqJSZnQ',
  'spec.tolerations.0.key: owner',
  'auth: scram-sha-256 SSH_KEY=id_ed25519',
  '--initial-cluster-token=etcd-cluster-1 token=-9223372036854775808',
  'PASS=12 FAIL=0',
  'secretName: db-credentials-v2',
  'arn:aws:secretsmanager:eu-west-1:123456789012:secret:shop-db1',
  "Access denied for user 'app'@'db' (using password: YES)",
  'password authentication failed for user "app"',
  'cannot get token: connection refused',
  'Password changed',
  '--- PASS: TestBackup2 (0.01s), pass=3 fail=0',
  'proxy_pass http://app1:8080;',
  'root:x:0:0:root:/root:/bin/bash',
  'fe80:5432:ab:cd:ef01:1:2:3 at 2026-01-05T03:12:09',
  'ssh://git@git.example/shop.git postgres://app@db/shop',
  'webhook_url: http://127.0.0.1:9097/alerts',
  'GPIO_PIN=17',
  'Pin-Priority: 1001',
  'ping=1200',
  'token: <TOKEN secret>',
  'DB_PASSWORD=\nDB_HOST=db',
  'DB_PASSWORD=[secret DB_PASSWORD]',
  'error reading secret: Forbidden',
  'error reading secret: AccessDeniedException: the role may not read it',
  'failed to fetch the oauth token: Post "https://login.example/token": EOF',
  'could not read password: NoSuchKeyError',
  'app.log:5123:ERROR:root:disk is full',
  'app.log.1:5432:notice:worker:disk is full',
  'syslog:12345:WARNING:root:retrying...',
  'SECRET=ingress-tls-prod',
  'existingSecret: redis',
  'Not checked: when secret:engram-tls was written',
  'aws secretsmanager get-secret-value --secret-id prod/shop2',
  'secret_id_accessor    20d652a5-9a23-4956-864c-2c6263893b61',
  'missing Xq3dPz-9fKe-Lm2N-aB7c-Qw4R-tY6u-Zx8VbN',
  'http://registry.example:5000/@shop/app docker://shop:v1@sha256:ab12',
  'at s.getConnectionPoolForHost (pool.js:12)',
  'sourcegraph at 4094aace65176afb222d446db8d87056bf1554a4',
  '1) "requirepass"\n2) ""',
  'NAME   READY   SECRET       AGE\nshop   True    shop-tls-2   12d',
  'NAME        PASS   FAIL\nbackup_v2   all    none',
  'password\t\tinclude\t\tsu\nsession\t\tinclude\t\tsu',
])('%j is not masked', (text) => {
  expect([maskForms(text), masker.mask(text)]).toEqual([text, text]);
});

test.each([
  'a',
  'pass',
  'password=',
  'token ',
  'a:',
  '://',
  'mysql ',
  'eyJ',
  'a_key_',
  'sess_',
  '/hook/',
])('a megabyte of %j is masked in time', { tags: ['stress'] }, (piece) => {
  const started = performance.now();
  maskForms(piece.repeat(1e6 / piece.length));
  expect(performance.now() - started).toBeLessThan(10_000);
});

// Work for each pair of cells or words would take these past any deadline.
test.each(['user a on ', 'xoxb-1', 'token|', 'name|token\n', 'TOKEN  ', '--'])(
  'a long run of %j does not keep the runner from masking what follows',
  { tags: ['stress'] },
  (piece) => {
    const text = `${piece.repeat(300_000 / piece.length)}\n\npassword=hunter2`;
    expect(masker.mask(text).endsWith('password=[masked]')).toBe(true);
  },
);
