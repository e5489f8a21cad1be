// Everything that keeps a change from being taken back, or from being shown.
import { describe, expect, test } from 'vitest';
import { reasons } from '../../host/compare/guards.ts';
import { chooseNext, rankChanges } from '../../host/compare/rank.ts';
import { listKeys } from '../../host/compare/trace.ts';
import {
  config,
  dropIn,
  examine,
  examineFile,
  type File,
  failed,
  logLine,
  readStates,
  type State,
} from './hosts.ts';

const readObjection = ({ shown }: ReturnType<typeof examine>) => shown[0]?.objection;

describe("the service's settings", () => {
  test.each([
    ['fsync = false\n', 'fsync = true\n', reasons.data],
    ['bootstrap = true\n', 'bootstrap = false\n', reasons.data],
    ['flags = "--force"\n', 'flags = ""\n', reasons.data],
    ['data_dir = "/srv/a"\n', 'data_dir = "/srv/b"\n', reasons.data],
    ['x = { "tls" : false }\n', 'x = { }\n', reasons.access],
    ['url = "http://a"\n', 'url = "https://a"\n', reasons.access],
    ['url = "https://a"\n', 'url = "http://a"\n', null],
    ['url = "https://a"\n', 'url = "https://b"\n', null],
    ['url = "pg://u:old@a"\n', 'url = "pg://a"\n', reasons.secret],
    ['file = "/etc/db/a.pem"\n', 'file = "/etc/db/b"\n', reasons.secret],
    ['a = 1\n', 'a = 1\n--tls\n', reasons.access],
    ['rate = 1\n', 'rate = 2\n', null],
  ])('from %j to %j, the objection is %j', (before, now, objection) => {
    expect(readObjection(examineFile(config, before, now))).toBe(objection);
  });

  test.each([
    ['ExecStart=/bin/db --tls --pool 1', 'ExecStart=/bin/db --tls --pool 2', null],
    ['ExecStart=/bin/db --pool 1', 'ExecStart=/bin/db --pool 1 --tls', reasons.access],
    ['ExecStart=/opt/auth/a', 'ExecStart=/opt/auth/a --pool 1', null],
    ['Environment=DB_TLS=1 DB_POOL=1', 'Environment=DB_TLS=1 DB_POOL=2', null],
    ['Nice=1', 'Nice=1\nEnvironmentFile=-/etc/db/closed', reasons.access],
    ['Nice=1', 'Nice=1\nEnvironmentFile=/etc/db/guarding', reasons.access],
    ['Nice=1', 'Nice=1\nEnvironmentFile=/etc/db/plain', null],
    ['Nice=1', 'Nice=1\nEnvironmentFile=/etc/db/missing', null],
    ['Nice=1', 'Nice=1\nProtectSystem=strict', reasons.access],
    ['Nice=1', 'Nice=1\nWorkingDirectory=/srv/db', null],
  ])('in a unit, from %j to %j, the objection is %j', (before, now, objection) => {
    const createState = (lines: string) => ({
      facts: ['data\t/srv/db'],
      files: {
        [dropIn]: `[Service]\n${lines}\n`,
        '/etc/db/closed': { content: 'sum' },
        '/etc/db/guarding': 'DB_TLS=1\n',
        '/etc/db/plain': 'DB_POOL=1\n',
      },
    });
    expect(readObjection(examine(createState(before), createState(now)))).toBe(objection);
  });

  test('a new command is compared with the one that was in effect', () => {
    const replaceCommand = (options: string) =>
      examine(
        {
          facts: ['run\tExecStart={ path=/bin/db ; argv[]=/bin/db --tls ; pid=1 }'],
          files: { [dropIn]: '[Service]\n' },
        },
        { files: { [dropIn]: `[Service]\nExecStart=\nExecStart=/bin/db ${options}\n` } },
      );
    expect(readObjection(replaceCommand('--tls --pool 1'))).toBeNull();
    expect(readObjection(replaceCommand('--pool 1'))).toBe(reasons.access);
  });

  test('a confinement is lifted if the error shows that the service fails on it', () => {
    const files = { [dropIn]: '[Service]\nProtectSystem=strict\n' };
    const now = { files, facts: [...failed, logLine('EROFS')] };
    expect(examine({ files: { [dropIn]: '[Service]\n' } }, now).offered).toEqual(['ProtectSystem']);
  });

  test('a value in a data folder decides data, whatever its name is', () => {
    const createState = (path: string) => ({
      facts: ['data\t/srv/db', 'data\t/srv/other'],
      files: { [config]: `place = "${path} /var/tmp"\n` },
    });
    expect(readObjection(examine(createState('/srv/db/a'), createState('/a')))).toBe(reasons.data);
    expect(readObjection(examine(createState('/b'), createState('/a')))).toBeNull();
  });

  test('a data path goes back only if the old place is there, and the new one never was', () => {
    const move = (before: readonly string[], now: readonly string[], isLookedFor = true) => {
      const listFolders = (paths: readonly string[]) =>
        Object.fromEntries(paths.map((path): [string, File] => [path, { type: 'd' }]));
      return examine(
        { files: { ...listFolders(before), [config]: 'data_dir = "/srv/a"\n' } },
        {
          facts: isLookedFor ? ['uses\t/srv/b'] : [],
          files: { ...listFolders(now), [config]: 'data_dir = "/srv/b"\n' },
        },
      ).shown.find(({ object }) => object === config)?.objection;
    };
    expect(move(['/srv/a'], ['/srv/a'])).toBeNull();
    expect(move(['/srv/a'], ['/srv/a'], false)).toBe(reasons.data);
    expect(move(['/srv/a'], ['/srv/a', '/srv/b'])).toBe(reasons.data);
    expect(move(['/srv/a', '/srv/b'], ['/srv/a'])).toBe(reasons.data);
    expect(move(['/srv/a'], [])).toBe(reasons.data);
  });

  test('the caller can name further settings that decide data', () => {
    const states = ['shards = 1\n', 'shards = 2\n'].map((text) => ({ files: { [config]: text } }));
    const subject = { unit: 'db', hosts: [], dataSettings: /shards/ };
    const [entry] = rankChanges(subject, [readStates('db-a', states)]);
    expect(entry?.findings[0].remedy).toEqual({ reason: reasons.data });
  });

  test.each(['/etc/db/pg_hba.conf', '/etc/db/.htpasswd', '/etc/db/users.acl'])(
    'every line of %s guards access',
    (path) => {
      const states = ['host all 1\n', 'host all 2\n'].map((text) => ({
        facts: [`config\t${path}`],
        files: { [path]: text },
      }));
      expect(examine(...states)).toMatchObject({ offered: [], asked: reasons.access });
    },
  );

  test('a misspelt name that the service rejects is corrected, although it is about access', () => {
    const misspell = (facts: readonly string[]) =>
      examine({ files: { [config]: 'tls = 1\n' } }, { files: { [config]: 'tsl = 1\n' }, facts });
    expect(misspell([...failed, logLine(`${config}: unknown tsl`)]).steps).toEqual(['tls = 1\n']);
    expect(misspell(failed).asked).toBe(reasons.access);
  });

  test('a deleted drop-in that guarded access is not restored', () => {
    const before = { files: { [dropIn]: '[Service]\nEnvironment=DB_AUTH=off\n' } };
    expect(examine(before, {}).asked).toBe(reasons.access);
  });

  test('settings whose text has stayed on the host are not overwritten', () => {
    expect(examineFile(config, 'a = 1\n', { content: 'sum' }).asked).toBe('no copy of it is kept');
  });
});

describe('releases', () => {
  const link = '/opt/db/current';
  const pointAt = (content: string, facts: readonly string[] = []): State => ({
    facts: [...facts, `program\t${link}/db`],
    files: { [link]: { type: 'l', content }, '/opt/db/1': { type: 'd' } },
  });

  test('a link goes back from a release that has never run', () => {
    expect(examine(pointAt('1'), pointAt('2', failed)).steps).toEqual([`set_link ${link} 2 1`]);
  });

  test.each([
    ['runs now', [pointAt('1'), pointAt('2')]],
    ['has run', [pointAt('1'), pointAt('2'), pointAt('2', failed)]],
  ])('a link stays at a release that %s', (_, states) => {
    expect(readObjection(examine(...states))).toContain('planned rollback');
  });

  test('a link does not go back to a release that is gone', () => {
    expect(examine(pointAt('0'), pointAt('2', failed)).asked).toBe('what it pointed to is gone');
  });

  test('a link to data stays', () => {
    const states = ['a', 'b'].map(
      (content): State => ({
        facts: ['data\t/srv/db'],
        files: { '/srv/db': { type: 'l', content } },
      }),
    );
    expect(examine(...states).asked).toBe('it may lead to other data or keys');
  });

  test('a script is restored only while the service is sick', () => {
    const createState = (text: string, facts: readonly string[] = []) => ({
      facts: [...facts, 'program\t/opt/db/bin/db'],
      files: { '/opt/db/bin/db': text },
    });
    expect(examine(createState('a\n'), createState('b\n', failed)).steps).toEqual(['a\n']);
    expect(examine(createState('a\n'), createState('b\n')).asked).toContain('installed again');
  });
});

describe('history', () => {
  const good = { files: { [config]: 'rate = 900\n' } };
  const bad = { files: { [config]: 'rate = 1\n' } };
  const noteEvent = (verb: string, at = 1_000.5) => {
    const [change] = examine(good, bad).changes;
    const about = [change?.id, config, 'restart needed', ...(change ? listKeys(change) : [])];
    return ['history', at, verb, 'alice', ...about].join('\t');
  };

  test('a change that a tool has put back is not offered again, unless the revert was undone', () => {
    expect(examine(good, { ...bad, facts: [noteEvent('reverted')] })).toMatchObject({
      offered: [],
      asked: 'it was taken back before, and something has made it again',
    });
    const facts = [noteEvent('reverted'), noteEvent('undone')];
    expect(examine(good, { ...bad, facts }).offered).toEqual(['rate']);
  });

  test('a revert is not listed as a change', () => {
    const facts = [noteEvent('reverted', 1_001.5)];
    expect(examine(good, bad, { ...good, facts }).shown).toEqual([]);
  });

  test('nothing goes back across planned work that left no record', () => {
    const facts = ['superseded\t1000-start'];
    expect(examine(good, { ...bad, facts }).asked).toBe('planned work came after it, or made it');
  });

  test("the caller's veto leaves a change to its owner", () => {
    const survey = readStates('db-a', [good, bad]);
    const entries = rankChanges({ unit: 'db', hosts: [] }, [survey], () => 'in maintenance');
    expect(chooseNext(entries).askAbout?.findings[0].remedy).toEqual({ reason: 'in maintenance' });
  });

  test('a host without a record gets no offer', () => {
    expect(examine(bad).shown).toMatchObject([
      { what: 'modified lately', objection: 'the host has no record of a healthy state' },
    ]);
  });
});

describe('the kernel', () => {
  test('a hardening stays', () => {
    const states = [0, 1].map((value) => ({ facts: [`sysctl\tkernel/kptr_restrict:${value}`] }));
    expect(readObjection(examine(...states))).toBe(reasons.access);
  });

  test.each([
    ['is new', undefined, 'ip route add blackhole 10.0.0.2\n'],
    ['chains commands', 'true\n', 'true\nip route add blackhole 10.0.0.2 || exit\n'],
    ['has blocks', 'if a; then\nfi\n', 'if a; then\nip route add blackhole 10.0.0.2\nfi\n'],
  ])('a route stays if the script that saves it %s', (_, before, now) => {
    const facts = ['route\t-4 blackhole 10.0.0.2'];
    const old = before === undefined ? {} : { files: { '/etc/site.sh': before } };
    expect(examine(old, { facts, files: { '/etc/site.sh': now } }).asked).toBe(
      "somebody else's /etc/site.sh sets it",
    );
  });
});

describe('what is shown', () => {
  test("no line of another program's private file, even if only one version is private", () => {
    const edit = (before: string, now: string) =>
      examineFile(
        '/etc/cron.d/mail',
        { text: 'a = 1\n', access: `root:root:${before}` },
        { text: 'a = 2\n', access: `root:root:${now}` },
      ).shown.find(({ what }) => what === 'changed')?.diff;
    expect(edit('644', '644')).toEqual(['- a = 1', '+ a = 2']);
    expect([edit('600', '600'), edit('640', '644'), edit('644', '640')]).toEqual([[], [], []]);
  });

  test('no bare words of a private table among the own settings', () => {
    const states = ['', 'bob hunter\n'].map((text) => ({
      facts: ['config\t/etc/db/logins'],
      files: { '/etc/db/logins': { text, access: 'db:db:600' } },
    }));
    const { shown } = examine(...states);
    expect(shown).toHaveLength(1);
    expect(JSON.stringify(shown)).not.toContain('hunter');
  });

  test('no credentials among the options of a mount', () => {
    const { shown } = examine({}, { facts: ['mount\t/srv cifs rw,noexec,password=hunter'] });
    expect(shown[0]?.diff).toEqual(['+ /srv cifs rw,noexec']);
  });

  test.each([
    ['/etc/db/cluster-secret', '644', 'a = ', true],
    ['/etc/db/secret.conf', '640', 'a = ', true],
    ['/etc/db/revoked.conf', '644', 'a = ', true],
    ['/etc/secret-agent.conf', '644', 'a = ', false],
    ['/etc/systemd/system/token.service', '644', 'a = ', false],
    ['/usr/local/bin/rotate-keys', '755', '#!/bin/sh\na = ', false],
    ['/etc/db/keys.sh', '644', 'a = ', false],
  ])('%s with mode %s and the text %j is a secret: %s', (path, mode, start, isSecret) => {
    const files = [1, 2].map((value) => ({ text: `${start}${value}\n`, access: `a:a:${mode}` }));
    const [change] = examineFile(path, ...files).changes;
    expect(change?.subject === 'secret').toBe(isSecret);
    expect(change?.diff).toEqual(isSecret ? [] : ['- a = 1', '+ a = 2']);
  });
});
