// What the recognisers of single tools take and return.
import type { RecognisedChange } from '../../../model/runbook.ts';
import type { Call } from '../shell/inner-commands.ts';
import type { PathKind } from '../shell/scope.ts';

/** Undefined if the call is not known to change anything. `folder` is where relative paths lead. */
export type Recogniser = (call: Call, folder: PathKind) => RecognisedChange | undefined;

export function mutating(command: string): RecognisedChange {
  return { risk: 'mutating', command };
}

/** Only for commands that have no other purpose than to destroy something. */
export function destructive(command: string): RecognisedChange {
  return { risk: 'destructive', command };
}

/** The first destructive change, or else the first one. */
export function gravest<Change extends RecognisedChange>(
  changes: readonly (Change | undefined)[],
): Change | undefined {
  return changes.find((change) => change?.risk === 'destructive') ?? changes.find(Boolean);
}

export function textsOf({ args }: Call): readonly string[] {
  return args.map(({ text }) => text);
}

/** Whether the call only says what it would do, or how it is used. */
export function isRehearsal(call: Call): boolean {
  const texts = textsOf(call);
  const dashes = texts.indexOf('--');
  return texts
    .slice(0, dashes < 0 ? undefined : dashes)
    .some((text) => /^(?:--?help|--dry-?run(?:=(?!none$|false$).*)?)$/.test(text));
}
