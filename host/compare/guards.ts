// Which edits of the service's own settings only their author may take back.
import { subtract } from '../model/change.ts';
import { isSecretPath, maskLine } from '../model/mask.ts';
import { listFacts, readProperty } from '../model/snapshot.ts';
import { type Context, isBelow, listCodeLines } from './context.ts';
import { type Edit, keyOf } from './statements.ts';

export const reasons = {
  access: 'it guards access',
  secret: 'secrets, certificates and revocations are never taken back',
  data: 'it decides which data the service has',
  foreign: 'it belongs to somebody else',
} as const;

const accessName =
  /auth|tls|ssl|cert|secret|pass|token|credential|cipher|encrypt|trust|verify|secure|audit|revo[kc]|(?<![a-z])(?:keys?|ca|crl|acl|cors|allow\w*|deny|protected|users?|admin\w*)(?![a-z])/i;
const dataName =
  /(?:data|wal|state|storage|db|root)[\w.-]*(?:dir|root|path|file)|(?<![a-z])(?:dir|pgdata|config)(?![a-z])|^Service\.Bind\w*Paths/i;
const lossName = /force|new.cluster|cluster.state|bootstrap|retention|fsync/i;

export const findPaths = (text: string): readonly string[] =>
  text.match(/(?<![\w:/])\/[\w.@+/-]*[\w.@+-]/g) ?? [];

/** An option with its value. */
const splitOptions = (command: string): readonly string[] => command.split(/ (?=-)/).slice(1);

/** What the edits set, as `NAME=VALUE`: a command line and an environment file set many things at once. */
function expandEdits(
  { before, now }: Context,
  edits: readonly Edit[],
  side: Edit['edit'],
): readonly string[] {
  if (
    side === 'removed' &&
    edits.every(({ name, edit }) => name === 'ExecStart' && edit === 'added')
  )
    return splitOptions(/argv\[\]=(.*?) ; /.exec(readProperty(before, 'ExecStart'))?.[1] ?? '');
  return edits
    .filter(({ edit }) => edit === side)
    .flatMap((one) => {
      if (one.name === 'ExecStart') return splitOptions(one.value);
      if (one.name === 'Environment') return one.value.split(' ');
      if (one.name !== 'EnvironmentFile')
        return one.name === '' ? one.value : `${keyOf(one)}=${one.value}`;
      const file = now.files.get(one.value.replace(/^-/, ''));
      return file && file.text === undefined ? 'secret=unknown' : listCodeLines(file?.text);
    });
}

export function findGuard(context: Context, edits: readonly Edit[]): string | undefined {
  const [old, present] = [
    expandEdits(context, edits, 'removed'),
    expandEdits(context, edits, 'added'),
  ];
  const [removed, added] = [subtract(old, present), subtract(present, old)];
  const lines = [...removed, ...added];
  const names = lines.flatMap((line) => line.match(/^[\w.-]+|--[\w-]+|[\w.-]+(?="? ?[=:])/g) ?? []);
  const losesTls = added.join().split('https:').length > removed.join().split('https:').length;
  if (names.some((name) => accessName.test(name)) || losesTls) return reasons.access;
  const paths = lines.flatMap(findPaths);
  if (paths.some(isSecretPath) || removed.some((line) => maskLine(line) !== line))
    return reasons.secret;
  if (names.some((name) => lossName.test(name) || context.dataSettings?.test(name)))
    return reasons.data;
  const namesData =
    edits.some(({ section }) => !/^(?:Service|Unit)$/.test(section)) &&
    paths.some((path) => context.data.some((folder) => isBelow(path, folder)));
  if (!namesData && !names.some((name) => dataName.test(name))) return undefined;
  return isMistypedPath(context, removed.flatMap(findPaths), added.flatMap(findPaths))
    ? undefined
    : reasons.data;
}

/** The old place is still there, and the service cannot have written to the new one. */
function isMistypedPath(
  { now, surveys }: Context,
  from: readonly string[],
  to: readonly string[],
): boolean {
  const records = surveys.find((one) => one.now === now)?.records ?? [];
  const isUnused = (path: string) =>
    listFacts(now, 'uses').includes(path) &&
    ![now, ...records].some(({ files }) => files.has(path));
  return to.length > 0 && to.every(isUnused) && from.every((path) => now.files.has(path));
}
