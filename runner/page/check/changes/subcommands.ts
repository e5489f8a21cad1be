// Finds a subcommand whose name says that it destroys something, in a call of any program. No list of tools is complete,
// so this doubts the mark `risk=read-only`. It does not class a step, because only the word is known.
import { readers } from '../../bash/harmless.ts';
import { type Call, innerOf } from '../shell/inner-commands.ts';
import { optionsOf } from '../shell/known-options.ts';
import { isRehearsal } from './change.ts';
import { isExempt, mayBeValue } from './verbs.ts';

/** Matches `delete`, and also `delete-user` and `purge_queue`. The group is the verb. */
const destroying =
  /^(delete|destroy|drop|erase|prune|purge|remove|rm|terminate|truncate|uninstall|wipe)(?:[-_][a-z]+)*$/;

/** Matches a subcommand that only looks. What follows it is a name, as in `kubectl auth can-i delete`. */
const looking =
  /^(?:(?:describe|get|list|show)(?:[-_][\w-]+)?|can-i|cat|diff|explain|grep|help|history|inspect|is-\w+|logs?|ls|plan|read|search|status|top|wait|who-can)$/;

/** These have no subcommands. Their operands are texts, patterns, files or hosts. */
const withoutSubcommands: ReadonlySet<string> = new Set([
  ...readers,
  ...['[[', 'alias', 'apropos', 'awk', 'command', 'curl', 'declare', 'dig', 'egrep', 'export'],
  ...['fgrep', 'file', 'find', 'getent', 'hash', 'help', 'host', 'journalctl', 'less', 'local'],
  ...['logger', 'lsof', 'man', 'mkdir', 'mktemp', 'pgrep', 'pidof', 'ping', 'read', 'rg', 'sed'],
  ...['set', 'sort', 'tee', 'touch', 'type', 'uniq', 'unset', 'whereis', 'yq', 'zcat', 'zgrep'],
  ...['ausearch', 'stern'],
]);

/** Returns the program and the verb, such as `velero delete`. */
export function findDestroyingSubcommand(call: Call): string | undefined {
  if (withoutSubcommands.has(call.name) || isRehearsal(call) || isExempt(call)) return undefined;
  // The command behind a wrapper such as `sudo` is a call of its own.
  const isWrapper = (innerOf(call) ?? []).length > 0;
  if (isWrapper || call.args.at(-1)?.text === '-h') return undefined;

  let mayLook = false;
  for (const word of optionsOf(call).operands) {
    const isDoubtful = mayBeValue(word, call);
    if (looking.test(word.text)) {
      if (!isDoubtful) return undefined;
      mayLook = true;
    }
    const verb = destroying.exec(word.text)?.[1];
    // In `audit --json list --verb delete`, the word is the value of an option.
    if (verb !== undefined && !(mayLook && isDoubtful)) return `${call.name} ${verb}`;
  }
  return undefined;
}
