// Limits that were set on the running process. Those of a new process follow from its unit.
import { posix } from 'node:path';
import { type Change, formatDiff, quoteWords, ties } from '../model/change.ts';
import { findFamily, parseLimit } from '../model/directives.ts';
import { readProperty } from '../model/snapshot.ts';
import { type ChangedFact, type Context, pairFacts } from './context.ts';
import { isOwnSettings } from './paths.ts';

function describeLimit(
  { unit, now }: Context,
  [name, from, to]: ChangedFact,
  writeCommand: (value: string) => string,
  readCommand: string,
): Change {
  const isTighter = parseLimit(to) < parseLimit(from);
  // After a restart there is nothing left to undo.
  const hasRestarted = `${quoteWords('test', readProperty(now, 'MainPID'))} != "$(systemctl show "$UNIT.service" -p MainPID --value)"`;
  const look = `if ${hasRestarted}; then cat "$step.seen"; else ${readCommand}; fi`;
  return {
    subject: 'unit',
    object: `unit:${unit}.service`,
    unit: `${unit}.service`,
    what: `limit ${name}`,
    diff: formatDiff([from], [to]),
    tie: isTighter && name !== 'CORE' ? ties.likely : ties.remote,
    why: 'applied to the running process',
    clues: [findFamily(`Limit${name}`).error ?? ''],
    remedy: {
      steps: [{ run: writeCommand(from), undo: `${hasRestarted} || ${writeCommand(to)}`, look }],
      needsRestart: false,
    },
  };
}

function compareProcessLimits(context: Context): readonly Change[] {
  const pid = readProperty(context.now, 'MainPID');
  return pairFacts(context, 'limit', ' ').map((fact) => {
    const option = `--${fact[0].toLowerCase()}`;
    return describeLimit(
      context,
      fact,
      (value) => quoteWords('prlimit', '--pid', pid, `${option}=${value.replace(' ', ':')}`),
      quoteWords('prlimit', '--pid', pid, option, '--output', 'SOFT,HARD'),
    );
  });
}

function compareGroupLimits(context: Context): readonly Change[] {
  // systemd applies these directives at once, and then the edit of the unit is the change.
  const isFromUnit = [...context.now.files].some(
    ([path, { content, text = '' }]) =>
      /^(?:Memory|CPUQuota|TasksMax)/m.test(text) &&
      content !== context.before.files.get(path)?.content &&
      isOwnSettings(context, path),
  );
  if (isFromUnit) return [];
  return pairFacts(context, 'cgroup', ':').map(([path, from, to]) => {
    const writeCommand = (value: string) => `${quoteWords('echo', value)} >${quoteWords(path)}`;
    return describeLimit(
      context,
      [posix.basename(path), from, to],
      writeCommand,
      quoteWords('cat', path),
    );
  });
}

export function compareLimits(context: Context): readonly Change[] {
  const { before, now } = context;
  if (readProperty(before, 'InvocationID') !== readProperty(now, 'InvocationID')) return [];
  return [...compareProcessLimits(context), ...compareGroupLimits(context)];
}
