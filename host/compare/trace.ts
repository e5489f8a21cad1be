// Follows one host back through its records, and weighs each change by what that host knows.
import { type Change, mentions, ties } from '../model/change.ts';
import { createAuthorSearch, listPastReverts } from '../model/logs.ts';
import {
  isHealthy,
  listFacts,
  readProperty,
  type Snapshot,
  type Survey,
  sumText,
} from '../model/snapshot.ts';
import { type Context, createContext, type Subject } from './context.ts';
import { compareStates, guessChanges } from './states.ts';

export type Finding = Change & {
  readonly id: string;
  readonly host: string;
  readonly isSick: boolean;
  readonly score: number;
  readonly evidence: readonly string[];
  /** The last record without it. */
  readonly since: number | undefined;
  readonly at: number | undefined;
  readonly who: string | undefined;
  readonly owner: string | undefined;
  /** It was taken back lately, and is there again. */
  readonly isPutBack: boolean;
};

type Weight = readonly [applies: boolean, points: number, evidence: string];

const day = 86_400;
const namedInError = "the service's error points at it";

export function listKeys({ object, what, keys = [what] }: Change): readonly string[] {
  return keys.map((key) => sumText(`${object} ${key}`).slice(0, 12));
}

/** From masked text only, so that it is no help in guessing a secret. */
function deriveId({ object, what, diff, identity = diff }: Change, now: Snapshot): string {
  const [name = 'localhost'] = listFacts(now, 'hostname');
  const general = identity.map((line) =>
    line
      .replaceAll(name, '')
      .replace(what.endsWith('others') || what === 'address' ? '' : /\d+(?:\.\d+){3}/g, ''),
  );
  const word =
    /[a-z][a-z\d]{0,15}/.exec(object.replace(/\/$/, '').replace(/.*\//, '').toLowerCase())?.[0] ??
    'file';
  return `${word}-${sumText([object, what, ...new Set(general)].join('\n')).slice(0, 6)}`;
}

/** `later`: the records that already have the change. */
function weighChange(
  { error, before, now }: Context,
  change: Change,
  later: readonly Snapshot[],
  isReturn: boolean,
): readonly Weight[] {
  const { object, clues = [], isReadAtStart = false } = change;
  const isNamed = clues.some((clue) =>
    typeof clue === 'string' ? mentions(error, clue) : clue.test(error),
  );
  const predatesStart = (one: Snapshot) =>
    (one.files.get(object)?.changedAt ?? 0) <= Number(readProperty(one, 'Started'));
  const passed = later.filter((one) => !isReadAtStart || predatesStart(one));
  const isUp =
    readProperty(now, 'SubState') === 'running' &&
    (isHealthy(now) || now.at - Number(readProperty(now, 'Started')) > 3);
  const isSameRun = readProperty(before, 'InvocationID') === readProperty(now, 'InvocationID');
  const isPending = isReadAtStart && isUp && isSameRun;
  return [
    [isNamed, 35, namedInError],
    [
      !isNamed && isReadAtStart && mentions(error, object),
      10,
      "the service's error names the file",
    ],
    [
      !isNamed && isPending,
      -Math.max(0, change.tie - ties.remote - 5),
      'not in effect before the next start',
    ],
    [
      passed.length > 0,
      -Math.min(passed.length + 2, 6) - (isUp || isNamed ? 0 : 15),
      'the service has started well with it',
    ],
    [passed.some(({ at }) => at < now.at - 3 * day), -15, 'it is days old'],
    [
      isReturn && !isNamed && (isUp || passed.length > 0),
      -change.tie / 2 - 5,
      'a return to an earlier healthy state',
    ],
  ];
}

function findOwner(texts: readonly (string | undefined)[]): string | undefined {
  return /(?:\b(?:owner|maintainer|contact): *|managed by |^MAILTO=)([a-z][a-z@._-]{0,60}[a-z])(?!\w)/im.exec(
    texts.join('\n'),
  )?.[1];
}

export function traceHost(
  subject: Subject,
  survey: Survey,
  surveys: readonly Survey[],
): readonly Finding[] {
  const { host, now, records } = survey;
  const searchAuthor = createAuthorSearch(now);
  const reverts = listPastReverts(now).filter(({ isUndone }) => !isUndone);
  const describe = (context: Context, change: Change, age: number, isReturn: boolean): Finding => {
    const id = deriveId(change, now);
    const isPutBack = reverts.some((one) => one.id === id && one.at > now.at - day);
    const weights = weighChange(
      context,
      change,
      records.slice(0, age),
      isReturn && !isPutBack,
    ).filter(([applies]) => applies);
    const paths = [change.object.replace(/\/$/, ''), ...(change.savedIn ?? [])];
    const [at] = paths.flatMap(
      (path) => (records[age - 1] ?? now).files.get(path)?.changedAt ?? [],
    );
    const since = records[age]?.at;
    const author = searchAuthor(change, since ?? 0, at);
    return {
      ...change,
      ...{
        id,
        host,
        since,
        isPutBack,
        isSick: !isHealthy(now),
        at: at ?? author?.at,
        who: author?.who,
      },
      score: weights.reduce((sum, [, points]) => sum + points, change.tie),
      evidence: [change.why ?? [], weights.map(([, , text]) => text)].flat(),
      owner: findOwner(paths.map((path) => now.files.get(path)?.text)),
    };
  };
  if (records.length === 0) {
    const { context, changes } = guessChanges(subject, survey, surveys);
    return changes.map((change) => describe(context, change, 0, false));
  }
  const reach = countReachable(survey);
  const rounds = records.slice(0, reach + 1).map((record) => {
    const context = createContext(subject, record, now, surveys);
    const changes = compareStates(context);
    return { context, changes, keys: new Set(changes.flatMap(listKeys)) };
  });
  return rounds.flatMap(({ context, changes }, age) =>
    changes.flatMap((change) => {
      const keys = listKeys(change);
      if (keys.every((key) => rounds.slice(0, age).some((newer) => newer.keys.has(key)))) return [];
      const isReturn =
        !change.object.startsWith('unit:') &&
        rounds.slice(age + 1, reach).some((older) => !keys.some((key) => older.keys.has(key)));
      const finding = describe(context, change, age, isReturn);
      const isOurs = reverts.some(
        (one) => one.at > context.before.at && keys.some((key) => one.keys.includes(key)),
      );
      if (isReturn && isOurs && !finding.isPutBack) return [];
      if (age < reach) return finding;
      const remedy = { reason: 'planned work came after it, or made it' };
      return age === 0 || finding.evidence.includes(namedInError) ? { ...finding, remedy } : [];
    }),
  );
}

/** How many of the records are not from before planned work. */
function countReachable({ now, records }: Survey): number {
  const [superseded = ''] = listFacts(now, 'superseded');
  const newer = records.filter(({ name }) => name > superseded);
  return newer.findIndex(({ name }) => name.endsWith('-planned')) + 1 || newer.length;
}
