// The lines of the unit, its drop-ins and its environment files that can explain a failure, and the limits that the
// service has run into. Of any other line only the name leaves the host, because it may hold a secret.

import { linesOf, type Sections } from '../../../../host/index.ts';
import type { Directive, Limit } from '../facts.ts';
import { nodeVariables } from './settings.ts';

const harmless =
  'Limit[A-Z]+|Memory[A-Za-z]+|TasksMax|CPUQuota|Type|WatchdogSec|RuntimeMaxSec|WorkingDirectory|Standard(Output|Error)';
const knownVariable = `"?((NODE_OPTIONS|${nodeVariables.join('|')})=|--)[^ ]* *`;

/** They need the variables of the first prelude. Files are read in the order in which they override each other. */
export const directiveCommands = {
  directives: `set --
for word in $UNIT; do
  case $word in *=*) property=\${word%%=*} ;; esac
  case $property in FragmentPath | DropInPaths) [ ! -r "\${word#*=}" ] || set -- "$@" "\${word#*=}" ;; esac
done
for word in $FILES; do [ ! -r "$word" ] || set -- "$@" "$word"; done
awk '{ sub(/\\r$/, "") } /^ *[A-Za-z_]+ *=/ {
  name = $0; sub(/ *=.*/, "", name); sub(/^ */, "", name)
  if (/--max.old.space.size=/) name = "max-old-space-size"
  shown = name ~ /^(${harmless}|ExecStart)$/ || /^ *(Environment=)?(${knownVariable})+$/
  print FILENAME, name, (shown ? $0 : "")
}' "$@"`,
  usage: `set -- /proc/"$PID"/fd/*; echo "files $#"
group=/sys/fs/cgroup/system.slice/engram.service
cat $group/cpu.stat $group/memory.events 2>/dev/null; true`,
} as const;

export function readDirectives(
  sections: Sections,
  hideSecrets: (text: string) => string,
): readonly Directive[] {
  return linesOf(sections, 'directives').flatMap((text) => {
    const [, file, name = '', line = ''] = /^(\/\S+) (\S+) ?(.*)$/.exec(text) ?? [];
    const isWhole = line !== '' && !line.endsWith('\\') && hideSecrets(line) === line;
    return file === undefined ? [] : [{ file, name, line: isWhole ? line : null }];
  });
}

export function readReachedLimits(sections: Sections, openFiles: number | null): readonly Limit[] {
  const counters = Object.fromEntries(linesOf(sections, 'usage').map((line) => line.split(' ')));
  const count = (name: string) => Number(counters[name] ?? 0);
  const signs = [
    ['openFiles', count('files') >= 0.9 * (openFiles ?? Infinity)],
    ['cpus', count('nr_throttled') > 0.1 * count('nr_periods')],
    ['memory', count('high') > 0],
  ] as const;
  return signs.flatMap(([limit, isReached]) => (isReached ? [limit] : []));
}
