// Changes in what runs. A unit that somebody stopped is a change; one that failed is an effect.
import {
  type Change,
  formatDiff,
  mentions,
  planSwap,
  quoteWords,
  subtract,
  ties,
} from '../model/change.ts';
import { isHealthy, listFacts, readProperty, type Snapshot } from '../model/snapshot.ts';
import { type Context, diffFacts, listCodeLines, pairFacts, splitWords } from './context.ts';
import { findFamily, parseLimit } from './directives.ts';
import { isOwnSettings, judgeForeignLines } from './files.ts';
import { reasons } from './guards.ts';

export function compareOwnUnit({ unit, before, now, error }: Context): readonly Change[] {
  const name = `${unit}.service`;
  const common = { object: `unit:${name}`, diff: [], why: 'the service itself' };
  const order = (run: string, undo: string) => ({
    run: `systemctl ${run} ${quoteWords(name)}`,
    undo: `systemctl ${undo} ${quoteWords(name)}`,
  });
  if (readProperty(now, 'LoadState') === 'masked')
    return [
      {
        ...common,
        what: 'masked',
        tie: ties.blocking,
        remedy: {
          reason: 'a mask says that it must not run',
          command: `sudo systemctl unmask ${name}`,
        },
      },
    ];
  const isFrozen = readProperty(now, 'FreezerState') === 'frozen';
  if (!isHealthy(now) && (isFrozen || readProperty(now, 'State').startsWith('T'))) {
    const step = isFrozen
      ? order('thaw', 'freeze')
      : order('kill --signal=CONT', 'kill --signal=STOP');
    return [
      {
        ...common,
        what: 'paused',
        tie: ties.blocking,
        remedy: { steps: [step], needsRestart: false },
      },
    ];
  }
  const links = [...before.files]
    .filter(([path]) => path.endsWith(`.wants/${name}`) && !now.files.has(path))
    .map(([path, { content }]) => planSwap('set_link', path, '', content));
  const isStopped =
    readProperty(now, 'ActiveState') === 'inactive' &&
    readProperty(now, 'LoadState') === 'loaded' &&
    !/dependency failed|condition|assertion/i.test(error);
  if (!isStopped && links.length === 0) return [];
  // The start itself is left to the caller, like every restart.
  return [
    {
      ...common,
      what: [isStopped && 'stopped', links.length > 0 && 'disabled'].filter(Boolean).join(' and '),
      keys: ['state'],
      tie: isStopped ? ties.likely : ties.remote,
      remedy: {
        steps: [...links, ...(isStopped ? [{ ...order('start', 'stop'), run: 'true' }] : [])],
        needsRestart: false,
      },
    },
  ];
}

function judgeNewUnit(
  context: Context,
  name: string,
  files: readonly string[],
): Pick<Change, 'tie' | 'why'> {
  const verdict = judgeForeignLines(
    context,
    files.flatMap((path) => listCodeLines(context.now.files.get(path)?.text)),
  );
  if (verdict.tie < ties.applied && listFacts(context.now, 'busy').includes(name))
    return { tie: ties.applied, why: 'uses much CPU or memory' };
  return { ...verdict, tie: verdict.tie + 10 };
}

export function compareOtherUnits(context: Context): readonly Change[] {
  const { before, now, unit } = context;
  const listUnits = (snapshot: Snapshot, states: RegExp) =>
    listFacts(snapshot, 'unit')
      .filter((line) => states.test(line))
      .map((line) => line.replace(/ .*/, ''))
      .filter((name) => name !== `${unit}.service`);
  const active = / (?:running|waiting)$/;
  const started = subtract(listUnits(now, active), listUnits(before, /./)).map((name): Change => {
    const names = [name, name.replace(/timer$/, 'service')];
    const savedIn = [...now.files.keys()].filter((path) =>
      names.some((one) => path.endsWith(`/${one}`)),
    );
    return {
      ...{ object: `unit:${name}`, what: 'started', diff: [], savedIn },
      ...judgeNewUnit(context, name, savedIn),
      remedy: { reason: reasons.foreign, command: `sudo ${quoteWords('systemctl', 'stop', name)}` },
    };
  });
  const needed = `${readProperty(now, 'Requires')} ${readProperty(now, 'BindsTo')}`;
  const stopped = subtract(listUnits(before, active), listUnits(now, /./)).map(
    (name): Change => ({
      ...{ object: `unit:${name}`, what: 'stopped', diff: [], clues: [name] },
      ...(mentions(needed, name) || /chrony|ntp|timesync|resolved|dnsmasq|unbound/.test(name)
        ? { tie: ties.applied, why: 'the service depends on it' }
        : { tie: ties.remote }),
      remedy: {
        reason: reasons.foreign,
        command: `sudo ${quoteWords('systemctl', 'start', name)}`,
      },
    }),
  );
  return [...started, ...stopped];
}

export function compareListeners(context: Context): readonly Change[] {
  const own = listFacts(context.before, 'port');
  return diffFacts(context, 'listener').added.flatMap((line) => {
    const [protocol = '', address = '', program] = splitWords(line);
    const port = address.replace(/.*:/, '');
    const isTaken = own.some((one) => one.startsWith(protocol) && one.includes(`:${port} `));
    // A start that is under way, and the passing sockets of clients.
    if (
      program === undefined ||
      (own.includes(line) && !/in use|EADDRINUSE/i.test(context.error)) ||
      (!isTaken && protocol === 'udp')
    )
      return [];
    return {
      ...{ object: `port:${port}`, what: `opened by ${program}`, diff: [`+ ${line}`] },
      ...(isTaken
        ? { tie: ties.blocking, why: "the service's port", clues: [port] }
        : { tie: ties.none }),
      remedy: { reason: reasons.foreign, command: `sudo ss -lntup sport = :${port}` },
    };
  });
}

/** Limits that were set on the running process. Those of a new process follow from its unit. */
export function compareLimits(context: Context): readonly Change[] {
  const { before, now, unit } = context;
  if (readProperty(before, 'InvocationID') !== readProperty(now, 'InvocationID')) return [];
  const pid = readProperty(now, 'MainPID');
  const describe = (
    what: string,
    from: string,
    to: string,
    set: (value: string) => string,
  ): Change => ({
    ...{ object: `unit:${unit}.service`, what: `limit ${what}`, diff: formatDiff([from], [to]) },
    tie: parseLimit(to) < parseLimit(from) && what !== 'CORE' ? ties.likely : ties.remote,
    why: 'applied to the running process',
    clues: [findFamily(`Limit${what}`).error ?? ''],
    remedy: {
      steps: [
        {
          run: set(from),
          undo: `${quoteWords('test', pid)} != "$(systemctl show "$UNIT.service" -p MainPID --value)" || ${set(to)}`,
        },
      ],
      needsRestart: false,
    },
  });
  const isFromUnit = [...now.files].some(
    ([path, { content, text = '' }]) =>
      /^(?:Memory|CPUQuota|TasksMax)/m.test(text) &&
      content !== before.files.get(path)?.content &&
      isOwnSettings(context, path),
  );
  return [
    ...pairFacts(context, 'limit', ' ').map(([name, from, to]) =>
      describe(name, from, to, (value) =>
        quoteWords('prlimit', '--pid', pid, `--${name.toLowerCase()}=${value.replace(' ', ':')}`),
      ),
    ),
    ...(isFromUnit ? [] : pairFacts(context, 'cgroup', ':')).map(([path, from, to]) =>
      describe(
        path.replace(/.*\//, ''),
        from,
        to,
        (value) => `${quoteWords('echo', value)} >${quoteWords(path)}`,
      ),
    ),
  ];
}
