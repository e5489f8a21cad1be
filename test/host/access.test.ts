// The service runs as db, which is in the group adm too.
import { expect, test } from 'vitest';
import { reasons } from '../../host/compare/guards.ts';
import { ties } from '../../host/model/change.ts';
import { config, dropIn, examine, failed, logLine, type State } from './hosts.ts';

const data = '/var/lib/db';
const account = 'account\tuid=998(db) gid=998(db) groups=998(db),4(adm)';

/** Paths without a dot or a dash are folders. */
function createState(accesses: Record<string, string>, ...facts: readonly string[]): State {
  const files = Object.entries(accesses).map(([path, access]) => [
    path,
    /[.-]/.test(path) ? { access } : { access, type: 'd' },
  ]);
  return { facts: [...facts, account, `data\t${data}`], files: Object.fromEntries(files) };
}

const change = (path: string, before: string, now: string, ...facts: readonly string[]) =>
  examine(createState({ [path]: before }), createState({ [path]: now }, ...facts));

test.each([
  [config, 'root:db:640', 'root:root:640', true],
  [config, 'root:db:640', 'root:adm:640', false],
  [config, 'db:db:644', 'root:root:644', false],
  ['/etc/db', 'root:root:755', 'root:root:754', true],
  ['/etc/db', 'root:root:755', 'root:root:711', false],
  ['/etc/resolv.conf', 'root:root:644', 'root:root:600', true],
  ['/etc/other.conf', 'root:root:644', 'root:root:600', false],
  [dropIn, 'root:root:644', 'root:root:600', false],
  [`${data}/a.log`, 'db:db:600', 'db:db:400', true],
  [data, 'db:db:700', 'db:db:777', false],
])('%s, from %s to %s, is set back: %s', (path, before, now, isSetBack) => {
  const steps = isSetBack ? [`set_access ${path} ${now} ${before}`] : [];
  expect(change(path, before, now)).toMatchObject({ steps, changes: [{ subject: 'access' }] });
});

test('a folder comes back with its files, also with those that are newer than the record', () => {
  const now = createState({ [data]: 'root:root:700', [`${data}/new.log`]: 'root:root:600' });
  expect(examine(createState({ [data]: 'db:db:700' }), now).steps).toEqual([
    `set_access ${data} root:root:700 db:db:700`,
    `set_access ${data}/new.log root:root:600 db:db:600`,
  ]);
});

test('a secret is not opened again', () => {
  const path = `${data}/cluster-secret`;
  expect(change(path, 'db:db:600', 'root:db:600').asked).toBe(reasons.access);
});

test('settings with a password are not made public again', () => {
  const close = (text: string) =>
    examine(
      ...['root:root:644', 'root:root:600'].map((access) => ({
        facts: [account],
        files: { [config]: { text, access } },
      })),
    );
  expect(close('password = "a"\n')).toMatchObject({ offered: [], asked: reasons.access });
  expect(close('rate = 1\n').offered).toEqual(['owner or mode']);
});

test('no owner is set back after the account has got another number', () => {
  const now = {
    facts: ['account\tuid=5(db) gid=5(db)', `data\t${data}`],
    files: { [data]: { type: 'd', access: '998:998:700' } },
  } as const;
  const { shown } = examine(createState({ [data]: 'db:db:700' }), now);
  expect(shown.find(({ object }) => object === `${data}/`)?.objection).toBe(reasons.access);
});

test.each([
  [`FATAL: data directory "${data}" is not acceptable`, true],
  [`cannot use ${data}.`, true],
  ['FATAL: data directory has invalid permissions', true],
  [`cannot parse ${data}/state`, false],
  [`cannot open ${data}.old`, false],
  ['permission denied', false],
])('the error %j points at a data folder with mode 777: %s', (error, isNamedInError) => {
  expect(change(data, 'db:db:700', 'db:db:777', ...failed, logLine(error))).toMatchObject({
    changes: [{ isNamedInError }],
    asked: isNamedInError ? reasons.access : undefined,
  });
});

test('an immutable data file is left to whoever made it so', () => {
  const now = createState({}, `attribute\ti ${data}/a.log`);
  const remedy = { reason: reasons.access, command: `sudo chattr -i ${data}/a.log` };
  expect(examine(createState({}), now).changes).toMatchObject([{ tie: ties.likely, remedy }]);
});
