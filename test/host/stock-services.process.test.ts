// @module-tag full
// `runbook-doctor` and `runbook-changes` on nginx and PostgreSQL as Debian ships them.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { labEnv, program } from '../lab/lab.ts';
import { needsMachines } from '../ops/support/machines.ts';

const env = { ...labEnv, RUNBOOK_LAB_HOME: `${labEnv.RUNBOOK_LAB_HOME} of stock services` };
const lab = (args: readonly string[], input = '') =>
  execa(program, args, { env, input, reject: false, all: true });

/** Runs a script on the operator's host, and resolves to all that it prints. */
async function operate(script: string, input = ''): Promise<string> {
  const { all } = await lab(['shell', '--', 'sh', '-c', script], input);
  return all;
}

const asRoot = (host: string, script: string) => operate(`ssh ${host} sudo sh`, script);
const examineWeb = () => operate('runbook-doctor web-1 --unit nginx');
const examineVisitedWeb = () =>
  operate('curl -s -o /dev/null web-1; runbook-doctor web-1 --unit nginx');
/** An access log has whole seconds, so a visit in the second of a restart may belong to the run before. */
const awaitAllClear = () =>
  expect.poll(examineVisitedWeb, { timeout: 30_000 }).toMatch(/^No finding/m);
const examineDatabase = () => operate('runbook-doctor db-1 --unit postgresql@15-main');
const site = '/etc/nginx/sites-available/default';
const data = '/var/lib/postgresql/15/main';

describe('stock services', { ...needsMachines, tags: 'full', timeout: 120_000 }, () => {
  beforeAll(async () => {
    const { exitCode, all } = await lab([
      'up',
      join(import.meta.dirname, 'stock-services.lab.yml'),
    ]);
    expect(exitCode, all).toBe(0);
  }, 900_000);
  afterAll(() => lab(['down', '--all']), 120_000);

  test('have no finding while they are healthy, without any preparation', async () => {
    expect(await examineVisitedWeb()).toMatch(/^No finding: nginx.service is running on web-1$/m);
    // PostgreSQL logs nothing about the clients that it serves.
    expect(await operate('runbook-doctor db-1 --unit postgresql@15-main; echo "exit $?"')).toMatch(
      /^Could not measure: postgresql@15-main.service is running on db-1.*^exit 3$/ms,
    );
  });

  test('a site that refuses every request, and logs none, gets no all-clear', async () => {
    await asRoot(
      'web-1',
      `cp ${site} /root/site; echo 'server { listen 80 default_server; access_log off; return 503; }' > ${site}
      systemctl restart nginx`,
    );
    const screen = await operate(
      'curl -s web-1; runbook-doctor web-1 --unit nginx; echo "exit $?"',
    );
    await asRoot('web-1', `cat /root/site > ${site}; systemctl restart nginx`);
    expect(screen).toMatch(/^Could not measure: .*Try it as its clients do.*^exit 3$/ms);
    await awaitAllClear();
  });

  test('a socket, a timer and a name with an escape are examined as what they are', async () => {
    await asRoot(
      'web-1',
      `cd /run/systemd/system
      printf '[Socket]\\nListenStream=80\\n' > taken.socket
      printf '[Service]\\nExecStart=/bin/cat\\n' > taken.service
      printf '[Timer]\\nOnActiveSec=1d\\n' > 'old\\x2dlogs.timer'
      printf '[Service]\\nType=oneshot\\nExecStart=/bin/sh -c "echo fatal: no such bucket; sleep 0.2; exit 1"\\n' > 'old\\x2dlogs.service'
      systemctl daemon-reload; systemctl start taken.socket 'old\\x2dlogs.timer' 'old\\x2dlogs.service'`,
    );
    const socket = await operate('runbook-doctor web-1 --unit taken.socket; echo "exit $?"');
    const timer = await operate("runbook-doctor web-1 --unit 'old\\x2dlogs.timer'");
    await asRoot(
      'web-1',
      'cd /run/systemd/system; systemctl stop old*.timer; rm taken.* old*logs.*; systemctl daemon-reload; systemctl reset-failed',
    );
    expect(socket).toMatch(/taken.socket has failed.*Address already in use.*^exit 1$/ms);
    expect(timer).toMatch(/old\\x2dlogs.service has failed.*no such bucket/s);
  });

  test('a host that does not answer is a finding, and the other is still examined', async () => {
    expect(await operate('runbook-doctor web-1 no-such-host --unit nginx')).toMatch(
      /^host-unreachable {2}no-such-host/m,
    );
  });

  test('without a record, the unit that holds the port is named', async () => {
    await asRoot(
      'web-1',
      `systemctl stop nginx; systemd-run --unit squatter perl -MIO::Socket -e 'IO::Socket::INET->new(LocalPort => 80, Listen => 1, Reuse => 1)->accept'
      timeout 10 sh -c 'until ss -ltn | grep -q :80; do sleep 0.2; done'; systemctl start nginx`,
    );
    expect(await examineWeb()).toMatch(/TCP 80 is held by squatter.service/);
    await asRoot('web-1', 'systemctl stop squatter; systemctl start nginx');
    await awaitAllClear();
  });

  test('a site that fails its users is a finding until its cause is gone, and 404s are none', async () => {
    const visit = (path: string) =>
      operate(`for n in 1 2 3; do curl -s -o /dev/null web-1${path}; done`);
    await visit('/no-such-page');
    expect(await examineVisitedWeb()).toMatch(/^No finding/m);
    await asRoot('web-1', 'chmod 600 /var/www/html/*.html');
    await visit('/');
    const screen = await operate('runbook-doctor web-1 --unit nginx; echo "exit $?"');
    await asRoot('web-1', 'chmod 644 /var/www/html/*.html');
    await visit('/');
    expect(screen).toMatch(
      /Permission denied.*is running, but.*See: .*\/var\/log\/nginx\/error\.log.*^exit 1$/ms,
    );
    expect(await examineVisitedWeb()).toMatch(/^No finding/m);
  });

  test('without a record, a rule that redirects the port is named', async () => {
    await asRoot(
      'web-1',
      `nft add table ip stray; nft add chain ip stray first '{ type nat hook prerouting priority -100; }'
      nft add rule ip stray first tcp dport 80 redirect to :81`,
    );
    const screen = await examineWeb();
    await asRoot('web-1', 'nft delete table ip stray');
    expect(screen).toMatch(/Filter +┆ .*redirect to :81.*is running, but/s);
  });

  test("the host's screen names a unit that has failed, with its last words", async () => {
    await asRoot(
      'web-1',
      "systemd-run --wait --unit export sh -c 'echo no such bucket; sleep 0.2; exit 1'",
    );
    const screen = await operate('runbook-doctor web-1');
    await asRoot('web-1', 'systemctl reset-failed export');
    expect(screen).toMatch(/It logged: no such bucket.*^Failed unit on web-1: export.service$/ms);
  });

  test('the recorder and the records of the last release keep working', async () => {
    await operate(
      "runbook-changes install web-1 --unit nginx --healthy 'curl -fsS localhost' --config /etc/nginx --data /var/www",
    );
    const released = readFileSync(join(import.meta.dirname, 'released/recorder.sh.txt'), 'utf8');
    const store = '/var/lib/runbook-changes/nginx';
    await operate(
      'ssh web-1 "sudo tee /usr/local/lib/runbook-changes/nginx.sh >/dev/null"',
      `UNIT=nginx STORE=${store}; . $STORE/profile\n${released}`,
    );
    await asRoot(
      'web-1',
      `rm -r ${store}/records; systemctl restart nginx
      timeout 60 sh -c 'until ls ${store}/records/*/facts; do sleep 0.5; done' 2>/dev/null
      sed -i 's/listen 80 default/lisen 80 default/' ${site}; systemctl restart nginx`,
    );
    expect(await examineWeb()).toMatch(
      /Last error ┆ .*unknown directive "lisen".*┆ \+ lisen 80 default_server/s,
    );
    const id = /^Worth trying: (\S+)$/m.exec(
      await operate('runbook-changes list web-1 --unit nginx'),
    )?.[1];
    await operate(
      `runbook-changes revert ${id} web-1 --unit nginx --node web-1; ssh web-1 sudo systemctl restart nginx`,
    );
    await awaitAllClear();
    expect(
      await operate(
        `runbook-changes undo ${id} web-1 --unit nginx; ssh web-1 grep -c lisen ${site}`,
      ),
    ).toMatch(/^undone .*^1$/ms);
  });

  describe('PostgreSQL, without --config', () => {
    const restart = 'systemctl reset-failed; systemctl restart postgresql@15-main';
    beforeAll(async () => {
      await operate('runbook-changes install db-1 --unit postgresql@15-main --healthy pg_isready');
    }, 120_000);

    test.each([
      {
        cause: 'a bad value',
        make: "echo 'max_connections = 0' >> /etc/postgresql/15/main/postgresql.conf",
        fix: "sed -i '$d' /etc/postgresql/15/main/postgresql.conf",
        shown: /Last error ┆ .*max_connections.*┆ \+ max_connections = 0/s,
        next: /^Worth trying: /m,
      },
      {
        cause: 'ALTER SYSTEM with a misspelt library',
        make: `sudo -u postgres psql -c "alter system set shared_preload_libraries = 'pg_stat_statments'"`,
        fix: `sed -i /statments/d ${data}/postgresql.auto.conf`,
        shown: /Changed +┆ .*postgresql.auto.conf: shared_preload_libraries/,
        next: /^Worth trying: /m,
      },
      {
        cause: 'a data directory with mode 777',
        make: `chmod 777 ${data}`,
        fix: `chmod 700 ${data}`,
        shown: /Last error ┆ .*invalid permissions.*┆ \+ postgres:postgres:777/s,
        next: /^Ask the owner: /m,
      },
    ])('shows $cause', async ({ make, fix, shown, next }) => {
      await asRoot('db-1', `${make}; ${restart}`);
      const [screen, list] = [
        await examineDatabase(),
        await operate('runbook-changes list db-1 --unit postgresql@15-main'),
      ];
      await asRoot('db-1', `${fix}; ${restart}`);
      expect(screen).toMatch(shown);
      expect(list).toMatch(next);
    });

    test('shows what has filled the volume', async () => {
      await asRoot(
        'db-1',
        `systemctl stop postgresql@15-main; cat /dev/zero > /var/lib/postgresql/dump.sql; ${restart}`,
      );
      const list = await operate('runbook-changes list db-1 --unit postgresql@15-main');
      expect(await examineDatabase()).toMatch(/^disk-full {2}db-1.*dump\.sql/ms);
      expect(list).toContain('hint: `runbook-doctor db-1 --unit postgresql@15-main`');
    });
  });
});
