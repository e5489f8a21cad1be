// All attributes of steps, with their parsers and descriptions for error messages.

import { expectedObject, isNarrow } from '../../model/audit.ts';
import type { Condition } from '../../model/expectation.ts';
import type { Step } from '../../model/runbook.ts';
import { readCondition } from './condition.ts';
import { parseWait } from './duration.ts';
import type { InfoWord } from './info-string.ts';
import { expectedLoop, readLoop } from './loop.ts';

export interface Attribute {
  readonly accepts: (value: string) => boolean;
  /** Completes *expected …*. */
  readonly expected: string;
  /** The valid values, if there are only a few. */
  readonly choices?: readonly string[];
}

const wait = (example: string): Attribute => ({
  accepts: (value) => parseWait(value) !== undefined,
  expected: `a time such as \`${example}\`, at most \`24h\``,
});

const slugForm = /^[a-z0-9]+(?:-[a-z0-9]+)*$/;
const slug = (example: string): Attribute => ({
  accepts: (value) => slugForm.test(value),
  expected: `lower-case letters, digits and hyphens, such as \`${example}\``,
});

const risks = ['read-only', 'mutating', 'destructive', 'unknown'];

/** Attributes with a value. */
export const attributes = {
  name: slug('list-nodes'),
  risk: {
    accepts: (value) => risks.includes(value),
    expected: '`read-only`, `mutating`, `destructive` or `unknown`',
    choices: risks,
  },
  client: slug('replica'),
  transaction: { accepts: (value) => value === 'none', expected: '`none`', choices: ['none'] },
  timeout: wait('90s'),
  within: wait('30s'),
  every: wait('500ms'),
  stays: wait('10s'),
  exit: {
    accepts: (value) =>
      value === 'failure' ||
      value.split(',').every((code) => /^\d{1,3}$/.test(code) && Number(code) <= 255),
    expected: 'a number from `0` to `255`, a list such as `0,1`, or `failure`',
    choices: ['failure'],
  },
  unchecked: {
    accepts: (value) => /^[1-9]\d{0,2}$/.test(value) && Number(value) <= 255,
    expected: 'an exit code from `1` to `255`',
  },
  duration: {
    accepts: (value) => readDurationLimit(value) !== undefined,
    expected: 'a limit such as `duration="at most 2s"` or `duration="between 1s and 3s"`',
  },
  skip: {
    accepts: (value) => value.trim() !== '',
    expected: 'a reason, such as `skip="needs a second data center"`',
  },
  each: { accepts: (value) => readLoop(value) !== undefined, expected: expectedLoop },
  by: { accepts: (value) => value === 'hand', expected: '`hand`', choices: ['hand'] },
  changes: {
    accepts: (value) => value.trim().split(/\s+/).every(isNarrow),
    expected: expectedObject,
  },
  undo: {
    accepts: (value) => readNoUndo(value) !== undefined,
    expected: '`undo="unneeded: the reason"` or `undo="impossible: the reason"`',
  },
  reuse: {
    accepts: (value) => value.trim() !== '',
    expected: 'the start of a command whose output also answers this step',
  },
} as const satisfies Readonly<Record<string, Attribute>>;

export type AttributeName = keyof typeof attributes;
export const attributeNames = Object.keys(attributes) as readonly AttributeName[];

/** Attributes without a value. */
export type FlagName = 'background' | 'later' | 'run' | 'second-person';

export type AttributeWords = ReadonlyMap<AttributeName | FlagName, InfoWord>;

/** `shell` runs because of its language; `code` is for a client, and runs only if it is marked as a step. */
export type BlockKind = 'shell' | 'code' | 'console';

/** Undefined if the text is not a valid duration limit. */
export function readDurationLimit(text: string): Condition | undefined {
  const read = readCondition(text.trim(), 'duration');
  return 'condition' in read && read.condition.kind !== 'other-than' ? read.condition : undefined;
}

export function readNoUndo(text: string): Step['noUndo'] {
  const [, kind, reason = ''] = /^(\w+):\s*(\S.*)$/.exec(text) ?? [];
  return kind === 'unneeded' || kind === 'impossible' ? { kind, reason } : undefined;
}
