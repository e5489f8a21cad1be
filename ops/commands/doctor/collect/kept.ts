// What a look takes over from the one before: the costly checks that a host has passed. The state of its service and its
// secrets are cheap to read, and always read again. The functions are pure.

import { linesOf, type Section, type Sections } from '../../../../host/index.ts';
import type { LookOrder } from '../next-look.ts';

/** The commands for a host's second login, and the output of its logins so far. */
export type HostAnswers = {
  readonly commands: Readonly<Record<string, string>>;
  readonly sections: Sections;
};

export type EarlierAnswers = HostAnswers & { readonly node: string };

/** If one of these has changed, the node was restarted or someone is working on it. */
const signsOfChange = ['unit', 'config', 'variables'];

/** The sections of `before` that still answer a command of `now`. */
export function selectKept(
  before: EarlierAnswers | undefined,
  now: HostAnswers,
  { reason, suspects }: LookOrder,
): Sections {
  if (before === undefined || suspects.includes(before.node)) return new Map();
  const isChanged = (name: string): boolean =>
    linesOf(before.sections, name).join('\n') !== linesOf(now.sections, name).join('\n');
  if (signsOfChange.some(isChanged)) return new Map();
  // Which end of a broken link is at fault follows from all the others, so they are tried together.
  const keepsLinks = reason === 'cut-off' && suspects.length === 0;
  const isKept = (name: string, { lines }: Section): boolean => {
    // A version and a checksum from two looks might be those of two releases.
    if (name === 'program' || name === 'release')
      return ['program', 'release'].every((one) => before.sections.get(one)?.code === 0);
    if (name === 'udp') return keepsLinks && lines.every((line) => line.includes('answered in'));
    return name === 'check' || name === 'access' || (keepsLinks && name.startsWith('tcp:'));
  };
  return new Map(
    [...before.sections].filter(
      ([name, section]) =>
        section.code === 0 && before.commands[name] === now.commands[name] && isKept(name, section),
    ),
  );
}
